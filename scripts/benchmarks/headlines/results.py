"""The results file: for each case, where and when it was measured, and the figures of each run."""
import json
from dataclasses import asdict, dataclass, field
from pathlib import Path

# The values of all runs. None stands for one that a run did not give.
Values = list[float | None]


@dataclass
class Run:
    # By group and then by row.
    figures: dict[str, dict[str, float | None]] = field(default_factory=dict)
    # Why the run counts as failed.
    problems: list[str] = field(default_factory=list)
    # What else a reader of the figures has to know.
    notes: list[str] = field(default_factory=list)

    def add(self, group: str, row: str, value: float | None, divisor: float | None = 1) -> None:
        self.figures.setdefault(group, {})[row] = round(value / divisor, 3) if value is not None and divisor else None


@dataclass
class Measurement:
    commit: str
    date: str
    processor: str
    cores: int
    runs: list[Run] = field(default_factory=list)

    def rows(self, group: str) -> dict[str, Values]:
        names = dict.fromkeys(name for run in self.runs for name in run.figures.get(group, {}))
        return {name: [run.figures.get(group, {}).get(name) for run in self.runs] for name in names}

    @property
    def failures(self) -> int:
        return sum(bool(run.problems) for run in self.runs)

    @property
    def origin(self) -> str:
        runs = "1 run" if len(self.runs) == 1 else f"{len(self.runs)} runs"
        return f"{runs} of commit {self.commit} on {self.date}, on {self.cores} cores ({self.processor})"


def load(path: Path) -> dict[str, Measurement]:
    cases = json.loads(path.read_text()) if path.exists() else {}
    return {name: Measurement(**one | {"runs": [Run(**run) for run in one["runs"]]}) for name, one in cases.items()}


def save(path: Path, name: str, measurement: Measurement) -> None:
    """Replaces one case, and keeps the others."""
    cases = load(path) | {name: measurement}
    text = json.dumps({name: asdict(cases[name]) for name in sorted(cases)}, indent=1)
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_suffix(".new")
    new.write_text(text + "\n")
    new.replace(path)
