"""The costs on both demos as rows, and the worst of them."""
import statistics
from dataclasses import dataclass

from benchmarks.ranking.server import Cost
from benchmarks.results import Figures

CPU, GROWTH, EVENTS, LOOP, REFUSAL = "CPU, ms", "times the tenth's", "events", "loop, ms", "refused with"
# How many rows each ranking puts on the page.
PLACES = {CPU: 8, GROWTH: 4, EVENTS: 2, LOOP: 4}
# Below these milliseconds, the growth of a single request is noise.
LEAST = 5


@dataclass
class Outcome:
    """An action that could not be made has no cost. A refused one has its status."""
    cost: Cost | None = None
    refusal: int | None = None


def rows(tenth: dict[str, Outcome], whole: dict[str, Outcome]) -> Figures:
    """A row without a measurement on both demos has no cells."""
    figures: Figures = {}
    for name, outcome in whole.items():
        cells = figures[f"`{name}`"] = {}
        if (large := outcome.cost) and (small := tenth[name].cost):
            cells |= {CPU: large.cpu, "Postgres's part": large.postgres, GROWTH: max(large.cpu, LEAST) / max(small.cpu, LEAST),
                      EVENTS: large.events, LOOP: large.loop}
            if status := outcome.refusal or tenth[name].refusal:
                cells[REFUSAL] = status
    return dict(sorted(figures.items(), key=lambda row: -row[1].get(CPU, 0)))


def worst(runs: list[Figures]) -> tuple[list[Figures], str]:
    """The runs with only the first rows of each ranking, and the sentences that tell what else there is."""
    missing = [name for name in runs[0] if not all(run.get(name) for run in runs)]
    timed = [name for name in runs[0] if name not in missing]
    refused = [name for name in timed if any(REFUSAL in run[name] for run in runs)]

    def ranked(column: str) -> list[str]:
        return sorted(timed, key=lambda name: -statistics.median(run[name][column] for run in runs))

    chosen = {name for column, places in PLACES.items() for name in ranked(column)[:places]}
    shown = [{name + ", refused" * (name in refused): {column: value for column, value in run[name].items() if column != REFUSAL}
              for name in ranked(CPU) if name in chosen} for run in runs]
    sentences = [f"These are the worst of {len(timed)} rows, all of which the command prints."]
    if refused:
        sentences.append(f"In {len(refused)} of them only a refusal was timed, such as where success needs mail, a passkey or another server.")
    if missing:
        sentences.append(f"**Not measured:** {', '.join(missing)}.")
    return shown, " ".join(sentences)
