"""A server or a cluster that nobody uses does no work, and still does all that comes due."""
import re
import signal
import subprocess
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.client import Client, until
from harness.machine import Machine, new_channel, run, sql
from harness.scheduling import schedule, texts
from nodes import Node

# Longer than the interval of any job that people wait for.
WINDOW = 11


def log_statements(database):
    sql(database, "ALTER SYSTEM SET log_statement = 'all'")
    sql(database, "SELECT pg_reload_conf()")


def observe(folder, database):
    """The nodes' statements during a window, by name, and whether anything was committed."""
    log = next(folder.rglob("postgres.log"))
    start, before = log.stat().st_size, sql(database, "SELECT pg_current_snapshot()")
    time.sleep(WINDOW)
    statements = Counter(re.findall(r"execute ([\w.]+):", log.read_bytes()[start:].decode()))
    return statements, sql(database, "SELECT pg_current_snapshot()") != before


def wait_until_asleep(folder, database, beating=0):
    """Some windows have the work of the start, of autovacuum or of a purge. Polling would be in all of them."""
    for _ in range(12):
        statements, has_committed = observe(folder, database)
        # The status poll, and one more at the window's edge. A node with peers adds its heartbeats, and reads the leases twice.
        limit = beating * (2 * WINDOW + 6) or WINDOW + 2
        if has_committed == bool(beating) and 0 < statements.total() <= limit:
            return
    raise AssertionError(f"the server stays busy: {statements}, with commits: {has_committed}")


def test_an_idle_server_commits_nothing_and_wakes_for_what_is_due():
    with Machine() as machine:
        person = Client(machine.configure().start().url).register()
        channel = new_channel(person)
        person.send(channel, "now")
        schedule(person, channel, "later")
        log_statements(machine.database)
        wait_until_asleep(machine.data, machine.database)

        # Only the snapshot tells the node of this commit, and only their times tell it of the message and the ban's end.
        sql(machine.database, """UPDATE scheduled_messages SET send_at = now() + interval '9 seconds', due = now() + interval '9 seconds';
                                 INSERT INTO address_bans (address, reason, expires_at) VALUES ('127.0.0.1', '', now() + interval '5 seconds')""")
        until(lambda: person.request("GET", "/users/@me").status_code == 403)
        until(lambda: person.request("GET", "/users/@me").is_success)
        until(lambda: texts(person, channel) == ["now", "later"])


@pytest.mark.long
@pytest.mark.standalone
def test_plain_messages_wake_few_jobs_and_hide_no_commit(own_cluster):
    cluster = own_cluster(1)
    person = Client(cluster.nodes[0].url).register()
    channel = new_channel(person)
    schedule(person, channel, "later")
    log_statements(cluster.database)
    done = threading.Event()

    def chat():
        while not done.wait(0.2):
            person.send(channel, "chatter")

    def jobs_sleep():
        statements, _ = observe(cluster.home / "postgres", cluster.database)
        return statements["search.write"] and not any(name.endswith((".takeDue", "keywordHits.changes")) for name in statements)

    with ThreadPoolExecutor(1) as pool:
        chatting = pool.submit(chat)
        try:
            until(jobs_sleep, 12 * WINDOW)
            sql(cluster.database, "UPDATE scheduled_messages SET send_at = now(), due = now()")
            until(lambda: "later" in texts(person, channel))
        finally:
            done.set()
        chatting.result()


@pytest.mark.long
@pytest.mark.standalone
def test_heartbeats_need_a_peer_and_neither_wake_a_job_nor_hide_a_commit(own_cluster):
    cluster = own_cluster(1)
    first, server = cluster.nodes[0], (cluster.home / "postgres", cluster.database)
    person = Client(first.url).register()
    channel = new_channel(person)
    log_statements(cluster.database)
    wait_until_asleep(*server)

    cluster.nodes.append(second := Node(cluster, 2))
    second.start()
    cluster.wait_until_whole()
    with subprocess.Popen(["psql", "-Xq", cluster.database], stdin=subprocess.PIPE, text=True) as psql:
        print("BEGIN; INSERT INTO address_bans (address, reason) VALUES ('127.0.0.1', '');", file=psql.stdin, flush=True)
        wait_until_asleep(*server, beating=2)
        # Many heartbeats have later transaction ids, so this commit does not raise the snapshot's xmax.
        psql.communicate("COMMIT;")
    for node in cluster.nodes:
        until(lambda url=node.url: Client(url, person.token).request("GET", "/users/@me").status_code == 403)
    sql(cluster.database, "DELETE FROM address_bans")

    second.end(signal.SIGKILL)
    cluster.wait_until_whole([first.name])
    wait_until_asleep(*server, beating=1)
    run(first.program, "node", "remove", second.name, "--admin", first.admin_url)
    wait_until_asleep(*server)
    assert first.is_ready()
    person.send(channel, "alone again")
