"""The runs of one benchmark: how they are stored and shown."""
import json
import statistics
from dataclasses import asdict, dataclass, field
from pathlib import Path

# What one run has measured, by row and column. A row may leave a column empty.
Figures = dict[str, dict[str, float]]


def column(rows: dict[str, float], heading: str = "result") -> Figures:
    return {row: {heading: value} for row, value in rows.items()}


def compared(builds: dict[str, dict[str, float]], unit: str = "") -> Figures:
    """A column for each build. Where a second build has the row too, the first one's ratio to it follows."""
    figures: Figures = {}
    for row in next(iter(builds.values())):
        cells = figures[row] = {build + unit: rows[row] for build, rows in builds.items() if row in rows}
        if len(cells) == 2:
            first, second = cells.values()
            cells["ratio"] = first / second
    return figures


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
    # Where the runs were made.
    machine: str = ""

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
            headings = list(dict.fromkeys(heading for cells in self.runs[0].values() for heading in cells))
            rows = [[row, *(median_and_range([run[row][heading] for run in self.runs]) if heading in cells else "" for heading in headings)]
                    for row, cells in self.runs[0].items()]
            lines = [f"| {' | '.join(row)} |" for row in [["", *headings], ["---"] * (len(headings) + 1), *rows]]
        return "\n".join([*lines, *(f"\n**An attempt failed**, and gave no figures: {failure}" for failure in self.failures)])
