"""The headline cases: which benchmark each one runs, how its JSON is read, and how its figures are shown."""
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks.headlines.results import Run

Report = dict[str, Any]
RATES = ("200", "500")
# The name in bench-peers of a node with default settings.
FLUX = "Flux, all loops"
YARDSTICK = "uWebSockets"


class Setup(NamedTuple):
    # flux-bench lies beside it.
    flux: Path
    peers: list[str]
    runs: int


class Group(NamedTuple):
    """Figures with one unit, which share an axis."""
    title: str
    unit: str
    decimals: int = 0

    def number(self, value: float) -> str:
        return f"{value:,.{self.decimals}f}"


@dataclass
class Case:
    title: str
    # The script and its arguments, from the setup and a directory for logs. It prints a line of JSON for each run.
    command: Callable[[Setup, str], list[str]]
    read: Callable[[Report, Run], None]
    groups: dict[str, Group]
    # The chart's groups, row by row. Those of one row have the same unit and the same labels.
    panels: list[list[str]]
    # The groups that are the columns of one table, and the heading of its first column. The other groups are listed.
    columns: tuple[str, ...] = ()
    heading: str = ""
    # Whether one command makes all runs.
    repeats_itself: bool = False


def check_audit(report: Report, run: Run) -> None:
    run.add("audit", "violations", sum(report["violations"].values()))
    if report["violations"]:
        run.problems.append("the audit found " + ", ".join(f"{count} {kind}" for kind, count in report["violations"].items()))


def add_latency(run: Run, row: str, step: Report) -> None:
    run.add("latency", row, step["delivery_ms"]["p99"])
    if step["bottleneck"]:
        run.notes.append(f"{row}: {step['bottleneck']}")


def read_fan_out(report: Report, run: Run) -> None:
    for server, steps in report.items():
        name = "Flux" if server == FLUX else server
        for rate in RATES:
            step, yardstick = steps[rate] or {}, report[YARDSTICK][rate] or {}
            run.add(f"ratio_{rate}", name, step.get("microseconds"), yardstick.get("microseconds"))
            run.add(f"p99_{rate}", name, step.get("p99"))
            run.add(f"cpu_{rate}", name, step.get("microseconds"))
        if behind := [rate for rate in RATES if not steps[rate]]:
            # Without these two there is no headline figure. For another peer it is a result.
            (run.problems if server in (FLUX, YARDSTICK) else run.notes).append(f"{name} fell behind at {behind[0]} messages a second")


def read_recovery(report: Report, run: Run) -> None:
    if "error" in report:
        run.problems.append(f"it ended with {report['error']}")
        return
    check_audit(report, run)
    if report["all_back_ms"] is None:
        run.problems.append("not all sessions came back")
    if report["take_over_ms"] is None:
        run.problems.append("no message came from the new owner")
    run.add("time", "the new owner's first message", report["take_over_ms"], 1e3)
    run.add("time", "all sessions are back", report["all_back_ms"], 1e3)
    add_latency(run, "in calm, before the kill", report["before"])
    run.add("latency", "from the new owner's first message on", report["delivery_after_take_over_p99_ms"])
    add_latency(run, "in calm, after the recovery", report["after"])
    for name, seconds in report.get("cpu_seconds", {}).items():
        run.add("cpu", name, seconds)
    run.add("sessions", "opened again after the kill", report["lost_sessions"])
    run.add("opening", "in the nodes", report["opening_cpu_ms"]["nodes"])
    run.add("opening", "in Postgres", report["opening_cpu_ms"]["postgres"])


def read_overload(report: Report, run: Run) -> None:
    check_audit(report, run)
    figures = report["figures"]
    if "recovery_seconds" not in figures:
        run.problems.append(f"the usual latency was not back after {figures['not_recovered_after_seconds']:.0f} s")
    if figures["unsent_per_second"]:
        run.notes.append(f"the generator had no connection for {figures['unsent_per_second']:.1f} requests a second")
    run.add("rate", "capacity", figures["capacity_per_second"])
    run.add("rate", "offered in the overload", figures["offered_per_second"])
    run.add("rate", "useful answers in the overload", sum(figures[f"useful_{kind}_per_second"] for kind in ("sends", "reads", "openings")))
    run.add("useful", "against the capacity", figures["useful_of_capacity_percent"])
    # A percentile of no answers is left out of the report.
    run.add("latency", "all answers at half the capacity", figures.get("usual_p99_ms"))
    run.add("latency", "successful answers in the overload", figures.get("overload_p99_ms"))
    run.add("latency", "a quiet guild's sends in the overload", figures.get("quiet_send_p99_ms"))
    run.add("time", "until the usual latency is back", figures.get("recovery_seconds"))
    run.add("losses", "failed sends of the quiet guild", figures["quiet_sends_failed"])
    run.add("losses", "lost connections", report["counters"]["lost_connections"])


def read_old_server(report: Report, run: Run) -> None:
    for name, action in report.get("actions", {}).items():
        run.add("first", name, action["first_ms"])
        if action["times"] > 1:
            run.add("repeated", name, action["median_ms"])
    if "error" in report:
        run.problems.append(f"it ended with {report['error']}")
    if "evening" in report:
        check_audit(report, run)
        add_latency(run, "with 5,000 online", report["evening"])
        run.add("cores", "with 5,000 online", report["cores"])
        run.add("memory", "with 5,000 online", report["megabytes"])


def bench(setup: Setup, logs: str, arguments: str) -> list[str]:
    return ["bench", "--flux", str(setup.flux), "--flux-bench", f"{setup.flux}-bench", "--logs", logs, *arguments.split(), "--json"]


AUDIT = Group("Audit", "")
CASES = {
    "fan-out": Case(
        "One channel with 1,000 sessions",
        lambda setup, _: ["bench-peers", "--flux", str(setup.flux), "--only", *dict.fromkeys([FLUX, YARDSTICK, *setup.peers]),
                          "--rates", *RATES, "--rounds", "1", "--json"],
        read_fan_out,
        {f"ratio_{rate}": Group(f"CPU at {rate} msg/s", f"× {YARDSTICK}", 2) for rate in RATES}
        | {f"p99_{rate}": Group(f"p99 at {rate} msg/s", "ms") for rate in RATES}
        | {f"cpu_{rate}": Group(f"CPU of a delivery at {rate} msg/s", "µs", 2) for rate in RATES},
        panels=[[f"{kind}_{rate}" for rate in RATES] for kind in ("ratio", "p99")],
        columns=tuple(f"{kind}_{rate}" for kind in ("ratio", "p99", "cpu") for rate in RATES), heading="server"),
    "recovery": Case(
        "15,000 browsers are online on the five-year-old server, and the node that owns their guild is killed",
        lambda setup, logs: ["measure-large", str(setup.flux), "--failover", "--runs", str(setup.runs), "--logs", logs],
        read_recovery,
        {"time": Group("Time after the kill", "s", 1), "latency": Group("p99 of a delivery", "ms"), "sessions": Group("Sessions", ""),
         "cpu": Group("CPU until all are back", "s", 1), "opening": Group("CPU of an opening before the kill", "ms", 2), "audit": AUDIT},
        panels=[["time"], ["latency"]], repeats_itself=True),
    "overload": Case(
        "One node gets three times its capacity for a minute",
        lambda setup, logs: bench(setup, logs, "--users 200 --members 100 overload"),
        read_overload,
        {"rate": Group("Requests a second", ""), "useful": Group("Useful answers", "%"), "latency": Group("p99 of a request", "ms"),
         "time": Group("Time after the overload", "s"), "losses": Group("Losses", ""), "audit": AUDIT},
        panels=[["rate"], ["latency"]]),
    "old-server": Case(
        "A five-year-old server with 50,000 members and a million messages",
        lambda setup, logs: ["measure-large", str(setup.flux), "--json", "--runs", str(setup.runs), "--logs", logs],
        read_old_server,
        {"first": Group("CPU the first time", "ms"), "repeated": Group("CPU when repeated", "ms"), "latency": Group("p99 of a delivery", "ms"),
         "cores": Group("CPU of node and Postgres", "cores", 2), "memory": Group("Most memory of node and Postgres", "MB"),
         "audit": AUDIT},
        panels=[["first", "repeated"]], columns=("first", "repeated"), heading="action", repeats_itself=True),
}
