"""The requests that people make most often, on the large demo."""
from collections.abc import Callable
from contextlib import ExitStack
from itertools import cycle

from benchmarks.old_server import copy_of_demo
from benchmarks.results import Figures, compared
from benchmarks.setup import Setup, Stopwatch, require, wait_until_idle
from harness.client import Client
from large_demo import Workshop, sign_in_members

PAGE = 50
NAMES = ["ravi", "zoe.t", "wobbly_h", "maximilian.v", "nobody"]


def mean_cost(workshop: Workshop, action: Callable[[], object], count: int) -> float:
    """CPU milliseconds, after a warm-up in which Postgres plans its statements."""
    for _ in range(count // 4):
        action()
    stopwatch = Stopwatch(workshop.cluster)
    for _ in range(count):
        action()
    return stopwatch.lap() / count


def measure(setup: Setup, workshop: Workshop, members: list[Client]) -> dict[str, float]:
    general, sender = workshop.channels["general"], members[0]
    old_ids = cycle(workshop.column(f"SELECT id FROM messages WHERE channel_id = {general} AND seq % {PAGE} = 1 AND seq > {PAGE} ORDER BY id LIMIT 250"))
    names = cycle(NAMES)

    def read(cursor: str = "") -> None:
        require(len(sender.get(f"/channels/{general}/messages?limit={PAGE}{cursor}")) == PAGE, "a page was not full")

    def complete() -> None:
        sessions[0].send(8, {"guild_id": workshop.id, "query": next(names), "limit": 100, "presences": True, "nonce": "1"})
        sessions[0].expect("GUILD_MEMBERS_CHUNK")

    with ExitStack() as stack:
        sessions = [member.connect(lazy_members=True, watch=[general]) for member in members]
        for session in sessions:
            stack.callback(session.socket.close)
        wait_until_idle(workshop.cluster)
        return {
            f"the newest page of {PAGE} messages": mean_cost(workshop, read, setup.size(200)),
            "an older page": mean_cost(workshop, lambda: read(f"&before={next(old_ids)}"), setup.size(200)),
            "completing a mention among 50,000 members": mean_cost(workshop, complete, setup.size(50)),
            "a message by REST, which ten people see": mean_cost(
                workshop, lambda: sender.send(general, "Has anyone tried a router on plywood that is this thin?"), setup.size(200)),
        }


def reads(setup: Setup) -> list[Figures]:
    """Everyday requests

    A member of [the five-year-old guild](#a-five-year-old-server) makes one request at a time, and accepts compressed pages. The plugins are off.
    Each request wakes the server's threads anew, so it costs more here than on a busy server. The count for a message does not wait for the search index.
    """
    with ExitStack() as stack:
        servers = {}
        for name, build in setup.builds().items():
            workshop = stack.enter_context(copy_of_demo(build))
            workshop.turn_off_plugins()
            servers[name] = workshop, [Client(workshop.cluster.nodes[0].url, one["access_token"]) for one in sign_in_members(workshop, 10)]
        return [compared({name: measure(setup, *server) for name, server in servers.items()}, ", CPU in ms") for _ in range(setup.runs)]
