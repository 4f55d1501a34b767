"""The node that owns the large demo's guild is killed."""
import signal
import time
from contextlib import ExitStack

from benchmarks.chat import client_of
from benchmarks.generator import Generator, start_load
from benchmarks.old_server import copy_of_demo, roster, write_people
from benchmarks.results import Figures, column
from benchmarks.setup import Person, Setup, metric, read_people, server_processes
from nodes import Cluster, processor_seconds, wait_for

MENTION_EVERYONE = 1 << 17
BROWSERS = "community --browser --marks --drain 60"


def kill_owner(cluster: Cluster, generators: list[Generator]) -> list[float]:
    """Returns the CPU seconds of the server and of the generators until all sessions are back."""
    owner = max(cluster.nodes, key=lambda node: metric(node, "flux_messages_total"))
    for generator in generators:
        generator.mark(f"kill {owner.url}")
    wait_for("the mark", lambda: all(one.has_said("mark: kill") for one in generators))
    groups = [one for one in server_processes(cluster) if one != owner.process.pid], [one.process.pid for one in generators]
    before = [processor_seconds(group) for group in groups]
    owner.end(signal.SIGKILL)
    wait_for("all sessions to be back", lambda: all(one.has_said("all sessions are back") for one in generators), 240, interval=0.1)
    return [processor_seconds(group) - was for group, was in zip(groups, before)]


def recovery(setup: Setup) -> list[Figures]:
    """A node's death on the old server

    15,000 browsers are online in [the five-year-old guild](#a-five-year-old-server), over TLS on three nodes, and the node that owns the guild is killed.
    Its 5,000 clients return all at once, with the web client's requests. Meanwhile 1,500 people write 20 messages a second and change channels every 30 s.
    The audit also covers unread marks and mentions. Recovery is bound by the processor.
    """
    with copy_of_demo(setup, 3, tls=True) as workshop, ExitStack() as stack:
        cluster, people = workshop.cluster, read_people(roster(workshop, setup.size(15_000), 4))
        looking, announcer, channels = len(people) // 10, people[0], people[0]["channel_ids"]
        role = workshop.owner.post(f"{workshop.path}/roles", {"name": "Announcer", "permissions": str(MENTION_EVERYONE)})["id"]
        workshop.owner.put(f"{workshop.path}/members/{announcer['user_id']}/roles/{role}")

        def start(some: list[Person], arguments: str) -> Generator:
            file = write_people(cluster.home / f"{len(some)}.jsonl", some)
            return stack.enter_context(start_load(setup, cluster, file, f"{arguments} --connect-rate 100000 --connecting 128"))

        tabs = start(people[looking:], f"{BROWSERS} --looking 0 --loops 1 --duration 540")
        tabs.wait_until_sending()
        # In the first step the hidden tabs learn that the channel is unread.
        calm = start(people[:looking], f"fanout --watch --channel {channels[0]} --rate 20,20 --warm-up 0 --duration 2").report()["steps"][-1]
        announcements = [client_of(cluster, announcer).send(channels[0], "@everyone")["id"] for _ in range(2)]
        chat = start(people, f"{BROWSERS} --sessions {looking} --looking 1 --rate 20 --mentions 0.5 --channels 3 --member-list --duration 270")
        chat.wait_until_sending()
        time.sleep(setup.seconds(8))
        server, generators = kill_owner(cluster, [chat, tabs])
        # The last ones catch up under the load too.
        time.sleep(3)
        seen, = chat.end()["recoveries"]
        # The new owner must mark a channel as unread that was empty so far, and correct every count of mentions.
        client_of(cluster, announcer).send(channels[-1], "We are back")
        client_of(cluster, announcer).delete(f"/channels/{channels[0]}/messages/{announcements[0]}")
        hidden, = tabs.end()["recoveries"]
    return [column({
        "time until the new owner's first message, s": seen["take_over_ms"] / 1e3,
        "time until all sessions are back, s": max(seen["reopened_ms"]["max"], hidden["reopened_ms"]["max"]) / 1e3,
        "p99 of a delivery before the kill, ms": calm["delivery_ms"]["p99"],
        "p99 of a delivery from the first message on, ms": seen["delivery_after_take_over_p99_ms"],
        "CPU until all are back, s": server,
        "the same of the generators, s": generators,
    })]
