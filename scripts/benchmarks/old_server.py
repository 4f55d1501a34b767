"""The large demo. Each build makes its own once, and each benchmark changes a copy."""
import json
import os
import signal
import statistics
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from benchmarks.results import Figures
from benchmarks.setup import Person, Setup, Stopwatch, fingerprint, require, restart, wait_until_idle
from harness.client import Client
from harness.machine import run, sql
from large_demo import PASSWORD, Workshop, sign_in_members
from nodes import Node


def demo(setup: Setup, is_tenth: bool = False) -> Path:
    """A stopped server whose first jobs are done, so that no copy repeats them. Another build's would first be migrated."""
    is_tenth |= setup.is_small
    folder = setup.demos / f"{fingerprint(setup.flux)}{'-tenth' * is_tenth}"
    if folder.exists():
        return folder
    with setup.cluster(0) as cluster:
        cluster.nodes.append(node := Node(cluster, 1))
        # On a busy machine Postgres reads the demo's statements so slowly that the connection would count as dead.
        options = [f"{word}?tcp_user_timeout=0" if word == cluster.database else word for word in node.options]
        run(setup.flux, "demo", "--large", *["--tenth"] * is_tenth, "--password", PASSWORD, "--name", node.name, *options)
        node.start()
        wait_until_idle(cluster)
        node.end(signal.SIGTERM)
        sql(cluster.database, "VACUUM ANALYZE")
        cluster.postgres.terminate()
        cluster.postgres.wait()
        unfinished = folder.with_name(f"{folder.name}.{os.getpid()}")
        unfinished.mkdir(parents=True)
        run("mv", *(path for path in cluster.home.iterdir() if path.is_dir()), unfinished)
        unfinished.rename(folder)
    return folder


@contextmanager
def copy_of_demo(setup: Setup, count: int = 1, settings: Sequence[str] = (), tls: bool = False, is_tenth: bool = False) -> Iterator[Workshop]:
    with setup.cluster(count, settings, tls, demo(setup, is_tenth)) as cluster:
        yield Workshop(cluster)


def write_people(path: Path, people: Sequence[Person]) -> str:
    path.write_text("".join(json.dumps(person) + "\n" for person in people))
    return str(path)


def roster(workshop: Workshop, members: int, channels: int) -> str:
    """The file for flux-bench. It names new channels, whose badges the audit can know."""
    # Signing in renames the members behind the guild's back. So load it first, and then give them the names that it knows.
    workshop.owner.get(workshop.path)
    workshop.column("CREATE TABLE former_names AS SELECT id, username FROM users")
    people = sign_in_members(workshop, members)
    require(len(people) == members, f"only {len(people)} members can write")
    names = dict(row.split() for row in workshop.column("""WITH restored AS (
        UPDATE users u SET username = f.username FROM former_names f WHERE f.id = u.id AND f.username <> u.username RETURNING u.id, u.username)
        SELECT id || ' ' || username FROM restored"""))
    people = [one | {"username": names[one["user_id"]]} for one in people]
    ids = [workshop.owner.post(f"{workshop.path}/channels", {"name": f"evening-{number}"})["id"] for number in range(channels)]
    return write_people(workshop.cluster.home / "members.jsonl", [one | {"guild_ids": [workshop.id], "channel_ids": ids} for one in people])


def measure_actions(workshop: Workshop, members: list[Client]) -> Figures:
    def cost(action: Callable[[Any], object], arguments: list[Any]) -> dict[str, float]:
        costs, stopwatch = [], Stopwatch(workshop.cluster)
        for argument in arguments:
            action(argument)
            costs.append(stopwatch.lap())
        return {"CPU the first time, ms": costs[0], "CPU when repeated, ms": statistics.median(costs[1:])}

    def ready(person: Client) -> None:
        person.connect(lazy_members=True, watch=[workshop.channels["general"]]).socket.close()

    get = workshop.moderator.get
    restart(workshop.cluster)
    wait_until_idle(workshop.cluster)
    return {
        "a request for the guild, which loads it": cost(get, [workshop.path] * 5),
        "READY of an ordinary member": cost(ready, members),
        "READY of a member of 100 guilds after a year away": cost(ready, [workshop.returning] * 5),
        "a search for a common word, with the exact total": cost(get, [f"{workshop.path}/messages/search?content=plywood"] * 3),
    }


def actions(setup: Setup) -> list[Figures]:
    """A five-year-old server

    This is [the large demo](testing.md#a-large-old-server), with 50,000 members and a million messages. The node and Postgres restart before each run.
    Its plugins are off, because they would load the guild when the node starts.
    """
    with copy_of_demo(setup) as workshop:
        workshop.turn_off_plugins()
        members = [Client(workshop.cluster.nodes[0].url, one["access_token"]) for one in sign_in_members(workshop, 21)]
        return [measure_actions(workshop, members) for _ in range(setup.runs)]
