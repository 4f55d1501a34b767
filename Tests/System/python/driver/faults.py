"""The faults. Each makes a round's operations, and leaves the cluster whole."""
import re
import signal
import time
from concurrent.futures import ThreadPoolExecutor

import httpx
from driver.rest import HANG
from harness.machine import run, sql
from nodes import wait_for

# Seconds after which the nodes drop an idle actor.
PASSIVATION = 3
ADMIN = httpx.Client(headers={"X-Flux-Admin": "1", "Connection": "close"}, trust_env=False, verify=False, timeout=HANG)


def administer(node, path, body=None, method="POST"):
    """Repeats it until it succeeds. A drain, for one, answers with an error after a minute, and goes on."""
    end = time.monotonic() + HANG
    while (answer := ADMIN.request(method, f"{node.admin_url}/admin/v1{path}", json=body)).is_error:
        assert time.monotonic() < end, f"{method} {path}: {answer.text}"
        time.sleep(0.5)
    return answer


def metrics(nodes, *names):
    """The sum of each over all nodes and labels."""
    text = "".join(ADMIN.get(f"{node.admin_url}/metrics").text for node in nodes)
    return {name: sum(map(float, re.findall(rf"\nflux_{name}_total(?:{{.*}})? (\S+)", text))) for name in names}


def wait_for_slots(nodes):
    """Waits until these nodes share all slots, and no more of them move."""
    names, seen = [node.name for node in nodes], []

    def are_shared():
        time.sleep(0.1)
        seen.append(owned := [row["slots"] for row in administer(nodes[0], "/cluster/nodes", method="GET").json()["nodes"] if row["name"] in names])
        return sum(owned) == 1024 and min(owned) * len(nodes) > 800 and seen[-6:] == [owned] * 6

    wait_for("the slots to be shared", are_shared, HANG)


def recover(play):
    for node in play.cluster.nodes:
        node.wait_until_ready()
    play.serve(play.cluster.nodes)
    play.wake_tabs()
    wait_for_slots(play.cluster.nodes)


def others(play, node):
    return [one for one in play.cluster.nodes if one is not node]


def kill(play, node, count):
    play.operate(count - count // 3 * 2, during_last=lambda: node.end(signal.SIGKILL))
    play.serve(others(play, node))
    play.operate(count // 3)
    node.start()
    play.operate(count // 3)
    recover(play)


def freeze(play, node, count):
    """Its clients stay connected to it, unless they move by chance."""
    play.operate(count - count // 3 * 2)
    play.serve(others(play, node))
    node.process.send_signal(signal.SIGSTOP)
    play.operate(count // 3)
    wait_for_slots(others(play, node))
    node.process.send_signal(signal.SIGCONT)
    play.operate(count // 3)
    recover(play)


def drain(play, node, count):
    """While nothing else happens, it may end no session. The slots then return amid operations."""
    play.serve(others(play, node))
    administer(node, "/cluster/drain")
    play.compare(is_strict=True)
    with ThreadPoolExecutor(1) as thread:
        undrained = thread.submit(administer, node, "/cluster/undrain")
        play.operate(count)
        undrained.result()
    recover(play)


def postgres(play, node, count):
    former, how = play.cluster.postmaster(), play.random.choice([signal.SIGKILL, signal.SIGINT])
    play.operate(count // 2, during_last=lambda: play.cluster.kill_postgres(how))
    play.operate(count // 10)
    wait_for("Postgres", lambda: play.cluster.postmaster() not in (None, former), HANG)
    recover(play)
    play.operate(count // 2)


def stop_nodes(play):
    play.serve([])
    for one in play.cluster.nodes:
        one.process.terminate()
    for one in play.cluster.nodes:
        assert one.process.wait(HANG) == 0, f"{one.name} ended with {one.process.returncode}"


def start_nodes(play):
    for one in play.cluster.nodes:
        one.launch()
    recover(play)


def restart(play, node, count):
    """Of all nodes at once, so that they know only what is stored."""
    with play.same_answers():
        stop_nodes(play)
        start_nodes(play)


def night(play, node, count):
    """The tabs lose their sessions and miss the operations, losses of access among them. They return with the parts that they hold."""
    for tab in play.world.tabs():
        tab.lead(node)
        tab.ask("goAway")
        wait_for("the session to end", lambda tab=tab: not tab.ask("hasSession"), HANG)
    if count:
        play.operate(count)
    for tab in play.world.tabs():
        tab.ask("comeBack")
    play.wait_for_clients()


def restore(play, node, count):
    """The tabs hold parts of a state that the database then loses. Random operations would leave the world with lost accounts and tokens."""
    database, dump = play.cluster.database, play.cluster.home / "flux.dump"
    run("pg_dump", "--format=custom", "--file", dump, database)
    for tab in play.world.tabs():
        client = tab.person.at(node, retries=True)
        client.request("POST", f"/channels/{tab.ask('place')['channel']}/messages", {"content": "lost @everyone"})
        for guild in client.get("/users/@me/guilds"):
            client.request("POST", f"/guilds/{guild['id']}/channels", {"name": "lost"})
        client.post("/guilds", {"name": "Lost"})
    night(play, node, 0)
    stop_nodes(play)
    sql(database, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    run("pg_restore", "--dbname", database, dump)
    run(play.cluster.program, "postgres", "restored", "--database-url", database)
    start_nodes(play)


def idle(play, node, count):
    """Everybody leaves, because a session keeps its user and its guilds loaded."""
    def passivations():
        return metrics(play.cluster.nodes, "actor_passivations")["actor_passivations"]

    def has_ended():
        time.sleep(1.5 * PASSIVATION)
        counts.append(passivations())
        # For a minute after a call, its DM wakes the recipients again and again.
        return counts[0] < counts[-2] and (counts[-2] == counts[-1] or len(counts) > 4)

    with play.same_answers():
        counts = [passivations()]
        play.close_clients()
        wait_for("passivation", has_ended, HANG)
        play.open_clients()


FAULTS = {fault.__name__: fault for fault in (kill, freeze, drain, postgres, restart, idle, night, restore)}
