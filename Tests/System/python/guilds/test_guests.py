"""A temporary invite makes a guest, who leaves when they go offline."""
import signal
import socket
import time
from types import SimpleNamespace

import pytest
from harness.client import Client, Gateway, until
from harness.database import sql
from harness.guilds import members, new_invite, role
from harness.owners import guild_on, person_on
from harness.plugins import Plugin

GUEST, GRACE = 1 << 30, 5
SHORT = ("--set", f"limits.session_resume={GRACE}s", "--set", "limits.passivation=1s")
INVISIBLE = {"presence": {"status": "invisible", "activities": [], "afk": False, "since": None}}


def found(node, guild_node=None):
    owner = Client(node.url).register()
    guild, channel = guild_on(guild_node or node, owner)
    club = SimpleNamespace(owner=owner, guild=guild, channel=channel)
    club.visit = new_invite(club, temporary=True)
    return club


def visit(club, who=None):
    who = who or Client(club.owner.url).register()
    who.post(f"/invites/{club.visit}", {})
    return who


def member(club, who):
    return club.owner.get(f"/guilds/{club.guild}/members/{who.id}")


def wait_for_members(cluster, club, *staying):
    """Reads Postgres, because a request would load the guild."""
    wanted = sorted(one.id for one in (club.owner, *staying))

    def have_left():
        for gateway in Gateway.opened:
            if gateway.socket.close_code is None:
                gateway.keep_alive()
        present = sql(cluster, f"SELECT user_id FROM members JOIN users ON id = user_id WHERE guild_id = {club.guild} AND NOT is_bot").split()
        assert set(wanted) <= set(present)
        return sorted(present) == wanted

    until(have_left, 90)


def let_the_grace_pass(cluster, club, *staying):
    """Somebody who never connects leaves after all who had gone before they joined."""
    visit(club)
    wait_for_members(cluster, club, *staying)


def test_a_guest_leaves_without_a_session(own_cluster):
    cluster = own_cluster(1, *SHORT)
    club = found(cluster.nodes[0])
    assert Client(club.owner.url).get(f"/invites/{club.visit}")["temporary"]
    online, invisible, reloading, trusted, invited = (visit(club) for _ in range(5))
    sessions = {online: online.connect(), invisible: invisible.connect(**INVISIBLE), reloading: reloading.connect()}
    assert member(club, online)["flags"] == GUEST
    club.owner.put(f"/guilds/{club.guild}/members/{trusted.id}/roles/{role(club)}")
    invited.post(f"/invites/{new_invite(club)}", {})
    assert member(club, trusted)["flags"] == member(club, invited)["flags"] == 0

    sessions[reloading].socket.close()
    sessions[reloading] = reloading.connect()
    let_the_grace_pass(cluster, club, *sessions, trusted, invited)

    watcher = club.owner.connect()
    for session in sessions.values():
        session.socket.close()
    wait_for_members(cluster, club, trusted, invited)
    assert {watcher.expect("GUILD_MEMBER_REMOVE")["user"]["id"] for _ in sessions} == {one.id for one in sessions}
    until(lambda: invisible.get("/users/@me/guilds") == [])


@pytest.mark.long
def test_a_session_that_can_be_resumed_keeps_a_guest(own_cluster):
    cluster = own_cluster(1, *SHORT)
    club = found(cluster.nodes[0])
    guest = visit(club)
    session = guest.connect()
    for _ in range(4):
        session.socket.socket.shutdown(socket.SHUT_RDWR)
        time.sleep(GRACE / 2)
        session = Gateway(guest, resume=session)
    assert guest.id in members(club)
    session.socket.socket.shutdown(socket.SHUT_RDWR)
    wait_for_members(cluster, club)


@pytest.mark.long
def test_roles_that_anybody_gets_keep_no_guest(own_cluster):
    cluster = own_cluster(1, *SHORT)
    club = found(cluster.nodes[0])
    greeted, chosen, given = role(club), role(club), role(club)
    bot = club.owner.make_bot(club.guild)
    club.owner.patch(f"/guilds/{club.guild}/roles", [{"id": member(club, bot)["roles"][0], "position": 4}])
    plugin = Plugin(club.owner, club.guild, "greeting").enable(channel=club.channel, roles=[greeted])
    club.owner.patch(f"/guilds/{club.guild}/roles", [{"id": member(club, SimpleNamespace(id=plugin.bot))["roles"][0], "position": 5}])
    prompt = {"title": "Which?", "options": [{"title": "This", "role_ids": [chosen]}]}
    option = club.owner.put(f"/guilds/{club.guild}/onboarding", {"enabled": True, "prompts": [prompt]})["prompts"][0]["options"][0]["id"]
    guest, kept = visit(club), visit(club)
    session = guest.connect()
    bot.put(f"/guilds/{club.guild}/members/{kept.id}/roles/{given}")
    guest.put(f"/guilds/{club.guild}/onboarding-responses", {"onboarding_responses": [option]})
    until(lambda: set(member(club, guest)["roles"]) == {greeted, chosen})
    session.socket.close()
    wait_for_members(cluster, club, kept)


@pytest.mark.long
def test_a_restart_removes_only_the_guests_who_stay_away(own_cluster):
    cluster = own_cluster(1, *SHORT)
    node = cluster.nodes[0]
    quiet, lively = found(node), found(node)
    gone, back = visit(quiet), visit(lively)
    gone.connect(), back.connect()
    node.end(signal.SIGKILL)
    time.sleep(GRACE)
    node.start()
    back.connect()
    wait_for_members(cluster, quiet)
    let_the_grace_pass(cluster, lively, back)


@pytest.mark.long
@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM], ids=["death", "hand-over"])
def test_guests_are_followed_when_a_node_goes(own_cluster, how):
    cluster = own_cluster(3, *SHORT)
    first, _, last = cluster.nodes
    clubs, staying = [found(first), found(first, last)], []
    # Invisible, so that no presence tells of them. Their actor, their session, or both are on the node that goes.
    for actor_node, session_node in (first, first), (last, first), (first, last), (last, last):
        guest = person_on(actor_node)
        Client(session_node.url, guest.token).connect(**INVISIBLE)
        for club in clubs:
            visit(club, guest)
        staying += [guest] * (session_node is first)
    for club in clubs:
        until(lambda club=club: len(members(club)) == 5)
    last.end(how)
    for club in clubs:
        wait_for_members(cluster, club, *staying)
    for club in clubs:
        let_the_grace_pass(cluster, club, *staying)
    for gateway in Gateway.opened:
        gateway.socket.close()
    for club in clubs:
        wait_for_members(cluster, club)
