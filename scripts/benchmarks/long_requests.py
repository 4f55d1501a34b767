"""How long one request holds an event loop. Of the two nodes one does not own the actor, so bodies and replies also cross a link."""
import re
import sys
from collections.abc import Callable
from contextlib import ExitStack

import stalls
from benchmarks.old_server import copy_of_demo
from benchmarks.ranking.server import Tab
from benchmarks.results import Figures, column
from benchmarks.setup import Setup, require
from mocks.discord_api import Discord
from nodes import Cluster


def measure(cluster: Cluster, send: Callable[[stalls.Meter], None]) -> list[Figures]:
    times, failures = stalls.measure(cluster, send)
    for seconds, name in times[:40]:
        print(f"{seconds * 1e3:6.1f} ms  {name}", file=sys.stderr)
    require(not failures, f"{failures} inputs failed")
    seconds, name = times[0]
    require(seconds <= stalls.AIM, f"{name} held a loop for {seconds * 1e3:.0f} ms")
    return [column({"inputs": len(times), "longest stall, ms": seconds * 1e3})]


def costly(setup: Setup) -> list[Figures]:
    """How long the costliest requests block an event loop

    These are the inputs of the cost test and the largest valid requests. A run fails above 50 ms.
    """
    with ExitStack() as stack:
        discord = Discord()
        stack.callback(discord.stop)
        cluster = Cluster(2, ["--rate-limits", "off", "--set", "loops=1", *discord.options], program=setup.flux)
        stack.callback(cluster.stop)
        return measure(cluster, lambda meter: stalls.measure_all(meter, re.compile("POST /guilds$" if setup.is_small else "").search))


def everyday(setup: Setup) -> list[Figures]:
    """How long actions on the old server block an event loop

    These are everyday actions, and changes to many members while a tab shows the member list. A run fails above 50 ms.
    """
    def act(meter: stalls.Meter) -> None:
        stalls.measure_actions(meter, workshop.everyday())
        Tab(workshop, workshop.regular)
        stalls.measure_actions(meter, workshop.removals())

    with copy_of_demo(setup, 2, ["loops=1"]) as workshop:
        workshop.unload()
        return measure(workshop.cluster, act)
