"""A cluster goes from an earlier build to this one, node by node."""
import signal
import sys
import time
from bisect import bisect_left
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cache

from benchmarks.generator import run_load, start_load
from benchmarks.results import Figures
from benchmarks.setup import Setup, require
from nodes import Cluster

CLIENTS = "--heartbeat 5 --connect-rate 100000 --drain 60"


def provision(setup: Setup, cluster: Cluster) -> str:
    users = setup.size(2000)
    return cluster.provision(users, users // 10, 10)


@contextmanager
def former_cluster(setup: Setup) -> Iterator[tuple[Cluster, str]]:
    with setup.cluster(3, program=setup.former) as cluster:
        yield cluster, provision(setup, cluster)


@cache
def capacity(setup: Setup) -> int:
    """Messages a second. Short tries find an upper bound. Their queues hide a slight overload, so only a whole minute decides."""
    with former_cluster(setup) as (cluster, people):
        def keeps_up(rate: int, seconds: int) -> bool:
            """A rate has two tries, because a hiccup is no limit."""
            # The search may last longer than a token.
            provision(setup, cluster)
            for _ in range(2):
                step, = run_load(setup, cluster, people, f"rooms --rate {rate} --duration {setup.seconds(seconds)} --repeats 0 {CLIENTS}")["steps"]
                failures, p99 = step["counters"]["failures"], step["acknowledgement_ms"]["p99"]
                print(f"upgrade: {rate} messages a second for {seconds} s, {failures} failures, p99 {p99} ms", file=sys.stderr)
                if not failures and p99 < 1000:
                    return True
            return False

        step = setup.size(500)
        rates = range(step, 2 * step + 1 if setup.is_small else 100_000, step)
        bound = next((rate for rate in rates[3::4] if not keeps_up(rate, 10)), rates.stop)
        below = [rate for rate in rates if rate < bound]
        count = bisect_left(below, True, key=lambda rate: not keeps_up(rate, 60))
    require(count, "the cluster did not keep up with the lowest rate")
    return below[count - 1]


def upgrade_at(setup: Setup, rate: float) -> dict[str, float]:
    with former_cluster(setup) as (cluster, people), start_load(setup, cluster, people, f"chaos --rate {rate} --marks --duration 600 {CLIENTS}") as load:
        load.wait_until_sending()
        time.sleep(setup.seconds(5))
        for node in cluster.nodes:
            load.mark(f"restart {node.name}")
            require(node.end(signal.SIGTERM) == 0, f"{node.name} did not stop cleanly")
            node.program = setup.flux
            node.start()
            cluster.wait_until_whole()
            time.sleep(setup.seconds(3))
        report = load.end()

    def longest(*keys: str) -> float:
        return max(restart[key]["max"] or 0 for restart in report["recoveries"] for key in keys) / 1e3

    return {
        "messages a second": rate,
        "failed requests": report["counters"]["failures"],
        "sessions that could not resume": report["counters"]["lost_sessions"],
        "longest pause of a channel, s": longest("silence_ms"),
        "longest pause of a session, s": longest("delivery_silence_ms", "return_silence_ms"),
    }


def upgrade(setup: Setup) -> list[Figures]:
    """A rolling upgrade

    Three nodes go from an earlier build to this one, while 2,000 sessions send in 200 channels. The capacity is the highest rate, in steps of 500,
    that the earlier build takes for a minute without a failure and with a p99 below a second.
    **On a saturated machine, requests fail during an upgrade**, and clients must retry them.
    """
    rate = capacity(replace(setup, runs=1))
    half, full = upgrade_at(setup, rate / 2), upgrade_at(setup, rate)
    return [{row: {"half the capacity": half[row], "full capacity": full[row]} for row in half}]
