"""What a message costs when more nodes or more event loops share the work."""
from contextlib import ExitStack

from benchmarks.generator import run_load
from benchmarks.results import Figures
from benchmarks.setup import Setup, require, wait_until_idle
from nodes import Cluster

SERVERS: dict[str, tuple[int, list[str]]] = {"one node": (1, []), "three nodes": (3, []), "one node with 16 loops": (1, ["loops=16"])}


def cost(setup: Setup, cluster: Cluster) -> float:
    """The CPU milliseconds of a message."""
    users = setup.size(1000)
    people = cluster.provision(users, users // 10, 10)
    wait_until_idle(cluster)
    step, = run_load(setup, cluster, people, f"rooms --rate {users} --loops 1 --connect-rate 5000 --duration {setup.seconds(5)}")["steps"]
    require(not step["counters"]["failures"] and not step["behind"], "a server fell behind")
    return sum(step["server_cpu_seconds"].values()) * 1e3 / step["counters"]["acknowledgements"]


def scaling(setup: Setup) -> list[Figures]:
    """More nodes and more loops

    1,000 sessions in guilds of ten send a message a second each. The three servers take turns, and a guild's sessions are spread over all nodes and loops.
    These share the machine's cores, so the ratio shows the extra work, and not the speed of a larger machine.
    """
    with ExitStack() as stack:
        clusters = {name: stack.enter_context(setup.cluster(count, settings)) for name, (count, settings) in SERVERS.items()}
        runs = [{name: cost(setup, cluster) for name, cluster in clusters.items()} for _ in range(setup.runs)]
    return [{name: {"CPU of a message, ms": spent, "against one node": spent / run["one node"]} for name, spent in run.items()} for run in runs]
