"""`scripts/measure-large --json`: the same measurements several times, on a server that is made only once."""
import argparse
import io
import json
import re
import sys
import tempfile
import time
import traceback
from collections.abc import Callable
from contextlib import redirect_stdout
from pathlib import Path

from benchmarks.large_guild import Report, cpu
from benchmarks.old_copies import fresh_copy, make, wait_until_calm
from benchmarks.old_loads import failover, pages, returns
from large_costs import measure_actions, measure_evening, sign_in_members
from large_demo import Workshop
from nodes import Cluster

ACTION = re.compile(r"^ *([\d.]+) ms  (.+) \((\d+) times; the first (\d+) ms\)$", re.M)
MEMORY = re.compile(r"at most (\d+) MB")


def printed_by(function: Callable[..., object], *arguments: object) -> str:
    """What the function prints. It also goes to standard error."""
    text = io.StringIO()
    try:
        with redirect_stdout(text):
            function(*arguments)
    finally:
        print(text.getvalue(), end="", file=sys.stderr, flush=True)
    return text.getvalue()


def actions(cluster: Cluster, _: argparse.Namespace, result: Report) -> None:
    """Fills in `result` as it goes, so that a failure loses no earlier figure."""
    workshop = Workshop(cluster)
    people = sign_in_members(workshop)
    wait_until_calm(cluster)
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
    parser.add_argument("--json", action="store_true")
    for case in failover, returns, pages:
        parser.add_argument(f"--{case.__name__}", dest="case", action="store_const", const=case, default=actions, help=case.__doc__)
    parser.add_argument("--online", type=int, help="default: 15,000 for --failover, or a tenth of that, and 500 for --returns")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="make the server there, unless that directory exists")
    parser.add_argument("--migrate", type=Path, metavar="DIR", help="make it from the server that an earlier build has kept there")
    parser.add_argument("--flux-bench", metavar="PATH", help="another generator for --failover, --returns and --pages")
    parser.add_argument("--tenth", action="store_true", help="a tenth of the size")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--logs", metavar="DIR", help="keep the logs of the node there")
    options, begun, status = parser.parse_args(), time.monotonic(), 0
    Cluster.logs = options.logs
    options.flux_bench = options.flux_bench or f"{options.flux}-bench"
    with tempfile.TemporaryDirectory(prefix="flux-original-") as scratch:
        original = options.keep or Path(scratch, "server")
        if not original.exists():
            make(options.flux, original, options.tenth, options.migrate)
            print(f"made in {time.monotonic() - begun:.0f} s", file=sys.stderr, flush=True)
        for _ in range(options.runs):
            result: Report = {}
            try:
                with (fresh_copy(options.flux, original, 3 if options.case is failover else 1, tls=options.case is failover) as cluster,
                      redirect_stdout(sys.stderr)):
                    options.case(cluster, options, result)
            except (Exception, SystemExit) as error:
                traceback.print_exc()
                # Only the kind, because the text may hold paths and the password of Postgres.
                result["error"] = type(error).__name__
            finally:
                print(json.dumps(result), flush=True)
            status = max(status, 2 if result.get("violations") else 1 if "error" in result else 0)
    return status


if __name__ == "__main__":
    sys.exit(main())
