"""The runs of one benchmark: how they are stored and shown."""
import json
import statistics
from dataclasses import asdict, dataclass, field
from pathlib import Path

# What one run has measured, by row and column.
Figures = dict[str, dict[str, float]]


def column(rows: dict[str, float], heading: str = "result") -> Figures:
    return {row: {heading: value} for row, value in rows.items()}


def number(value: float) -> str:
    return f"{value:,.0f}" if abs(value) >= 100 else f"{round(value, 3 if abs(value) < 0.1 else 2) + 0.0:.3g}"


def median_and_range(values: list[float]) -> str:
    median, least, most = map(number, (statistics.median(values), min(values), max(values)))
    return median if least == most else f"{median} ({least}–{most})"


@dataclass
class Results:
    runs: list[Figures] = field(default_factory=list)
    # Why attempts have failed. They stay beside later successes.
    failures: list[str] = field(default_factory=list)

    @classmethod
    def load(cls, path: Path) -> "Results":
        return cls(**json.loads(path.read_text())) if path.exists() else cls()

    def save(self, path: Path) -> None:
        new = path.with_suffix(".new")
        new.write_text(json.dumps(asdict(self), indent=1))
        new.replace(path)

    def markdown(self) -> str:
        lines = []
        if self.runs:
            headings = list(next(iter(self.runs[0].values())))
            rows = [[row, *(median_and_range([run[row][heading] for run in self.runs]) for heading in headings)] for row in self.runs[0]]
            lines = [f"| {' | '.join(row)} |" for row in [["", *headings], ["---"] * (len(headings) + 1), *rows]]
        return "\n".join([*lines, *(f"\n**An attempt failed**, and gave no figures: {failure}" for failure in self.failures)])
