"""The CPU of a page of results."""
import statistics
from contextlib import ExitStack

from benchmarks.old_server import copy_of_demo
from benchmarks.results import Figures, compared
from benchmarks.search.fts5 import FTS5
from benchmarks.search.queries import queries
from benchmarks.setup import THIS, Setup, Stopwatch, require, wait_until_idle
from harness.client import Client
from large_demo import Workshop
from nodes import wait_for

REPEATS = 5
EVERYWHERE = "/users/@me/messages/search"
UNIT = ", CPU in ms"


class Searcher:
    """An ordinary member of one server."""

    def __init__(self, workshop: Workshop) -> None:
        self.workshop, self.queries, self.path = workshop, queries(workshop), f"{workshop.path}/messages/search"
        workshop.turn_off_plugins()
        wait_for("the index to be complete", lambda: workshop.member.get(self.path, params={"content": "zeppelin"}).get("doing_deep_historical_index") is False,
                 600, interval=1)
        wait_until_idle(workshop.cluster)

    def cost(self, person: Client, path: str, parameters: dict[str, str], has_hits: bool = True) -> float:
        """The median CPU milliseconds, after a first search that warms the caches."""
        costs, stopwatch = [], Stopwatch(self.workshop.cluster)
        for _ in range(1 + REPEATS):
            hits = person.get(path, params=parameters | {"exact_total": "false"})["messages"]
            costs.append(stopwatch.lap())
            require(hits or not has_hits, f"nothing was found for {parameters}")
        return statistics.median(costs[1:])

    def in_guild(self) -> dict[str, float]:
        return {query.name: self.cost(self.workshop.member, self.path, query.parameters, query.has_hits) for query in self.queries}

    def everywhere(self) -> dict[str, float]:
        """Empty for a build without that route."""
        person, parameters = self.workshop.regular, {"content": "plywood"}
        if person.request("GET", EVERYWHERE, params=parameters | {"exact_total": "false"}).status_code == 404:
            return {}
        return {"a common word in all guilds and DMs of a member of 100 guilds": self.cost(person, EVERYWHERE, parameters)}


def with_median(costs: dict[str, float]) -> dict[str, float]:
    return costs | {f"**the median of these {len(costs)}**": statistics.median(costs.values())}


def measure(large: dict[str, Searcher], tenth: Searcher, fts5: FTS5) -> Figures:
    figures = compared({build: with_median(one.in_guild()) for build, one in large.items()}, UNIT)
    for row, spent in with_median(tenth.in_guild()).items():
        figures[row]["against a tenth of the demo"] = figures[row][THIS + UNIT] / spent
    for row, spent in with_median({query.name: fts5.cost(query, REPEATS) for query in large[THIS].queries}).items():
        figures[row]["FTS5" + UNIT] = spent
    figures["**the highest of each column**"] = {heading: max(cells[heading] for cells in figures.values()) for heading in next(iter(figures.values()))}
    in_tenth = tenth.everywhere()
    return figures | {row: {THIS + UNIT: spent, "against a tenth of the demo": spent / in_tenth[row]} for row, spent in large[THIS].everywhere().items()}


def search(setup: Setup) -> list[Figures]:
    """Search

    A member of [the five-year-old guild](#a-five-year-old-server) asks for a page of 25 results with `exact_total=false`, as the web client does. The caches are warm.
    Each build has made its own demo, and the servers take turns. SQLite's FTS5 has the same messages in memory. It finds only their ids, and checks no permissions.
    """
    with ExitStack() as stack:
        large = {name: Searcher(stack.enter_context(copy_of_demo(build))) for name, build in setup.builds().items()}
        tenth = Searcher(stack.enter_context(copy_of_demo(setup, is_tenth=True)))
        fts5 = FTS5(large[THIS].workshop)
        stack.callback(fts5.database.close)
        return [measure(large, tenth, fts5) for _ in range(setup.runs)]
