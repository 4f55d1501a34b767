"""Measures two builds of Flux in turns, and prints each result as it comes. A table of medians and ratios follows each round.

  returns       the CPU and the bytes of a browser's return to the large demo
  pages         the CPU of an older page there
  rooms         the CPU of a message in one of 1,000 channels of ten
  fan-out       the CPU of one channel of 1,000, against uWebSockets
  overload      the capacity for a mix of sends, reads and openings; the new build then gets three times that for a minute
  recovery      15,000 browsers are online in the large demo, over TLS, and the guild's owner among three nodes is killed
  young-guild   the same with 24,000 plain sessions in a new guild

Both builds get the same generator. A run that fails or times out is reported and not repeated, and the exit status is then 1.
What it had measured until then counts. Each run leaves its report.json and its logs below --keep.
"""
import argparse
import json
import os
import shutil
import signal
import statistics
import subprocess
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from benchmarks.headlines.cases import FLUX, RATES, YARDSTICK
from benchmarks.headlines.tables import table
from benchmarks.large_guild import RECOVERY_SECONDS, Report, cpu
from nodes import ROOT, process_tree

BUILDS = ("former", "new")
Figures = dict[str, float]


class Row(NamedTuple):
    script: str
    arguments: str
    tiny_arguments: str
    read: Callable[[Report], Figures]
    timeout: int = 300


def read_returns(report: Report) -> Figures:
    spent = report["cpu_ms"]
    return {"CPU ms": spent["nodes"] + spent["postgres"], **{f"CPU ms of {name}": value for name, value in spent.items()},
            "bytes": report["bytes"]["ordinary"], "bytes in every guild": report["bytes"]["every_guild"]}


def read_rooms(report: Report) -> Figures:
    """On a saturated machine every build takes all the CPU, so the ratio means nothing there."""
    return {f"{label} at {step['rate']:.0f} msg/s": value for step in report["steps"] for label, value in (
        ("CPU µs of a message", cpu(step) * 1e6 / step["counters"]["acknowledgements"]), ("p99 ms", step["delivery_ms"]["p99"]),
        ("busy cores", step["machine_busy_cores"]))}


def read_fan_out(report: Report) -> Figures:
    return {f"CPU against {YARDSTICK} at {rate} msg/s": report[FLUX][rate]["microseconds"] / report[YARDSTICK][rate]["microseconds"] for rate in RATES}


def read_recovery(report: Report) -> Figures:
    """A failed run has only some of them."""
    keys = {"all back, s": ("all_back_ms", 1e3), "first message, s": ("take_over_ms", 1e3), "new sessions": ("lost_sessions", 1),
            "p99 ms": ("delivery_after_take_over_p99_ms", 1)}
    figures = {label: report[key] / divisor for label, (key, divisor) in keys.items() if report.get(key) is not None}
    figures |= {f"calm p99 ms {when}": report[when]["delivery_ms"]["p99"] for when in ("before", "after") if when in report}
    figures |= {f"CPU s of {name}": value for name, value in report.get("cpu_seconds", {}).items()}
    return figures | {f"CPU ms of an opening in {name}": value for name, value in report["opening_cpu_ms"].items()}


ROOMS = "--users {} rooms --rate {} --size 200 --loops 1 --duration 5 --connect-rate 5000"
OVERLOAD = "--users {} --members {} overload"
YOUNG = "--nodes 3 --users {0} --members {0} --channels 4 failover --duration 2"
ROWS = {
    "returns": Row("measure-large", "--returns", "--returns --online 50", read_returns),
    "pages": Row("measure-large", "--pages", "--pages", lambda report: {"CPU µs": report["figures"]["cpu_us_per_request"]}),
    "rooms": Row("bench", ROOMS.format(10_000, "1000,2500"), ROOMS.format(50, "20,50"), read_rooms),
    "fan-out": Row("bench-peers", "", "--receivers 50 --seconds 1", read_fan_out),
    "overload": Row("bench", OVERLOAD.format(200, 100), OVERLOAD.format(10, 5), lambda report: {"capacity": report["figures"]["capacity_per_second"]}),
    "recovery": Row("measure-large", "--failover", "--failover --online 150", read_recovery, timeout=900),
    "young-guild": Row("bench", YOUNG.format(24_000), YOUNG.format(150), read_recovery, timeout=600),
}


def command(script: str, build: str, options: argparse.Namespace, logs: Path) -> list[str]:
    flux, demo = getattr(options, build), options.keep / ("tenth" if options.tiny else "demo")
    common = ["--flux-bench", options.flux_bench, "--logs", logs]
    arguments = {
        "bench": ["--flux", flux, *common],
        "bench-peers": ["--flux", flux, "--only", FLUX, YARDSTICK, "--rates", *RATES, "--rounds", "1"],
        "measure-large": [flux, *common, "--keep", demo / build, *["--tenth"] * options.tiny, *["--migrate", demo / "former"] * (build == "new")],
    }
    return [str(word) for word in (ROOT / "scripts" / script, *arguments[script])]


def wait_or_end(process: "subprocess.Popen[bytes]", timeout: float) -> str:
    """Returns what went wrong. On Ctrl-C, `subprocess.call` would kill the script before it has stopped its nodes."""
    with suppress(subprocess.TimeoutExpired):
        return f"status {status}" if (status := process.wait(timeout)) else ""
    started = process_tree([process.pid])
    process.send_signal(signal.SIGINT)
    with suppress(subprocess.TimeoutExpired):
        process.wait(40)
    # Whatever is left would slow the next run down.
    for one in started:
        with suppress(ProcessLookupError):
            os.kill(one, signal.SIGKILL)
    process.wait()
    return f"timed out after {timeout} s"


def measure(row: Row, build: str, options: argparse.Namespace, logs: Path) -> tuple[Figures, str]:
    """The figures of one run, and what went wrong."""
    logs.mkdir(parents=True)
    words = [*command(row.script, build, options, logs), *(row.tiny_arguments if options.tiny else row.arguments).split(), "--json"]
    if row is ROWS["overload"] and (build == "former" or options.tiny):
        # Only the capacity is compared, and that is found first.
        words += ["--seconds", "1", "--duration", "1"]
    with (logs / "stderr.txt").open("w") as text, (logs / "report.json").open("w") as output:
        problems = [wait_or_end(subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=output, stderr=text), row.timeout)]
    figures = {}
    with suppress(ValueError, LookupError, TypeError, ZeroDivisionError):
        # An installer may print before the report.
        report = json.loads((logs / "report.json").read_text().splitlines()[-1])
        if report.get("all_back_ms", 0) is None:
            problems.append(f"not all sessions were back after {RECOVERY_SECONDS} s")
        if report.get("violations"):
            problems.append(f"the audit found {report['violations']}")
        figures = {name: value for name, value in row.read(report).items() if value is not None}
    if not figures:
        problems.append("no figures")
    return figures, ", ".join(filter(None, problems))


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def summary(results: dict[str, dict[str, list[float]]]) -> str:
    def cell(values: list[float]) -> str:
        return f"{number(statistics.median(values))} ({'; '.join(map(number, values))})" if values else "no result"

    def ratio(former: list[float], new: list[float]) -> str:
        return number(statistics.median(new) / statistics.median(former)) if former and new and statistics.median(former) else ""

    return table(["median (runs)", *BUILDS, "ratio"], [[name, *map(cell, runs.values()), ratio(**runs)] for name, runs in results.items()])


def parse(words: Sequence[str]) -> argparse.Namespace:
    def absolute(path: str) -> Path:
        return Path(path).absolute()

    parser = argparse.ArgumentParser(prog="scripts/bench compare", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for build in BUILDS:
        parser.add_argument(build, type=absolute, help="the path of flux")
    parser.add_argument("--rounds", type=int, default=3, help="0 only makes the demo")
    parser.add_argument("--rows", nargs="+", choices=ROWS, default=list(ROWS), metavar="ROW")
    parser.add_argument("--only", choices=BUILDS, help="leave the other build out")
    parser.add_argument("--keep", type=absolute, default=ROOT / ".build/compare", metavar="DIR", help="for the demo and the logs; default: .build/compare")
    parser.add_argument("--flux-bench", type=absolute, metavar="PATH", help="default: the one beside the new build")
    parser.add_argument("--tiny", action="store_true", help="only try the command, with a few sessions and a tenth of the demo")
    options = parser.parse_args(words)
    options.flux_bench = options.flux_bench or options.new.with_name("flux-bench")
    for program in options.former, options.new, options.flux_bench:
        if not shutil.which(program):
            parser.error(f"{program} is not a program")
    return options


def main(words: Sequence[str]) -> int:
    options, failures = parse(words), []
    # A shell's background job ignores this signal, and the runs would inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    logs = options.keep / time.strftime("logs-%Y%m%d-%H%M%S")
    builds = [options.only] if options.only else list(BUILDS)
    if any(ROWS[name].script == "measure-large" for name in options.rows):
        for build in dict.fromkeys(["former", *builds]):
            if status := subprocess.Popen([*command("measure-large", build, options, logs / build), "--json", "--runs", "0"]).wait():
                return status
    results: dict[str, dict[str, list[float]]] = {}
    for turn in range(1, options.rounds + 1):
        for name in dict.fromkeys(options.rows):
            for build in builds:
                folder, begun = logs / f"{name}-{build}-{turn}", time.monotonic()
                figures, problem = measure(ROWS[name], build, options, folder)
                texts = [f"{label}: {number(value)}" for label, value in figures.items()] + [f"FAILED: {problem}. See {folder}."] * bool(problem)
                print(f"round {turn}, {name}, {build}, in {time.monotonic() - begun:.0f} s.", "; ".join(texts), flush=True)
                if problem:
                    failures.append(f"  {folder.name}: {problem}")
                for label, value in figures.items():
                    results.setdefault(f"{name}: {label}", {one: [] for one in BUILDS})[build].append(value)
        print(f"\n{summary(results)}\n\nFailed runs: {len(failures)}", *failures, f"Reports and logs: {logs}\n", sep="\n", flush=True)
        # A machine that gets slower must not always favour the same build.
        builds.reverse()
    return int(bool(failures))
