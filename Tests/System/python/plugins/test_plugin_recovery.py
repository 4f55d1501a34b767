"""Plugins through restarts, kills, freezes and hand-overs."""
import json
import os
import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace

import pytest
from harness.client import Client, until
from harness.database import sql
from harness.owners import guild_on, owns
from harness.plugins import start
from nodes import Cluster

pytestmark = pytest.mark.long


def club_on(node):
    owner = Client(node.cluster.nodes[0].url).register()
    guild, channel = guild_on(node, owner)
    return SimpleNamespace(owner=owner, guild=guild, channel=channel)


def test_timers_and_storage_survive_a_restart(own_cluster):
    cluster = own_cluster(1)
    node = cluster.nodes[0]
    club = club_on(node)
    plugin = start(cluster, club, """
        flux.on("CONFIGURE", function()
            flux.after(1000, "once", {data = {"kept"}})
            flux.after(1001, "once", {key = "cancelled"})
            flux.every(2000, "again")
            print("old")
        end)
        flux.on("MESSAGE_CREATE", function(m) flux.storage:set("last", m.content) end)
        flux.timer("once", function(data) flux.cancel("once", "cancelled") print(data[1]) end)
        flux.timer("again", function() print(flux.storage:get("last")) end)""")
    club.owner.send(club.channel, "buffered")
    assert node.end(signal.SIGTERM) == 0
    sql(cluster, "UPDATE plugin_timers SET due = due - interval '1 day'; UPDATE plugin_logs SET time = time - interval '1 day'")
    node.start()
    until(lambda: plugin.log() == ["kept", "buffered"])
    assert sql(cluster, "SELECT name, due > now() FROM plugin_timers") == "again|t"


@pytest.mark.standalone
def test_a_plugin_starts_after_a_take_over_on_an_idle_cluster(own_cluster):
    cluster = own_cluster(2)
    club = club_on(cluster.nodes[1])
    start(cluster, club, 'flux.on("MESSAGE_CREATE", function() end)')
    run = f"SELECT run FROM guild_plugins WHERE guild_id = {club.guild}"
    before = sql(cluster, run)
    cluster.nodes[1].end(signal.SIGKILL)
    # It only reads, because any commit would wake the job that starts plugins.
    until(lambda: sql(cluster, run) != before, 30)


@pytest.fixture(scope="module")
def three_nodes():
    cluster = Cluster(3, program=os.environ["FLUX"])
    yield cluster
    cluster.stop()


@pytest.mark.parametrize("fault", ["freeze", "postgres", "stop", "kill"])
def test_everybody_gets_the_role_and_nobody_is_greeted_twice(three_nodes, fault):
    cluster, victim = three_nodes, three_nodes.nodes[2]
    if victim.process.poll() is not None:
        victim.start()
    cluster.wait_until_whole()
    club = club_on(victim)
    own = f"WHERE guild_id = {club.guild}"
    plugin = start(cluster, club, f"""flux.on("GUILD_MEMBER_ADD", function(member)
        for _, role in ipairs(flux.get("/guilds/" .. flux.guild_id .. "/roles")) do
            if role.name == "Member" then pcall(flux.add_role, member.user.id, role.id) end
        end
        flux.storage:set("count", (flux.storage:get("count") or 0) + 1)
        flux.send("{club.channel}", member.user.id) end)""", ["GUILD_MEMBER_ADD"], permissions=["VIEW_CHANNEL", "SEND_MESSAGES", "MANAGE_ROLES"])
    role = club.owner.post(f"/guilds/{club.guild}/roles", {"name": "Member"})["id"]
    invite = club.owner.post(f"/channels/{club.channel}/invites", {})["code"]
    people = [json.loads(line) for line in Path(cluster.provision(40, 0, 1)).read_text().splitlines()]

    def join(person):
        one = Client(cluster.nodes[1].url, person["access_token"])
        until(lambda: one.request("POST", f"/invites/{invite}", {}, timeout=70).status_code == 200, 90)

    session = club.owner.connect()
    with ThreadPoolExecutor(2) as pool:
        joins = pool.map(join, people)
        session.expect("MESSAGE_CREATE", content=people[2]["user_id"])
        if fault == "postgres":
            killed = cluster.kill_postgres()
            until(lambda: cluster.postmaster() not in (None, killed), 60)
        elif fault == "freeze":
            victim.process.send_signal(signal.SIGSTOP)
            try:
                until(lambda: sql(cluster, f"SELECT run FROM guild_plugins {own}") != "1", 60)
            finally:
                victim.process.send_signal(signal.SIGCONT)
        else:
            victim.end(signal.SIGKILL if fault == "kill" else signal.SIGTERM)
            until(lambda: not owns(victim, club.guild))
        list(joins)
    until(lambda: sql(cluster, f"SELECT count(*) FROM plugin_joins {own}") == "0", 60)
    members = club.owner.get(f"/guilds/{club.guild}/members?limit=100")
    assert {one["user"]["id"] for one in members if role in one["roles"]} == {one["user_id"] for one in people}
    assert sql(cluster, f"SELECT value FROM plugin_data {own}") == "40" and plugin.state()["status"] == "on"
    # Only the greeting that was being sent may be missing.
    until(lambda: len(plugin.messages(club.channel)) >= (40 if fault == "stop" else 39))
    greeted = [one["content"] for one in plugin.messages(club.channel)]
    assert len(greeted) == len(set(greeted))
