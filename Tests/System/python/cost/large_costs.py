"""Measures what the large demo costs. `scripts/measure-large` runs it."""
import argparse
import json
import statistics
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from benchmarks.large_guild import audit, cpu, latency
from harness.client import Client
from harness.machine import sql
from large_demo import Workshop, large_demo
from large_phones import measure_phones
from nodes import megabytes, wait_for

# Messages a second for each member who is online.
RATE = 1 / 10 / 20


def thread_times(cluster):
    """The milliseconds that each thread of the node and of Postgres has run. A process's own count has steps of 10 ms."""
    times = {}
    for process in cluster.nodes[0].process.pid, *sql(cluster.database, "SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()").split():
        with suppress(OSError):
            times |= {path: int(path.read_text().split()[0]) / 1e6 for path in Path(f"/proc/{process}/task").glob("*/schedstat")}
    return times


def cost_of(cluster, action, *arguments):
    before = thread_times(cluster)
    action(*arguments)
    return sum(spent - before.get(thread, 0) for thread, spent in thread_times(cluster).items())


def sign_in_members(workshop, more=0, total=None):
    """Tokens for a tenth of the members and `more`, or for `total`, those with the most read states first. Provisioning finds people by their names."""
    total = total or int(*workshop.column(f"SELECT count(*) / 10 + {more} FROM members WHERE guild_id = {workshop.id}"))
    count, = workshop.column(f"""WITH chosen AS (
            SELECT user_id, row_number() OVER (ORDER BY (SELECT count(*) FROM read_states WHERE user_id = m.user_id) DESC, user_id) - 1 AS n
            FROM members m WHERE guild_id = {workshop.id} AND roles <> '{{}}' AND {workshop.roles["Muted"]} <> ALL (roles)
                AND user_id NOT IN (SELECT user_id FROM passwords)),
        renamed AS (UPDATE users SET username = 'user' || n FROM chosen
            WHERE id = user_id AND n < {total} RETURNING 1)
        SELECT count(*) FROM renamed""")
    return provision(workshop, int(count))


def provision(workshop, count):
    return [json.loads(line) for line in Path(workshop.cluster.provision(count, 0, 1)).read_text().splitlines()]


def measure_actions(workshop, people):
    cluster, guild, moderator, general = workshop.cluster, workshop.path, workshop.moderator, workshop.channels["general"]
    members = [Client(cluster.nodes[0].url, one["access_token"]) for one in people[:21]]

    def report(name, action, arguments):
        costs = [cost_of(cluster, action, one) for one in arguments]
        print(f"{statistics.median(costs):7.1f} ms  {name} ({len(costs)} times; the first {costs[0]:.0f} ms)", flush=True)

    def ready(person):
        person.connect(lazy_members=True, watch=[general]).socket.close()

    report("first load of the guild", moderator.get, [guild])
    report("READY of an ordinary member", ready, members)
    report("READY in every guild, after a year away", ready, [workshop.returning] * 5)
    for kind, word in ("common", "plywood"), ("rare", "harmonium"):
        report(f"search for a {kind} word", moderator.get, [f"{guild}/messages/search?content={word}&exact_total=false"] * 5)
    report("preview of making everybody an administrator", lambda role: workshop.owner.post(f"{guild}/permissions/preview", {"role": role}),
           [{"id": workshop.id, "permissions": "8"}] * 5)
    workshop.member.send(general, "spam")
    report("ban with a week's messages", lambda id: moderator.put(f"{guild}/bans/{id}", {"delete_message_seconds": 604_800}), [workshop.member.id])


def write_roster(workshop, people, count):
    """The file for flux-bench. It names `count` new channels, whose badges the audit can know."""
    channels = [workshop.owner.post(f"{workshop.path}/channels", {"name": f"evening-{number}"})["id"] for number in range(count)]
    file = workshop.cluster.home / "members.jsonl"
    file.write_text("".join(json.dumps(one | {"guild_ids": [workshop.id], "channel_ids": channels}) + "\n" for one in people))
    return file


def evening_command(workshop, people, seconds):
    """A tenth of those online look, and each of them writes every 20 s."""
    cluster = workshop.cluster
    return [f"{cluster.program}-bench", "community", "--people", write_roster(workshop, people, 20), "--url", cluster.nodes[0].url,
            "--member-list", "--rate", str(len(people) * RATE), "--pid", f"{cluster.nodes[0].process.pid}:flux",
            "--pid", f"{cluster.postmaster()}:postgres", "--children", "--duration", str(seconds), "--connect-rate", "100", "--json"]


def measure_evening(workshop, people):
    cluster, rate, samples = workshop.cluster, len(people) * RATE, []
    processes = cluster.nodes[0].process.pid, cluster.postmaster()
    with (cluster.home / "report").open("w+") as output, subprocess.Popen(evening_command(workshop, people, 20), stdout=output) as load:
        while load.poll() is None:
            samples.append(sum(map(megabytes, processes)))
            time.sleep(2)
        if load.returncode not in (0, 2):
            return load.returncode
        output.seek(0)
        report = json.load(output)
    step = report["steps"][0]
    print(f"{len(people)} online, {rate:g} messages a second: at most {max(samples):.0f} MB; {cpu(step) / step['seconds']:.2f} cores; {latency(step)}")
    return audit([report])


def main():
    parser = argparse.ArgumentParser(prog="scripts/measure-large", description=__doc__)
    parser.add_argument("flux", help="the path of the binary")
    parser.add_argument("--tenth", action="store_true", help="a tenth of the size")
    parser.add_argument("--phones", type=int, default=0, help="compare the evening with and without so many phones instead")
    arguments, begun = parser.parse_args(), time.monotonic()
    options = ["--set", "outgoing.allowed_networks=127.0.0.1"] if arguments.phones else []
    with large_demo(arguments.flux, *["--tenth"] * arguments.tenth, options=options) as cluster:
        workshop = Workshop(cluster)
        size, = workshop.column("SELECT pg_database_size(current_database()) / 1000000")
        print(f"made and started in {time.monotonic() - begun:.0f} s; {size} MB in Postgres", flush=True)
        people = sign_in_members(workshop, arguments.phones)
        wait_for("the jobs of a starting node to end", lambda: cost_of(cluster, time.sleep, 2) < 200, 300)
        if arguments.phones:
            # Each run lasts from one fan-out to the next.
            online, seconds = len(people) - arguments.phones, max(10, arguments.phones // 50)
            print(f"{online} other members online, {seconds} s for each run", flush=True)
            return measure_phones(workshop, people[online:], lambda: evening_command(workshop, provision(workshop, online), seconds))
        measure_actions(workshop, people)
        return measure_evening(workshop, people)


if __name__ == "__main__":
    sys.exit(main())
