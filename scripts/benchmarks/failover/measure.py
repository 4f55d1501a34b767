"""Measures how much later than Postgres the nodes take writes again."""
import itertools
import os
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from benchmarks.failover.load import Load
from benchmarks.failover.machines import PSQL, Machine, switch_over, three_machines, wait_until_whole
from benchmarks.results import Figures
from benchmarks.setup import Setup, require
from nodes import Cluster, wait_for


def first_commit(standby: Machine) -> float:
    """When a standby has become the primary and committed a write. The connection is local and already open, so no client can be sooner."""
    with standby.spawn(PSQL, "postgres", stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as psql:
        def commits() -> bool:
            print("COMMENT ON DATABASE postgres IS 'probe';\n\\echo :ERROR", file=psql.stdin, flush=True)
            return psql.stdout is not None and psql.stdout.readline() == "false\n"

        wait_for("the promotion", commits, 180)
        return time.monotonic()


def measure(load: Load, standby: Machine, fault: Callable[[], None]) -> dict[str, float]:
    load.wait_for_progress()
    with ThreadPoolExecutor() as pool:
        probe, begun = pool.submit(first_commit, standby), time.monotonic()
        fault()
        postgres = probe.result()
    load.wait_for_progress()
    # For each sender, the last acknowledgement before that commit and the first after it.
    pauses = [next(pair for pair in itertools.pairwise(times) if pair[1] > postgres) for times in load.progress.values()]
    return {"Postgres takes, s": postgres - begun, "Flux adds, s": max(end for _, end in pauses) - postgres}


def database(setup: Setup) -> list[Figures]:
    """A fail-over of Postgres

    The three machines of the manual are built from namespaces, and twelve guilds each get up to five messages a second. Postgres's time runs
    from the fault to the new primary's first commit, and Flux's from there until every guild has had a send acknowledged.
    """
    require(os.geteuid() == 0 and "BENCH_IS_ISOLATED" in os.environ, "this needs root and a network namespace")
    runs = []
    with three_machines(setup.flux, Path(str(Cluster.logs))) as machines:
        addresses = [machine.address for machine in machines]
        with Load(addresses) as load:
            for _ in range(setup.runs):
                standby = wait_until_whole(machines)[1]
                load.addresses = addresses
                planned = measure(load, standby, lambda: switch_over(standby))
                primary, standby, other = wait_until_whole(machines)
                # A request to the dead machine would measure the client's own timeout.
                load.addresses = [standby.address, other.address]
                runs.append({"a planned switch-over": planned, "the primary loses power": measure(load, standby, primary.power_off)})
                primary.boot()
    return runs
