"""The measurements. Each gives rows with a column for each server, and the servers take turns."""
import statistics
import time
from collections.abc import Callable, Mapping
from typing import Generic, TypeVar

from benchmarks.results import Figures
from benchmarks.scaling.clients import Request
from benchmarks.scaling.flux import PAGE, Flux
from benchmarks.scaling.meter import Usage, per_request
from benchmarks.scaling.server import MEMBERS, Server
from benchmarks.setup import Setup

# All of these are for each node.
SESSIONS = 500
QUIET_RATE = 100
MESSAGE_BURST = 75
SMALL_BURST = 30
# For the whole cluster, because two cores could not give this to each of three nodes.
STEADY_RATE = 1000

Kind = TypeVar("Kind", bound=Server)


class Comparison(Generic[Kind]):
    def __init__(self, setup: Setup, servers: Mapping[str, Kind]) -> None:
        self.setup, self.servers = setup, servers
        self.last_heartbeat = time.monotonic()

    def keep_alive(self) -> None:
        """Heartbeats are sent between the measurements."""
        if time.monotonic() > self.last_heartbeat + 15:
            self.last_heartbeat = time.monotonic()
            for server in self.servers.values():
                for member in server.members:
                    member.connection.sendall(server.heartbeat)
            time.sleep(0.3)

    def observe(self, seconds: float) -> dict[str, Usage]:
        before = {name: server.reading() for name, server in self.servers.items()}
        time.sleep(seconds)
        return {name: server.reading().since(before[name]) for name, server in self.servers.items()}

    def settle(self) -> None:
        """Notes what the new servers use while nobody is online, once their jobs have dealt with the commits of the start."""
        time.sleep(self.setup.seconds(35))
        for name, usage in self.observe(self.setup.seconds(5)).items():
            self.servers[name].idle = usage

    def populate(self) -> None:
        """Opens the sessions, and fills a page of each channel."""
        for server in self.servers.values():
            self.keep_alive()
            server.connect(self.setup.size(SESSIONS) * server.nodes)
            self.keep_alive()
            server.clients.in_bursts([server.message(member, MEMBERS) for member in server.members * (PAGE // MEMBERS)], 300)
        for server in self.servers.values():
            self.keep_alive()
            server.wait_until_stored()

    def in_turns(self, measure: Callable[[Kind], dict[str, float]], turns: int = 3) -> Figures:
        """The medians of the turns."""
        found: dict[str, dict[str, list[float]]] = {}
        for name, server in list(self.servers.items()) * (1 if self.setup.is_small else turns):
            self.keep_alive()
            for row, value in measure(server).items():
                found.setdefault(row, {}).setdefault(name, []).append(value)
        return {row: {name: statistics.median(values) for name, values in cells.items()} for row, cells in found.items()}


def idle(comparison: Comparison[Flux]) -> Figures:
    """It needs servers that are not populated yet."""
    usages = comparison.observe(comparison.setup.seconds(20))
    rows = {"statements a second": ("statements", 1), "wake-ups a second": ("wake-ups", 1), "% of a core": ("CPU", 0.1)}
    return {f"idle: {row}, for each node": {name: usage[key] * factor / usage["seconds"] / comparison.servers[name].nodes for name, usage in usages.items()}
            for row, (key, factor) in rows.items()}


def messages(comparison: Comparison[Kind]) -> Figures:
    size = comparison.setup.size

    def quiet(server: Kind) -> dict[str, float]:
        return {"a message, quiet: CPU, ms": server.cost_at_rate(server.messages(size(3 * QUIET_RATE)), QUIET_RATE)["CPU"]}

    def busy(server: Kind) -> dict[str, float]:
        return {"a message, busy: CPU, ms": server.cost_in_bursts(server.messages(size(16 * MESSAGE_BURST)), MESSAGE_BURST)["CPU"]}

    return comparison.in_turns(quiet, turns=1) | comparison.in_turns(busy)


def pages(comparison: Comparison[Flux]) -> Figures:
    size = comparison.setup.size

    def cached(server: Flux) -> dict[str, float]:
        # This fills the caches.
        server.clients.in_bursts(server.pages(server.members), 100)
        quiet = server.cost_at_rate(server.pages(server.pick(size(QUIET_RATE))), QUIET_RATE)
        busy = server.cost_in_bursts(server.pages(server.pick(size(20 * SMALL_BURST))), SMALL_BURST)
        return {"a cached page, quiet: statements": max(0, quiet["statements"]), "a cached page, busy: CPU, ms": busy["CPU"]}

    # Jobs run for a while after the last message, and their statements are not the pages'.
    comparison.keep_alive()
    time.sleep(comparison.setup.seconds(6))
    return comparison.in_turns(cached)


def direct_messages(comparison: Comparison[Flux]) -> Figures:
    count = comparison.setup.size(15 * SMALL_BURST)

    def whole(server: Flux) -> dict[str, float]:
        return {"a DM, busy: CPU, ms": server.cost_in_bursts(server.direct_messages(2 * count), SMALL_BURST)["CPU"]}

    def postgres(server: Flux, requests: list[Request]) -> float:
        before = server.reading()
        server.clients.in_bursts(requests, SMALL_BURST * server.nodes)
        usage = per_request(server.reading().since(before), server.idle, len(requests))
        return usage["lanes"] + usage["other Postgres"]

    def storing(server: Flux) -> dict[str, float]:
        # Both kinds cost the same to index, which would hide their difference.
        with server.database.holding_indexer():
            ratio = postgres(server, server.direct_messages(count)) / postgres(server, server.messages(count))
        server.wait_until_stored()
        return {"a DM, busy: Postgres's CPU against a guild's message, both without indexing": ratio}

    return comparison.in_turns(whole, turns=1) | comparison.in_turns(storing)


def index(comparison: Comparison[Flux]) -> Figures:
    seconds, rate = 6 if comparison.setup.is_small else 12, comparison.setup.size(STEADY_RATE)

    def steady(server: Flux) -> dict[str, float]:
        lacking: list[int] = []
        start, requests = server.sent, server.messages(rate * seconds // server.nodes)
        old = len(requests) - 5 * rate

        def count_lacking() -> None:
            # Ids grow with time, so these are the load's first messages.
            lacking.append(old - server.database.number(f"""
                SELECT count(*) FROM search_entries WHERE message_id IN (SELECT id FROM messages ORDER BY id OFFSET {start} LIMIT {old})"""))

        usage = server.cost(requests, lambda all_: server.clients.at_rate(all_, rate, count_lacking))
        bare = statistics.median(server.database.bare_insert(len(requests)) for _ in range(3))
        return {"a message, steady: CPU, ms": usage["CPU"],
                "a message, steady: Postgres's share of that, %": 100 * (1 - usage["nodes"] / usage["CPU"]),
                "the index, steady: messages older than 5 s that it lacks, %": 100 * lacking[0] / old,
                "the index, steady: Postgres's CPU against a bare INSERT": usage["other Postgres"] / bare}

    return comparison.in_turns(steady, turns=1)
