"""One room, one sender, frames of about 1,000 bytes. The rate rises until a server misses a message or its p99 passes 100 ms."""
import argparse
import json
import math
import statistics
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from nodes import processor_seconds
from benchmarks.peers import servers
from benchmarks.peers.servers import PROGRAMS, SERVERS, Room

RATES = [10, 50, 200, 500, 800, 1000, 1200, 1400, 1600, 1800, 2000, 2400, 2800, 3400, 4000]
SHOWN = [50, 200, 500]
YARDSTICK = "uWebSockets"
COLOURS = ["#2563c9", "#7aa5ea", "#0e7490", "#c2410c", "#555555", "#888888", "#aaaaaa", "#15803d", "#9333ea"]


class Step(NamedTuple):
    microseconds: float
    p50: float
    p99: float


class Result(NamedTuple):
    # By rate; those at which everything arrived.
    steps: dict[int, Step]
    highest: float


def step(room: Room, rate: int, seconds: int) -> Step | None:
    descriptors = [line.socket.fileno() for line in room.lines]
    before = processor_seconds(room.processes)
    output = subprocess.check_output([PROGRAMS / "meter", *map(str, [rate, seconds, *descriptors])], input=room.message, pass_fds=descriptors)
    expected, delivered, p50, p99 = map(float, output.split())
    return Step((processor_seconds(room.processes) - before) * 1e6 / delivered, p50, p99) if delivered == expected else None


def measure(name: str, size: int, seconds: int, rates: list[int]) -> Result:
    steps, highest = {}, 0
    with ExitStack() as stack:
        room = SERVERS[name](stack, Path(stack.enter_context(tempfile.TemporaryDirectory())), size)
        step(room, 5, 1)
        for rate in rates:
            result = step(room, rate, seconds)
            print(f"{name} at {rate} msg/s: {result or 'fell behind'}", file=sys.stderr)
            if result:
                steps[rate] = result
            if not result or result.p99 >= 100 and rate >= SHOWN[-1]:
                break
            highest = rate if result.p99 < 100 else highest
    return Result(steps, highest * size / 1e6)


def median(rounds: list[Result]) -> Result:
    steps = {rate: [one.steps[rate] for one in rounds if rate in one.steps] for rate in sorted({rate for one in rounds for rate in one.steps})}
    return Result({rate: Step(*map(statistics.median, zip(*seen))) for rate, seen in steps.items() if 2 * len(seen) > len(rounds)},
                  statistics.median(one.highest for one in rounds))


def table(results: dict[str, Result], rates: list[int]) -> str:
    """The highest rate is a result only if the series went beyond the shown ones."""
    def cell(value: float, other: float) -> str:
        return f"{value:.3g}" + (f" ({value / other:.2f}×)" if other else "")

    base = results.get(YARDSTICK, Result({}, 0))
    shown, has_highest = [rate for rate in SHOWN if rate in rates], rates[-1] > SHOWN[-1]
    head = ["server", *(f"{rate} msg/s: CPU µs a delivery; p50 / p99 in ms" for rate in shown), *["most deliveries a second, in millions"] * has_highest]
    rows = [head, ["---"] * len(head)]
    for name, (steps, highest) in results.items():
        costs = [f"{cell(one.microseconds, base.steps.get(rate, Step(0, 0, 0)).microseconds)}; {one.p50:.0f} / {one.p99:.0f}"
                 if (one := steps.get(rate)) else "falls behind" for rate in shown]
        rows.append([name, *costs, *[cell(highest, base.highest)] * has_highest])
    return "".join(f"| {' | '.join(row)} |\n" for row in rows)


def plot(results: dict[str, Result]) -> str:
    def across(rate: float) -> int:
        return round(60 + 180 * math.log10(rate / 10))

    def up(microseconds: float) -> int:
        return round(270 - 100 * math.log10(microseconds))

    parts = ["<rect width='680' height='370' fill='#fff'/><text x='60' y='22'>CPU for one delivery, by messages a second (lower is better)</text>"]
    parts += [f"<path d='M60 {up(cost)}h470' stroke='#ddd'/><text x='8' y='{up(cost) + 4}'>{cost} µs</text>" for cost in (0.3, 1, 3, 10, 30, 100)]
    parts += [f"<text x='{across(rate)}' y='350' text-anchor='middle'>{rate}</text>" for rate in (10, 50, 200, 500, 1000, 3000)]
    for index, (name, result) in enumerate(results.items()):
        points = [(across(rate), up(one.microseconds)) for rate, one in result.steps.items() if one.microseconds > 0]
        parts += [f"<polyline points='{' '.join(f'{x},{y}' for x, y in points)}' fill='none' stroke='{COLOURS[index]}' stroke-width='2'/>",
                  *(f"<circle cx='{x}' cy='{y}' r='3' fill='{COLOURS[index]}'/>" for x, y in points),
                  f"<text x='550' y='{70 + 20 * index}' fill='{COLOURS[index]}'>{name}</text>"]
    return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 680 370' font-family='sans-serif' font-size='13'>\n" + "\n".join(parts) + "\n</svg>\n"


def main() -> None:
    parser = argparse.ArgumentParser(prog="scripts/bench-peers", description=__doc__)
    parser.add_argument("--only", nargs="+", choices=SERVERS, default=list(SERVERS))
    parser.add_argument("--receivers", type=int, default=1000)
    parser.add_argument("--rates", nargs="+", type=int, default=RATES, help="messages a second of each step")
    parser.add_argument("--seconds", type=int, default=2, choices=range(1, 4), help="of each step; the meter sends no heartbeats")
    parser.add_argument("--rounds", type=int, default=3, help="the servers take turns, and the median counts")
    parser.add_argument("--plot", type=Path, metavar="FILE", help="draw the CPU of a delivery by rate, as SVG")
    parser.add_argument("--flux", metavar="PATH", help="another build of Flux")
    parser.add_argument("--json", action="store_true", help="print a line of JSON for each round instead of the table, with null for a rate that a server did not reach")
    options = parser.parse_args()
    servers.flux_program = options.flux
    rates = sorted(options.rates)
    if rates[0] < 1:
        parser.error("a rate is at least 1")
    rounds = [{name: measure(name, options.receivers, options.seconds, rates) for name in options.only} for _ in range(options.rounds)]
    results = {name: median([one[name] for one in rounds]) for name in options.only}
    if options.json:
        for one in rounds:
            print(json.dumps({name: {rate: steps[rate]._asdict() if rate in steps else None for rate in rates} for name, (steps, _) in one.items()}))
    else:
        print(table(results, rates))
    if options.plot:
        options.plot.write_text(plot(results))


if __name__ == "__main__":
    main()
