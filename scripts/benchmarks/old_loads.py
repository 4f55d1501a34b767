"""Loads of flux-bench on the large demo. Each fills in a report."""
import argparse
import json
import signal
from collections import Counter

from benchmarks.large_guild import LargeGuild, Report, audit
from benchmarks.old_copies import wait_until_calm
from large_costs import sign_in_members, write_roster
from large_demo import Workshop
from nodes import Cluster, processor_seconds, wait_for


def failover(cluster: Cluster, options: argparse.Namespace, result: Report) -> None:
    """kill the guild's owner among three nodes, while browsers are online over TLS"""
    workshop, online = Workshop(cluster), options.online or (1_500 if options.tenth else 15_000)
    people = sign_in_members(workshop, total=online)
    if len(people) < online:
        raise RuntimeError(f"only {len(people)} members can write")
    # The first person writes @everyone.
    role = workshop.owner.post(f"{workshop.path}/roles", {"name": "Announcer", "permissions": str(1 << 17)})["id"]
    workshop.owner.put(f"{workshop.path}/members/{people[0]['user_id']}/roles/{role}")
    file = write_roster(workshop, people, 4)
    with LargeGuild(cluster, str(file), online // 10, ["--duration", "2"], options.flux_bench, browsers=True) as runs:
        runs.figures = result
        runs.failover()


def restart(workshop: Workshop, runs: LargeGuild, skip: int, count: int) -> tuple[Report, dict[str, float]]:
    """Kills the node under some silent people of the roster. Returns their report, and the CPU seconds of all returns."""
    cluster, node = runs.cluster, runs.cluster.nodes[0]
    generator = runs.start("community", runs.people, "--skip", str(skip), "--sessions", str(count), "--looking", "1", "--member-list",
                           "--rate", "0", "--switch", "1e9", "--marks", "--loops", "1", "--duration", "400")
    wait_for("the sessions", lambda: generator.has_said("messages a second"), 120)
    wait_until_calm(cluster)
    runs.announce_kill(node, [generator])
    # They stay away until the node has started and loaded the guild, which is no part of a return.
    generator.process.send_signal(signal.SIGSTOP)
    node.end(signal.SIGKILL)
    node.start()
    workshop.moderator.get(workshop.path)
    wait_until_calm(cluster)
    processes = {"nodes": [node.process.pid], "postgres": [cluster.postgres.pid], "generators": [generator.process.pid]}
    before = {name: processor_seconds(group) for name, group in processes.items()}
    generator.process.send_signal(signal.SIGCONT)
    wait_for("the returns", lambda: generator.has_said("all sessions are back"), 240)
    wait_until_calm(cluster)
    spent = {name: processor_seconds(group) - before[name] for name, group in processes.items()}
    return runs.end([generator])[0], spent


def returns(cluster: Cluster, options: argparse.Namespace, result: Report) -> None:
    """the bytes and the CPU of a browser's return to a restarted node, with a channel and its member list open"""
    workshop = Workshop(cluster)
    people = sign_in_members(workshop, total=options.online or 500)
    regular = people[0] | {"user_id": workshop.regular.id, "username": "regular", "access_token": workshop.regular.token}
    with LargeGuild(cluster, str(write_roster(workshop, [regular, *people], 1)), 0, [], options.flux_bench, browsers=True) as runs:
        # Anybody else's return would change the member list.
        alone = [restart(workshop, runs, skip, 1)[0] for skip in range(2)]
        crowd, spent = restart(workshop, runs, 1, len(people))
    audit([*alone, crowd])
    result |= {"bytes": {name: report["counters"]["bytes_after_mark"] for name, report in zip(("every_guild", "ordinary"), alone)},
               "cpu_ms": {name: seconds * 1e3 / len(people) for name, seconds in spent.items()},
               "violations": sum((Counter(report["violations"]) for report in [*alone, crowd]), Counter())}


def pages(cluster: Cluster, options: argparse.Namespace, result: Report) -> None:
    """the CPU of a page from a random place in the busiest channel, eight at a time"""
    workshop, file = Workshop(cluster), cluster.home / "reader.jsonl"
    reader, = sign_in_members(workshop, total=1)
    file.write_text(json.dumps(reader | {"guild_ids": [workshop.id], "channel_ids": [workshop.channels["general"]]}) + "\n")
    wait_until_calm(cluster)
    with LargeGuild(cluster, str(file), 0, [], options.flux_bench) as runs:
        result |= runs.start("history", str(file), "--width", "8", "--warm-up", "2", "--duration", "5").report()
