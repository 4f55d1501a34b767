"""An undo shows nobody what was written while the moderator's actions kept them out."""
import pytest
from harness.client import until
from harness.guilds import CATEGORY, FORUM, denial, join, make, role
from harness.machine import sql
from harness.messages import address
from harness.moderation import log
from harness.permissions import HISTORY, KICK, SEND, VIEW
from harness.takeover import ADMINISTRATOR
from harness.threads import start as start_thread
from harness.undo import (
    before_last_item,
    ended,
    preview,
    revealed,
    since_now,
    start,
    undo,
)
from harness.visitor import Visitor, public_pages

MANAGE_THREADS = 1 << 34


def allowance(target, bits=VIEW, kind=0):
    return {"id": target, "type": kind, "allow": str(bits), "deny": "0"}


@pytest.fixture
def club(club, person):
    """Its member reads `room` and `quiet` by the role `team`."""
    club.moderator = join(club, person(), role(club, ADMINISTRATOR))
    club.path, club.team = f"/guilds/{club.guild}", role(club)
    club.owner.put(f"{club.path}/members/{club.member.id}/roles/{club.team}")
    club.room, club.quiet = (make(club, name, permission_overwrites=[denial(club, VIEW), allowance(club.team)]) for name in ("room", "quiet"))
    return club


def reads(who, place):
    return who.request("GET", f"/channels/{place}/messages").is_success


def closed(items):
    return {id for item in items for remark in item["remarks"] if remark["type"] == "written_in_private" for id in remark["channel_ids"]}


# Each prepares the guild, and returns the place and the moderator's requests that close it to the member.

def by_overwrite(club):
    return club.channel, [("PUT", f"/channels/{club.channel}/permissions/{club.guild}", denial(club, VIEW))]


def by_history(club):
    return club.channel, [("PUT", f"/channels/{club.channel}/permissions/{club.guild}", denial(club, HISTORY))]


def by_own_overwrite(club):
    return club.channel, [("PUT", f"/channels/{club.channel}/permissions/{club.member.id}", {"type": 1, "deny": str(VIEW)})]


def by_lost_allowance(club):
    return club.room, [("DELETE", f"/channels/{club.room}/permissions/{club.team}")]


def by_category(club):
    category = make(club, "staff", type=CATEGORY, permission_overwrites=[denial(club, VIEW)])
    return club.channel, [("PATCH", f"{club.path}/channels", [{"id": club.channel, "parent_id": category, "lock_permissions": True}])]


def by_parent(club):
    return start_thread(club.owner, club.channel), by_overwrite(club)[1]


def by_move(club):
    thread, staff = start_thread(club.owner, club.channel), make(club, "staff", permission_overwrites=[denial(club, VIEW)])
    return thread, [("PATCH", f"/channels/{thread}", {"parent_id": staff})]


def by_everyone(club):
    return club.channel, [("PATCH", f"{club.path}/roles/{club.guild}", {"permissions": str(HISTORY | SEND)})]


def by_deleted_role(club):
    return club.room, [("DELETE", f"{club.path}/roles/{club.team}")]


def by_taken_role(club):
    return club.room, [("DELETE", f"{club.path}/members/{club.member.id}/roles/{club.team}")]


def by_given_role(club):
    quarantine = role(club)
    club.owner.put(f"/channels/{club.channel}/permissions/{quarantine}", {"type": 0, "deny": str(VIEW)})
    return club.channel, [("PUT", f"{club.path}/members/{club.member.id}/roles/{quarantine}")]


def by_lost_moderation(club):
    club.owner.patch(f"{club.path}/roles/{club.team}", {"permissions": str(MANAGE_THREADS)})
    return start_thread(club.owner, club.channel, 12), [("PATCH", f"{club.path}/roles/{club.team}", {"permissions": "0"})]


def by_lost_administrator(club):
    club.owner.patch(f"{club.path}/roles/{club.team}", {"permissions": str(ADMINISTRATOR)})
    return make(club, "staff", permission_overwrites=[denial(club, VIEW)]), [("PATCH", f"{club.path}/roles/{club.team}", {"permissions": "0"})]


WAYS = [by_overwrite, by_history, by_own_overwrite, by_lost_allowance, by_category, by_parent, by_move, by_everyone, by_deleted_role,
        by_taken_role, by_given_role, by_lost_moderation, by_lost_administrator]
QUICK = by_move, by_deleted_role, by_taken_role


def close(club, way):
    """Somebody writes after the moderator's first action, and before the place is closed."""
    place, requests = way(club)
    selection = since_now(club.moderator)
    club.moderator.put(f"/channels/{club.quiet}/permissions/{club.moderator.id}", allowance(club.moderator.id, SEND, 1))
    club.owner.send(place, "for all")
    assert reads(club.member, place)
    for request in requests:
        club.moderator.call(*request)
    assert not reads(club.member, place)
    return place, selection


@pytest.mark.parametrize("way", [way if way in QUICK else pytest.param(way, marks=pytest.mark.long) for way in WAYS])
def test_a_place_opens_only_if_nobody_has_written_there(club, way):
    place, selection = close(club, way)
    assert closed(undo(club.owner, club.guild, **selection)) == set() and reads(club.member, place)

    place, selection = close(club, way)
    club.owner.send(place, "in private")
    session = club.member.connect()
    assert closed(undo(club.owner, club.guild, **selection)) & {place, club.owner.get(f"/channels/{place}")["parent_id"]}
    assert not reads(club.member, place) and reads(club.member, club.quiet) == (way is not by_taken_role)
    assert way is by_history or place not in revealed(session, club.owner, club.guild)


@pytest.mark.long
@pytest.mark.parametrize("way", [way for way in WAYS if way is not by_lost_administrator])
@pytest.mark.parametrize("then", ["deleted", "closed again"])
def test_a_later_action_hides_no_earlier_write(club, way, then):
    place, selection = close(club, way)
    club.owner.send(place, "in private")
    channel = club.owner.get(f"/channels/{place}")
    if then == "deleted":
        club.moderator.delete(f"/channels/{place}")
    elif "thread_metadata" in channel:
        club.moderator.patch(f"/channels/{place}", {"parent_id": make(club, "other", permission_overwrites=[denial(club, VIEW)])})
    else:
        club.moderator.patch(f"/channels/{place}", {"permission_overwrites": [denial(club, VIEW | HISTORY)]})
    undo(club.owner, club.guild, **selection)
    assert not reads(club.member, place)


@pytest.mark.parametrize("way", [way if way in QUICK else pytest.param(way, marks=pytest.mark.long) for way in WAYS if way is not by_move])
def test_what_is_written_while_the_gains_wait_counts(cluster, club, way):
    for writes in False, True:
        pinned = club.owner.send(club.quiet, "the last item")["id"]
        place, selection = close(club, way)
        club.moderator.put(f"/channels/{club.quiet}/pins/{pinned}")
        with before_last_item(cluster, club.owner, club.guild, **selection) as id:
            assert not reads(club.member, place)
            if writes:
                club.owner.send(place, "in private")
        items = ended(club.owner, club.guild, id)["items"]
        assert (bool(closed(items)), reads(club.member, place), reads(club.member, club.quiet)) == (writes, not writes, True)
    stored = sql(cluster.database, f"SELECT count(*) FROM overwrites WHERE guild_id = {club.guild}")
    assert int(stored) == sum(len(one["permission_overwrites"]) for one in club.owner.get(f"{club.path}/channels"))


def test_the_rest_is_undone_and_the_staff_keep_the_channel(club, person):
    staff = role(club)
    helper, selection = join(club, person(), staff), since_now(club.moderator)
    club.moderator.patch(f"/channels/{club.channel}", {"topic": "closed", "permission_overwrites": [denial(club, VIEW | KICK), allowance(staff)]})
    helper.send(club.channel, "in private")
    (item,) = undo(club.owner, club.guild, **selection)
    assert (item["outcome"], {one["reason"] for one in item["skipped"]}) == ("undone", {"changed_since"})
    channel = helper.get(f"/channels/{club.channel}")
    assert channel["topic"] is None and sorted(channel["permission_overwrites"], key=lambda one: one["id"]) == [
        {"allow": "0"} | denial(club, VIEW), allowance(staff)]


@pytest.mark.parametrize("write", ["message", *(pytest.param(one, marks=pytest.mark.long) for one in ("edit", "thread", "deleted message", "pin"))])
def test_what_is_written_after_the_preview_counts(club, write):
    owner, old = club.owner, club.owner.send(club.channel, "for all")
    club.moderator.put(f"/channels/{club.channel}/permissions/{club.guild}", denial(club, VIEW))
    selection = {"entry_id": log(club)[0]["id"]}
    assert preview(owner, club.guild, **selection)["counts"]["undone"] == 1
    {"message": lambda: owner.send(club.channel, "in private"), "edit": lambda: owner.patch(address(old), {"content": "in private"}),
     "thread": lambda: start_thread(owner, club.channel), "deleted message": lambda: owner.delete(address(owner.send(club.channel, "oops"))),
     "pin": lambda: owner.put(f"/channels/{club.channel}/pins/{old['id']}")}[write]()
    (item,) = ended(owner, club.guild, start(owner, club.guild, **selection)["id"])["items"]
    opens = write in ("deleted message", "pin")
    assert (item["outcome"], reads(club.member, club.channel)) == ("undone" if opens else "changed_since", opens)


@pytest.mark.long
def test_a_new_role_goes_and_its_denial_stays(club):
    moderator, selection = club.moderator, since_now(club.moderator)
    muted = moderator.post(f"{club.path}/roles", {"permissions": str(KICK)})["id"]
    moderator.put(f"/channels/{club.channel}/permissions/{muted}", {"type": 0, "deny": str(VIEW)})
    moderator.put(f"{club.path}/members/{club.member.id}/roles/{muted}")
    club.owner.send(club.channel, "in private")
    assert closed(undo(club.owner, club.guild, **selection)) == {club.channel}
    assert not reads(club.member, club.channel) and muted not in str(club.owner.get(f"{club.path}/roles"))


@pytest.mark.parametrize("is_back", [False, pytest.param(True, marks=pytest.mark.long)])
def test_somebody_returns_without_what_was_written_about_them(club, is_back):
    owner, member, fan = club.owner, club.member, role(club)
    owner.put(f"{club.path}/members/{member.id}/roles/{fan}")
    own = make(club, "own", permission_overwrites=[denial(club, VIEW), allowance(member.id, kind=1)])
    written, quiet = (start_thread(owner, club.channel, 12) for _ in range(2))
    for thread in written, quiet:
        owner.put(f"/channels/{thread}/thread-members/{member.id}")
    selection = since_now(club.moderator)
    club.moderator.delete(f"{club.path}/members/{member.id}")
    for place in club.channel, club.room, own, written:
        owner.send(place, "about them")
    if is_back:
        owner.invite(member, club.channel)
    assert closed(undo(owner, club.guild, **selection)) == {club.room, own, written}
    if not is_back:
        owner.invite(member, club.channel)
    assert owner.get(f"{club.path}/members/{member.id}")["roles"] == [fan]
    assert [reads(member, place) for place in (club.channel, quiet, club.room, own, written)] == [True, True, False, False, False]


def test_somebody_returns_with_the_role_that_most_members_had(club, person):
    stripped, *others = (join(club, person(), club.team).id for _ in range(19))
    selection = since_now(club.moderator)
    club.moderator.delete(f"{club.path}/members/{stripped}/roles/{club.team}")
    club.moderator.post(f"{club.path}/bulk-ban", {"user_ids": [club.member.id, *others]})
    club.owner.send(club.room, "the talk goes on")
    assert not closed(undo(club.owner, club.guild, **selection))
    club.owner.invite(club.member, club.channel)
    assert reads(club.member, club.room)


@pytest.mark.long
@pytest.mark.parametrize("then", ["deleted", "moved"])
def test_a_later_action_hides_no_write_from_somebodys_return(club, then):
    owner, moderator, member = club.owner, club.moderator, club.member
    thread, inner = start_thread(owner, club.room), make(club, "inner", permission_overwrites=[denial(club, VIEW)])
    fan, selection = role(club), since_now(moderator)
    moderator.put(f"{club.path}/members/{member.id}/roles/{fan}")
    moderator.delete(f"{club.path}/members/{member.id}")
    owner.send(thread, "about them")
    if then == "deleted":
        moderator.delete(f"/channels/{club.room}")
    else:
        moderator.patch(f"/channels/{thread}", {"parent_id": inner})
    undo(owner, club.guild, **selection)
    owner.invite(member, club.channel)
    assert owner.get(f"/channels/{thread}")["parent_id"] == club.room and not reads(member, thread)


def test_a_post_does_not_return_to_a_public_page_or_leave_its_age_restriction(cluster, club):
    owner, forum, inner, adult = club.owner, make(club, "help", type=FORUM), make(club, "inner", type=FORUM), make(club, "adult", nsfw=True)
    with public_pages(cluster.nodes[0]):
        owner.put(f"/channels/{forum}/publication", {})
        post = owner.post(f"/channels/{forum}/threads", {"name": "Question", "message": {"content": "Hello"}})["id"]
        thread, selection = start_thread(owner, club.channel), since_now(club.moderator)
        for id, fields in (post, {"parent_id": inner}), (thread, {"parent_id": adult}), (club.room, {"nsfw": True}):
            club.moderator.patch(f"/channels/{id}", fields)
            owner.send(id, "not for all")
        items = undo(owner, club.guild, **selection)
        assert (closed(items), {item["outcome"] for item in items}) == ({post, thread, club.room}, {"changed_since"})
        until(lambda: Visitor(cluster.nodes[0]).get(f"/public/{forum}").status_code == 200)
        assert Visitor(cluster.nodes[0]).get(f"/public/{forum}/{post}").status_code == 404


@pytest.mark.long
@pytest.mark.parametrize("write", ["message", "edit"])
def test_an_archived_post_counts(cluster, club, write):
    owner, forum = club.owner, make(club, "help", type=FORUM)
    post = owner.post(f"/channels/{forum}/threads", {"name": "Question", "message": {"content": "Hello"}})["id"]
    owner.patch(f"/channels/{post}", {"archived": True})
    selection = since_now(club.moderator)
    club.moderator.put(f"/channels/{forum}/permissions/{club.guild}", denial(club, VIEW))
    if write == "edit":
        owner.patch(f"/channels/{post}/messages/{post}", {"content": "in private"})
        sql(cluster.database, f"UPDATE threads SET changed_at = now() - interval '1 day' WHERE id = {post}")
    else:
        owner.send(post, "in private")
        owner.patch(f"/channels/{post}", {"archived": True})
    sql(cluster.database, f"UPDATE channels SET is_unloaded = true WHERE id = {post}")
    assert closed(undo(owner, club.guild, **selection)) == {forum}


def test_a_thread_returns_to_those_who_regain_its_channel(club):
    thread, selection = start_thread(club.owner, club.channel), since_now(club.moderator)
    permissions = int(next(one for one in club.owner.get(f"{club.path}/roles") if one["id"] == club.guild)["permissions"])
    club.moderator.patch(f"{club.path}/roles/{club.guild}", {"permissions": str(permissions & ~VIEW)})
    club.moderator.delete(f"/channels/{thread}")
    session = club.member.connect()
    undo(club.owner, club.guild, **selection)
    assert revealed(session, club.owner, club.guild) >= {club.channel, thread}
