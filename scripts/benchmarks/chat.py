"""A community's busiest evening, and the machine that it needs."""
import ssl
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import httpx
from benchmarks.generator import start_load
from benchmarks.old_server import copy_of_demo, roster
from benchmarks.results import Figures
from benchmarks.setup import Person, Setup, cores, memory, read_people, require, wait_until_idle
from harness.client import Client
from nodes import Cluster

CHANNELS = 20


@dataclass
class Chat:
    # Messages a second.
    rate: float
    # Known once the chat has ended.
    failed_requests: int = 0


def client_of(cluster: Cluster, person: Person) -> Client:
    client = Client(next(node.url for node in cluster.nodes if node.process.poll() is None), person["access_token"])
    if cluster.certificate:
        client.transport = httpx.HTTPTransport(verify=ssl.create_default_context(cafile=cluster.certificate))
    return client


@contextmanager
def evening(setup: Setup, cluster: Cluster, file: str) -> Iterator[Chat]:
    """All are online, and a tenth look and write every 20 s. Leaving the context audits the chat."""
    people = read_people(file)
    rate = 5 if setup.is_small else len(people) / 10 / 20
    wait_until_idle(cluster)
    with start_load(setup, cluster, file, f"community --member-list --rate {rate} --marks --duration 600") as load:
        load.wait_until_sending()
        # A hidden tab is told only once that a channel is unread, which is no part of the steady cost.
        last = client_of(cluster, people[-1])
        for channel in people[0]["channel_ids"]:
            last.send(channel, "Good evening")
        time.sleep(2 + len(people) / 1000)
        yield (chat := Chat(rate))
        require(load.process.poll() is None, "the load ended before the last run; ask for fewer runs at a time")
        chat.failed_requests = load.end()["counters"]["failures"]


def measure(setup: Setup, cluster: Cluster, file: str) -> list[dict[str, float]]:
    with evening(setup, cluster, file) as chat:
        runs = [{"messages a second": chat.rate, "cores": cores(cluster, setup.seconds(8)), "memory, MB": memory(cluster)} for _ in range(setup.runs)]
    return [run | {"failed requests in all": chat.failed_requests} for run in runs]


def sizes(setup: Setup) -> list[Figures]:
    """A community's busiest evening

    The members are online over TLS on one node. A tenth of them [read, write and change channels](../operating/load-tests.md#a-large-community), and the others
    have a hidden tab. The runs of a row follow each other on one server. [Memory grows](performance.md#memory) when such a load lasts.
    """
    rows = {}
    for members in map(setup.size, (50, 1000, 10_000)):
        with setup.cluster(tls=True) as cluster:
            rows[f"{members:,} online in a new guild"] = measure(setup, cluster, cluster.provision(members, 1, members, CHANNELS))
    with copy_of_demo(setup, tls=True) as workshop:
        rows["5,000 online on [the old server](#a-five-year-old-server)"] = measure(setup, workshop.cluster, roster(workshop, setup.size(5000), CHANNELS))
    return [dict(zip(rows, run)) for run in zip(*rows.values())]
