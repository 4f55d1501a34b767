"""Whether a guild's messages get dearer with the number of people online."""
from contextlib import ExitStack

from benchmarks.generator import run_load, start_load
from benchmarks.old_server import write_people
from benchmarks.results import Figures
from benchmarks.setup import Setup, memory, read_people, require
from nodes import Cluster

NODES = 4
CHANNELS = 10
# A process may be limited to 20,000 open files.
GENERATORS = 3
OPENING = "--connect-rate 100000 --connecting 32 --loops 1 --drain 60"


def chat(setup: Setup, cluster: Cluster, people: str, looking: int) -> dict[str, float]:
    report = run_load(setup, cluster, people, f"community --sessions {looking} --looking 1 --member-list --rate 50 {OPENING} "
                                              f"--warm-up {setup.seconds(5)} --duration {setup.seconds(20)}")
    step = report["steps"][-1]
    require(not step["behind"], "a server fell behind")
    return {"CPU of a message, ms": sum(step["server_cpu_seconds"].values()) * 1e3 / step["counters"]["acknowledgements"],
            "p99 of a delivery, ms": step["delivery_ms"]["p99"], "memory, MB": memory(cluster), "failed requests": report["counters"]["failures"]}


def one_guild(setup: Setup) -> list[Figures]:
    """50,000 online in one guild

    A guild of 50,000 members is on four nodes. 1,000 members [read, write 50 messages a second and change channels](../operating/load-tests.md#a-large-community),
    at first alone, and then while all others have a hidden tab. A message's CPU includes its share of that reading, of the heartbeats and of the indexing during the load.
    """
    online, looking = setup.size(50_000), setup.size(1000)
    with setup.cluster(NODES) as cluster, ExitStack() as stack:
        file = cluster.provision(online, 1, online, CHANNELS)
        alone = chat(setup, cluster, file, looking)
        others, tabs = read_people(file)[looking:], []
        for number in range(GENERATORS):
            part = write_people(cluster.home / f"tabs{number}.jsonl", others[number::GENERATORS])
            tabs.append(stack.enter_context(start_load(setup, cluster, part, f"community --looking 0 --marks --duration 540 {OPENING}")))
        for generator in tabs:
            generator.wait_until_sending()
        crowded = chat(setup, cluster, file, looking)
        crowded["failed requests"] += sum(generator.end()["counters"]["failures"] for generator in tabs)
    return [{f"{looking:,} online": alone, f"{online:,} online": crowded}]
