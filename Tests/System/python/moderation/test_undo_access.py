"""An undo opens nothing between two items. UndoTests.swift tries random changes, and test_undo_orders.py random deletions."""
import signal
from types import SimpleNamespace

import pytest
from harness.client import Client, until
from harness.guilds import FORUM, denial, join, make, role
from harness.holds import Hold
from harness.machine import sql
from harness.permissions import HISTORY, KICK, MANAGE_ROLES, VIEW
from harness.takeover import ADMINISTRATOR
from harness.threads import start as start_thread
from harness.undo import ended, revealed, since_now, start, undo
from harness.visitor import Visitor, public_pages


def overwrite(target, allow=0, deny=0):
    return {"id": target, "type": 0, "allow": str(allow), "deny": str(deny)}


def test_restored_roles_open_nothing(club, person):
    owner, path = club.owner, f"/guilds/{club.guild}"
    moderator = join(club, person(), role(club, ADMINISTRATOR))
    staff, reader, quarantine, fan = role(club, ADMINISTRATOR), role(club, VIEW), role(club), role(club)
    owner.patch(f"{path}/roles/{club.guild}", {"permissions": str(HISTORY)})
    owner.patch(f"{path}/members/{club.member.id}", {"roles": [reader, quarantine, fan]})
    secret = make(club, "secret", permission_overwrites=[denial(club, VIEW)])
    make(club, "lounge", permission_overwrites=[overwrite(quarantine, deny=VIEW)])
    seen, selection = {one["id"] for one in club.member.get(f"{path}/channels")}, since_now(moderator)

    # Each role returns with something that only a later item takes away: a holder, an allowance, or the lack of another's denial.
    moderator.put(f"{path}/members/{club.member.id}/roles/{staff}")
    moderator.put(f"/channels/{secret}/permissions/{fan}", overwrite(fan, allow=VIEW))
    for id in staff, fan, quarantine, reader:
        moderator.delete(f"{path}/roles/{id}")
    session = club.member.connect()
    undo(owner, club.guild, **selection)
    assert revealed(session, owner, club.guild) == seen


def test_a_restored_channel_waits_for_the_denial_of_somebody_who_was_kicked_and_is_back(club, person):
    moderator, quarantine, path = join(club, person(), role(club, ADMINISTRATOR)), role(club), f"/guilds/{club.guild}"
    club.owner.put(f"{path}/members/{club.member.id}/roles/{quarantine}")
    lounge, selection = make(club, "lounge", permission_overwrites=[overwrite(quarantine, deny=VIEW)]), since_now(moderator)
    moderator.delete(f"/channels/{lounge}")
    moderator.delete(f"{path}/members/{club.member.id}")
    moderator.put(f"{path}/bans/{person().id}", {})
    club.owner.invite(club.member, club.channel)
    session = club.member.connect()
    undo(club.owner, club.guild, **selection)
    assert revealed(session, club.owner, club.guild) == set()


def test_a_moved_thread_is_not_shown_in_the_channel_that_opens_again(club, person):
    moderator = join(club, person(), role(club, ADMINISTRATOR))
    secret, deleted = make(club, "secret", permission_overwrites=[denial(club, VIEW)]), make(club, "deleted")
    plans, public = {start_thread(club.owner, secret): parent for parent in (club.channel, deleted)}, start_thread(club.owner, deleted)
    gone, lobby, selection = start_thread(club.owner, secret), make(club, "lobby"), since_now(moderator)
    for thread, parent in (plans | {gone: lobby}).items():
        moderator.patch(f"/channels/{thread}", {"parent_id": parent})
    moderator.delete(f"/channels/{gone}")
    moderator.put(f"/channels/{club.channel}/permissions/{club.guild}", denial(club, VIEW))
    moderator.delete(f"/channels/{deleted}")
    session, own = club.member.connect(), club.owner.connect()
    undo(club.owner, club.guild, **selection)
    assert revealed(session, club.owner, club.guild) == {club.channel, deleted, public}
    assert own.expect("THREAD_CREATE", id=gone)["parent_id"] == club.owner.get(f"/channels/{gone}")["parent_id"] == secret


def test_a_thread_returns_from_a_new_channel_and_not_to_somebody_who_is_banned_again(club, person):
    owner, path, moderator = club.owner, f"/guilds/{club.guild}", join(club, person(), role(club, ADMINISTRATOR))
    threads = [start_thread(owner, club.channel) for _ in range(2)]
    owner.put(f"{path}/bans/{club.member.id}", {})
    selection = since_now(moderator)
    new = moderator.post(f"{path}/channels", {"name": "x"})["id"]
    for thread in threads:
        moderator.patch(f"/channels/{thread}", {"parent_id": new})
    moderator.delete(f"/channels/{threads[0]}")
    moderator.delete(f"{path}/bans/{club.member.id}")
    owner.invite(club.member, club.channel)
    session = club.member.connect()
    assert {item["outcome"] for item in undo(owner, club.guild, **selection)} == {"undone"}
    assert [owner.get(f"/channels/{id}")["parent_id"] for id in threads] == [club.channel] * 2
    assert owner.refusal("GET", f"/channels/{new}") == (404, 10003)
    session.expect("GUILD_DELETE", id=club.guild)
    assert "THREAD_CREATE" not in [event["t"] for event in session.passed]


def test_a_public_page_ends_only_if_the_whole_undo_closes_its_channel(cluster, club, person):
    owner, everyone = club.owner, f"/guilds/{club.guild}/roles/{club.guild}"
    moderator = join(club, person(), role(club, ADMINISTRATOR))
    owner.patch(everyone, {"permissions": str(HISTORY)})
    stays, closes = make(club, "help", type=FORUM, permission_overwrites=[overwrite(club.guild, allow=VIEW)]), make(club, "staff", type=FORUM)
    with public_pages(cluster.nodes[0]):
        publication, selection = owner.put(f"/channels/{stays}/publication", {})["publication"], since_now(moderator)
        moderator.patch(everyone, {"permissions": str(VIEW | HISTORY)})
        moderator.patch(f"/channels/{stays}", {"name": "x", "permission_overwrites": []})
        owner.put(f"/channels/{closes}/publication", {})
        undo(owner, club.guild, **selection)
        assert [owner.get(f"/channels/{id}").get("publication") for id in (stays, closes)] == [publication, None]


@pytest.mark.long
@pytest.mark.parametrize("has_new_owner", [False, True])
def test_nobody_gains_anything_while_an_undo_waits_for_a_dead_node(own_cluster, has_new_owner):
    cluster = own_cluster(1)
    node, = cluster.nodes
    owner, moderator, member = (Client(node.url).register() for _ in range(3))
    club = SimpleNamespace(owner=owner, guild=owner.post("/guilds", {"name": "Club"})["id"])
    club.channel, path = make(club, "talk"), f"/guilds/{club.guild}"
    join(club, moderator, role(club, ADMINISTRATOR))
    staff, higher, helper, middle, manager, lower = (role(club, bits) for bits in (ADMINISTRATOR, KICK, 0, KICK, MANAGE_ROLES, 0))
    join(club, member, helper, manager)
    forum = make(club, "help", type=FORUM)
    private = make(club, "private", type=FORUM, permission_overwrites=[denial(club, VIEW)])
    post = owner.post(f"/channels/{private}/threads", {"name": "Secret", "message": {"content": "For the staff"}})["id"]
    with public_pages(node):
        owner.put(f"/channels/{forum}/publication", {"include_past": True})
        selection, visitor = since_now(moderator), Visitor(node)
        moderator.put(f"{path}/members/{member.id}/roles/{staff}")
        moderator.delete(f"{path}/roles/{staff}")
        moderator.patch(f"/channels/{post}", {"parent_id": forum})
        moderator.delete(f"/channels/{forum}")

        def stop_before(position, begin):
            """The node dies in this item, and the undo does not come due by itself."""
            hold = Hold(cluster, "INSERT ON undo_results", when=f"new.position = {position}")
            begun = begin()
            hold.until_reached()
            node.end(signal.SIGKILL)
            hold.release(fails=True)
            sql(cluster.database, f"UPDATE undos SET due = now() + interval '1 hour'; DROP FUNCTION {hold.name} CASCADE")
            node.start()
            cluster.wait_until_whole()
            return begun

        def resume():
            sql(cluster.database, "UPDATE undos SET due = now()")

        id = stop_before(1, lambda: start(owner, club.guild, **selection))["id"]
        assert staff in owner.get(f"{path}/members/{member.id}")["roles"]
        assert member.refusal("GET", f"/channels/{private}") == (403, 50001)
        assert member.refusal("PATCH", path, {"name": "Mine"}) == (403, 50013)
        assert member.refusal("PUT", f"{path}/members/{member.id}/roles/{higher}") == (403, 50013)
        # Searches and unread counts ask Postgres who is a ticket's staff.
        withheld = ", ".join(f"is_role_withheld({club.guild}, {one}, {member.id})" for one in (staff, higher, helper))
        assert sql(cluster.database, f"SELECT {withheld}") == "t|t|f"
        assert owner.get(f"/channels/{private}/members/{member.id}/permissions")["restriction"] == "undo"
        # What they could do before works, also in a new channel.
        member.put(f"{path}/members/{member.id}/roles/{lower}")
        for channel in club.channel, make(club, "new"):
            member.send(channel, "still here")
        # A rank that they lose is lost at once.
        owner.delete(f"{path}/members/{member.id}/roles/{helper}")
        assert member.refusal("PUT", f"{path}/members/{member.id}/roles/{middle}") == (403, 50013)

        stop_before(3, resume)
        assert owner.get(f"/channels/{post}")["parent_id"] == forum
        assert member.refusal("GET", f"/channels/{post}/messages") == (403, 50001)
        assert [visitor.get(page).status_code for page in (f"/public/{forum}", f"/public/{forum}/{post}")] == [404, 404]

        session = member.connect()
        if has_new_owner:
            owner.patch(path, {"owner_id": moderator.id})
            owner = moderator
        resume()
        assert ended(owner, club.guild, id)["status"] == "finished"
        assert forum in revealed(session, owner, club.guild)
        until(lambda: visitor.get(f"/public/{forum}").status_code == 200)
        assert "Secret" not in visitor.read(f"/public/{forum}") and member.refusal("GET", f"/channels/{post}") == (403, 50001)
        assert sql(cluster.database, "SELECT count(ceiling) FROM undos") == "0"
