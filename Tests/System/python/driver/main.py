"""The driver's command line: it starts the nodes, plays seeds, and reports."""
import argparse
import itertools
import random
import signal
import sys
import tempfile
import time
import traceback
from contextlib import ExitStack
from pathlib import Path

ROOT = Path(__file__).resolve().parents[4]
# This folder's modules are imported by their full names, as the routes' entries do, so that none is loaded twice.
del sys.path[0]
sys.path += map(str, [ROOT / "scripts", ROOT / "Tests/System/python", ROOT / "web/test",
                      *ROOT.glob(".build/venv-discord/lib/*/site-packages"), *ROOT.glob("web/.venv/lib/*/site-packages")])

from driver.faults import FAULTS, PASSIVATION
from driver.play import Play
from driver.tabs import BrowserHost, NodeHost, bundle
from driver.tally import Tally
from entries.table import check_entries, operations_of
from harness.client import Client
from harness.homes import OtherServer
from nodes import Cluster, memory_directory
from support.nodes import ORIGIN

SETTINGS = ["rate_limits.enabled=off", "loops=2", f"public_url={ORIGIN}", f"limits.passivation={PASSIVATION}s",
            "auth.homes.enabled=on", "outgoing.allowed_networks=127.0.0.1"]


def parse():
    parser = argparse.ArgumentParser(prog="run")
    add = parser.add_argument
    add("flux")
    add("--seed", type=int, default=random.randrange(10**9), help="the first seed (default: a new one)")
    add("--seeds", type=int, help="how many to play, each with new people (default: one, or as many as --seconds allows)")
    add("--operations", type=int, default=2000, help="for each seed (default: %(default)s)")
    add("--seconds", type=float, help="begin no round after this time")
    add("--round", type=int, default=100, help="operations between two comparisons (default: %(default)s)")
    add("--parallel", type=int, default=3, help="requests at a time (default: %(default)s)")
    add("--faults", nargs="*", choices=FAULTS, default=list(FAULTS), help="default: all")
    add("--fault-every", type=int, default=4, metavar="ROUNDS", help="default: %(default)s")
    add("--timeout", type=float, default=45, help="seconds that a difference may last (default: %(default)s)")
    add("--keep-going", action="store_true", help="after a difference, replace the client and go on")
    add("--browser", action="store_true", help="run the tabs in Chromium instead of Node")
    return parser.parse_args()


def main():
    options, tally = parse(), Tally()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    Cluster.place, Cluster.migrated = memory_directory(), options.flux
    with ExitStack() as stack:
        cluster = Cluster(3, [word for one in SETTINGS for word in ("--set", one)], program=options.flux)
        stack.callback(cluster.stop)
        cluster.other = stack.enter_context(OtherServer())
        check_entries(operations_of(Client(cluster.nodes[0].url).get("/openapi.json")))
        host = (BrowserHost if options.browser else NodeHost)(bundle(cluster.home))
        stack.callback(host.stop)
        end = time.monotonic() + (options.seconds or float("inf"))
        for seed in itertools.islice(itertools.count(options.seed), options.seeds or (None if options.seconds else 1)):
            play = Play(seed, cluster, host, options, tally)
            try:
                play.run(end)
            except (Exception, KeyboardInterrupt) as error:
                tally.failures.append(str(error) or repr(error))
                print(*play.world.steps[-options.round:], traceback.format_exc(), sep="\n")
                break
            finally:
                if tally.failures:
                    cluster.logs = cluster.logs or tempfile.mkdtemp(prefix="flux-driver-")
                    Path(cluster.logs, f"steps-{seed}.txt").write_text("\n".join(play.world.steps))
                    for name, lines in play.world.traces.items():
                        Path(cluster.logs, f"trace-{seed}-{name}.txt").write_text("\n".join(lines))
            print(f"seed {seed}: {play.count} operations")
            if time.monotonic() > end:
                break
    tally.report()
    if tally.failures:
        if cluster.logs:
            print(f"All steps, the clients' traces and the nodes' logs are in {cluster.logs}.")
        sys.exit(f"FAILED with --seed {seed}: " + " | ".join(tally.failures[0].splitlines()))


if __name__ == "__main__":
    main()
