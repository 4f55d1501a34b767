"""The two benchmarks."""
import sys
import time
from collections.abc import Callable, Iterator

from benchmarks.ranking.commands import long_commands
from benchmarks.ranking.server import Meter, demos, serve, temporary
from benchmarks.ranking.table import Outcome, rows
from benchmarks.results import Figures, Results
from benchmarks.setup import Setup, require
from demo_requests import DemoWorld, in_order
from entries.table import operations_of
from large_demo import Workshop

# Each name, with the function that measures it.
Actions = Iterator[tuple[str, Callable[[], Outcome]]]


def each_route(workshop: Workshop, meter: Meter) -> Actions:
    operations = operations_of(workshop.owner.get("/openapi.json"))
    world = DemoWorld(workshop, operations)

    def measure(name: str) -> Outcome:
        send, answers = world.prepare(name), []
        if is_read := name.startswith("GET "):
            send()
        cost = meter.cost(lambda: answers.append(send()))
        # A job may have run meanwhile.
        if is_read and 5 < cost.cpu < 500:
            cost = min(cost, meter.cost(send), key=lambda one: one.cpu)
        if answers[0].is_error:
            print(f"refused  {name}: {answers[0].status_code} {answers[0].text[:160]}", file=sys.stderr)
        return Outcome(cost, answers[0].status_code if answers[0].is_error else None)

    for name in in_order(operations):
        yield name, lambda: measure(name)


def each_command(workshop: Workshop, meter: Meter) -> Actions:
    with temporary() as folder:
        folder.mkdir()
        for name, command in long_commands(workshop, folder):
            yield name, lambda: Outcome(meter.cost(command))


def on_both(setup: Setup, actions: Callable[[Workshop, Meter], Actions]) -> list[Figures]:
    outcomes: list[dict[str, Outcome]] = []
    for demo in demos(setup):
        outcomes.append({})
        with serve(setup, demo) as (workshop, meter):
            start = time.monotonic()
            for name, measure in actions(workshop, meter):
                require(meter.tab.is_alive() and meter.probe.is_alive(), f"the tab or the probe was disconnected before {name}")
                try:
                    outcomes[-1][name] = measure()
                except Exception as error:
                    outcomes[-1][name] = Outcome()
                    print(f"not measured  {name}: {error!r:.600}", file=sys.stderr)
            print(f"{demo}: {time.monotonic() - start:.0f} s", file=sys.stderr)
    figures = rows(*outcomes)
    print(Results([figures]).markdown(), file=sys.stderr)
    return [figures]


def routes(setup: Setup) -> list[Figures]:
    """The dearest routes

    Every route gets one request from [its entry](features.md#a-routes-entry) on [the large demo](testing.md#a-large-old-server), and one on its tenth.
    The requests name the busiest channel, the most common role and the members who have written most. A read is timed when it is repeated.
    CPU includes the work that follows, until the server pauses or ten seconds have passed. What a long job does after that counts for the next rows.
    For the growth, a cost below 5 ms counts as 5 ms. Events are those that one open tab gets, and the last column is the longest time
    for which the node's only loop was held, to within 5 ms.
    """
    return on_both(setup, each_route)


def commands(setup: Setup) -> list[Figures]:
    """The dearest commands

    These are the commands whose work can grow with the server, measured like [the routes](#the-dearest-routes). CPU includes the command itself.
    An import has as many messages as the demo has members.
    """
    return on_both(setup, each_command)
