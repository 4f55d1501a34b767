"""`scripts/measure-large --json`: the same measurements several times, on a server that is made only once."""
import argparse
import io
import json
import re
import shutil
import signal
import sys
import time
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager, redirect_stdout

from benchmarks.large_guild import Report, cpu
from harness.machine import run, sql
from large_costs import cost_of, measure_actions, measure_evening, sign_in_members
from large_demo import PASSWORD, Workshop
from nodes import Cluster, Node, wait_for

ACTION = re.compile(r"^ *([\d.]+) ms  (.+) \((\d+) times; the first (\d+) ms\)$", re.M)
MEMORY = re.compile(r"at most (\d+) MB")


def administer(cluster: Cluster, statement: str) -> None:
    sql(cluster.database.rpartition("/")[0] + "/postgres", statement)


def make(cluster: Cluster, flags: list[str]) -> None:
    """Makes the server, and puts its database and its node's directory aside."""
    node = Node(cluster, 1)
    run(cluster.program, "demo", "--large", *flags, "--password", PASSWORD, "--name", node.name, *node.options)
    administer(cluster, "ALTER DATABASE flux RENAME TO original")
    node.data.rename(cluster.home / "original")


@contextmanager
def fresh_copy(cluster: Cluster) -> Iterator[None]:
    """A run bans a member and adds channels, so each gets its own copy. Postgres restarts, so that its buffers are empty."""
    node = Node(cluster, 1)
    cluster.nodes = [node]
    shutil.rmtree(node.data, ignore_errors=True)
    shutil.copytree(cluster.home / "original", node.data)
    administer(cluster, "DROP DATABASE IF EXISTS flux WITH (FORCE)")
    administer(cluster, "CREATE DATABASE flux TEMPLATE original STRATEGY FILE_COPY")
    former = cluster.kill_postgres(signal.SIGINT)
    wait_for("Postgres to restart", lambda: cluster.postmaster() not in (None, former))
    node.launch()
    try:
        node.wait_until_ready()
        cluster.wait_until_whole()
        yield
    finally:
        node.end(signal.SIGKILL)


def printed_by(function: Callable[..., object], *arguments: object) -> str:
    """What the function prints. It also goes to standard error."""
    text = io.StringIO()
    try:
        with redirect_stdout(text):
            function(*arguments)
    finally:
        print(text.getvalue(), end="", file=sys.stderr, flush=True)
    return text.getvalue()


def measure(cluster: Cluster, result: Report) -> None:
    """Fills in `result` as it goes, so that a failure loses no earlier figure."""
    workshop = Workshop(cluster)
    people = sign_in_members(workshop)
    wait_for("the jobs of a starting node to end", lambda: cost_of(cluster, time.sleep, 2) < 200, 300)
    result["actions"] = {name: {"times": int(times), "first_ms": float(first), "median_ms": float(median)}
                         for median, name, times, first in ACTION.findall(printed_by(measure_actions, workshop, people))}
    memory = MEMORY.search(printed_by(measure_evening, workshop, people))
    if not result["actions"] or not memory:
        raise RuntimeError("the actions or the evening gave no figures")
    report = json.loads((cluster.home / "report").read_text())
    step = report["steps"][0]
    result |= {"evening": step, "megabytes": int(memory[1]), "cores": cpu(step) / step["seconds"], "violations": report["violations"]}


def main() -> int:
    parser = argparse.ArgumentParser(prog="scripts/measure-large", description=__doc__)
    parser.add_argument("flux", help="the path of the binary")
    parser.add_argument("--json", action="store_true", required=True)
    parser.add_argument("--tenth", action="store_true", help="a tenth of the size")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--logs", metavar="DIR", help="keep the logs of the node there")
    options, begun, status = parser.parse_args(), time.monotonic(), 0
    Cluster.logs = options.logs
    cluster = Cluster(0, program=options.flux)
    try:
        make(cluster, ["--tenth"] * options.tenth)
        print(f"made in {time.monotonic() - begun:.0f} s", file=sys.stderr, flush=True)
        for _ in range(options.runs):
            result: Report = {}
            try:
                with fresh_copy(cluster):
                    measure(cluster, result)
            except Exception as error:
                traceback.print_exc()
                # Only the kind, because the text may hold paths and the password of Postgres.
                result["error"] = type(error).__name__
            print(json.dumps(result), flush=True)
            status = max(status, 2 if result.get("violations") else 1 if "error" in result else 0)
    finally:
        cluster.stop()
    return status


if __name__ == "__main__":
    sys.exit(main())
