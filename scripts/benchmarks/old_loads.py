"""Loads of flux-bench on the large demo. Each fills in a report."""
import argparse
import json
import signal
from collections import Counter
from collections.abc import Sequence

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
        runs.failover()
    result |= runs.figures


def restart(workshop: Workshop, runs: LargeGuild, groups: Sequence[range]) -> tuple[list[Report], dict[str, float]]:
    """Kills the node under groups of silent people. Returns a report for each group, and the CPU seconds of all returns."""
    cluster, node = runs.cluster, runs.cluster.nodes[0]
    generators = [runs.start("community", runs.people, "--skip", str(group.start), "--sessions", str(len(group)), "--looking", "1", "--member-list",
                             "--rate", "0", "--switch", "1e9", "--marks", "--loops", "1", "--duration", "400") for group in groups]
    wait_for("the sessions", lambda: all(one.has_said("messages a second") for one in generators), 120)
    wait_until_calm(cluster)
    runs.announce_kill(node, generators)
    # They stay away until the node has started and loaded the guild, which is no part of a return.
    for generator in generators:
        generator.process.send_signal(signal.SIGSTOP)
    node.end(signal.SIGKILL)
    node.start()
    workshop.moderator.get(workshop.path)
    wait_until_calm(cluster)
    processes = {"nodes": [node.process.pid], "postgres": [cluster.postgres.pid], "generators": [one.process.pid for one in generators]}
    before = {name: processor_seconds(group) for name, group in processes.items()}
    for generator in generators:
        generator.process.send_signal(signal.SIGCONT)
    wait_for("the returns", lambda: all(one.has_said("all sessions are back") for one in generators), 240)
    wait_until_calm(cluster)
    spent = {name: processor_seconds(group) - before[name] for name, group in processes.items()}
    return runs.end(generators), spent


def returns(cluster: Cluster, options: argparse.Namespace, result: Report) -> None:
    """the bytes and the CPU of a browser's return to a restarted node, with a channel and its member list open"""
    workshop = Workshop(cluster)
    people = sign_in_members(workshop, total=options.online or 500)
    regular = people[0] | {"user_id": workshop.regular.id, "username": "regular", "access_token": workshop.regular.token}
    with LargeGuild(cluster, str(write_roster(workshop, [regular, *people], 1)), 0, [], options.flux_bench, browsers=True) as runs:
        # In a crowd the member list changes, so the bytes are counted without one.
        alone, _ = restart(workshop, runs, [range(1), range(1, 2)])
        crowd, spent = restart(workshop, runs, [range(1, len(people) + 1)])
    audit(alone + crowd)
    result |= {"bytes": {name: report["counters"]["bytes_after_mark"] for name, report in zip(("every_guild", "ordinary"), alone)},
               "cpu_ms": {name: seconds * 1e3 / len(people) for name, seconds in spent.items()},
               "violations": sum((Counter(report["violations"]) for report in alone + crowd), Counter())}


def pages(cluster: Cluster, options: argparse.Namespace, result: Report) -> None:
    """the CPU of a page from a random place in the busiest channel, eight at a time"""
    workshop, file = Workshop(cluster), cluster.home / "reader.jsonl"
    reader, = sign_in_members(workshop, total=1)
    file.write_text(json.dumps(reader | {"guild_ids": [workshop.id], "channel_ids": [workshop.channels["general"]]}) + "\n")
    wait_until_calm(cluster)
    with LargeGuild(cluster, str(file), 0, [], options.flux_bench) as runs:
        result |= runs.start("history", str(file), "--width", "8", "--warm-up", "2", "--duration", "5").report()
