"""Moving a thread or a post: who reads it afterwards, and what follows it."""
import signal
from unittest.mock import ANY

import pytest
from harness.client import Client
from harness.discord_py import World
from harness.moving import bring, flux
from harness.machine import upload
from harness.permissions import MANAGE_THREADS, VIEW
from harness.search import found
from harness.threads import ids, listen, start
from harness.undo import undo


def make(club, name, kind=0, only=None, **more):
    """A channel. With `only`, it is private to that member."""
    overwrites = [{"id": club.guild, "type": 0, "deny": str(VIEW)}, {"id": only.id, "type": 1, "allow": str(VIEW)}] if only else []
    return club.owner.post(f"/guilds/{club.guild}/channels", {"name": name, "type": kind, "permission_overwrites": overwrites, **more})["id"]


def move(person, thread, parent, **more):
    return person.patch(f"/channels/{thread}", {"parent_id": parent, **more})


def preview(club, thread, parent):
    return club.owner.post(f"/guilds/{club.guild}/permissions/preview", {"thread": {"id": thread, "parent_id": parent}})


def heard_of(club, session, id):
    """What a session has heard of an id, up to a new channel that marks the present."""
    session.expect("CHANNEL_CREATE", id=make(club, "mark"))
    return [event["t"] for event in session.passed if id in str(event["d"])]


@pytest.fixture
def guest(club, person):
    guest = person()
    club.owner.invite(guest, club.channel)
    return guest


@pytest.mark.quick
def test_a_thread_goes_to_other_readers_and_its_starter_stays(club, guest):
    owner, member = club.owner, club.member
    old, new = make(club, "old", only=member), make(club, "new", only=guest)
    thread = member.send(old, "Only for us")["id"]
    member.post(f"/channels/{old}/messages/{thread}/threads", {"name": "Saddle"})
    said = member.send(thread, "Leather lasts")["id"]
    assert found(member, f"/guilds/{club.guild}", "saddle") == ["Only for us"]
    assert preview(club, thread, new) == {
        "gained": 1, "lost": 1, "gained_ids": [guest.id], "lost_ids": [member.id], "warnings": [],
        "channels": [{"id": thread, "gained": 1, "lost": 1, "lost_by_me": False}]}
    losers = [member.connect(), member.connect(watch=[thread])]
    gainer, keeper = guest.connect(watch=[thread]), owner.connect()
    for session in *losers, gainer, keeper:
        heard_of(club, session, thread)
        session.passed.clear()

    assert move(owner, thread, new, name="Saddle care")["parent_id"] == new
    assert gainer.expect("THREAD_CREATE", id=thread).items() >= {"parent_id": new, "name": "Saddle care", "last_message_id": said}.items()
    gainer.expect("MESSAGE_CREATE", id=owner.send(thread, f"Later <@{member.id}>")["id"])
    assert keeper.expect("THREAD_UPDATE", id=thread)["parent_id"] == new
    assert "THREAD_DELETE" not in heard_of(club, keeper, thread)
    for session in losers:
        assert session.expect("THREAD_DELETE", id=thread) == {"id": thread, "guild_id": club.guild, "parent_id": old, "type": 11}
        assert heard_of(club, session, thread) == []

    assert guest.get(f"/channels/{thread}/messages/{said}")["author"]["id"] == member.id
    assert [guest.refusal("GET", f"/channels/{one}/messages/{thread}") for one in (old, new, thread)] == [(403, 50001), (404, 10008), (404, 10008)]
    assert member.refusal("GET", f"/channels/{thread}") == member.refusal("POST", f"/channels/{thread}/messages", {"content": "hi"}) == (403, 50001)
    assert (listen(member, club.guild)[1], listen(guest, club.guild)[1]) == ([], [thread])
    assert [found(one, f"/guilds/{club.guild}", "saddle") for one in (member, guest, owner)] == [[], ["Leather lasts"], ["Leather lasts"]]
    assert [found(one, f"/guilds/{club.guild}", "leather") for one in (member, guest)] == [[], ["Leather lasts"]]
    [entry] = owner.get(f"/guilds/{club.guild}/audit-logs?action_type=111")["audit_log_entries"]
    assert {"key": "parent_id", "old_value": old, "new_value": new} in entry["changes"]

    move(owner, thread, old)
    assert losers[1].expect("THREAD_CREATE", id=thread)["member"]["user_id"] == member.id
    assert losers[1].expect("MENTIONS_UPDATE", channel_id=thread)["mention_count"] == 1


@pytest.mark.parametrize("archived", [False, True], ids=["active", "archived"])
def test_mentions_bookmarks_files_and_links_follow_at_once(club, guest, archived):
    owner, member = club.owner, club.member
    old, new = make(club, "old", only=member), make(club, "new", only=guest)
    thread = start(owner, old)
    said = owner.send(thread, f"Leather <@{member.id}>")["id"]
    upload(owner, thread, b"pattern")
    member.put(f"/users/@me/saved-messages/{thread}/{said}", {})
    owner.patch(f"/channels/{thread}", {"archived": archived})
    forward = {"message_reference": {"type": 1, "channel_id": thread, "message_id": said}}

    def reads(who):
        return {"link": who.request("GET", f"/channels/{thread}/messages/{said}").is_success,
                "file": bool(found(who, f"/guilds/{club.guild}", has="file")),
                "mention": bool(found(who, f"/guilds/{club.guild}", mentions=member.id)),
                "forward": who.request("POST", f"/channels/{club.channel}/messages", forward).is_success,
                **({name: "Leather" in str(who.get(f"/users/@me/{name}")) for name in ("mentions", "saved-messages")} if who is member else {})}

    for parent, reader, other in (old, member, guest), (new, guest, member), (old, member, guest):
        move(owner, thread, parent)
        assert not any((seen := reads(other)).values()), seen
        assert all((seen := reads(reader)).values()), seen
    move(owner, thread, new)
    owner.delete(f"/channels/{old}")
    assert all(reads(guest).values())


def test_a_move_is_undone_with_its_tags(club):
    forum = make(club, "help", 15, flags=16, available_tags=[{"name": "Bug"}])
    tags = [club.owner.get(f"/channels/{forum}")["available_tags"][0]["id"]]
    post = club.member.post(f"/channels/{forum}/threads", {"name": "Stove", "message": {"content": "Hi"}, "applied_tags": tags})["id"]
    before = club.owner.patch(f"/channels/{post}", {"archived": True})
    move(club.owner, post, make(club, "news", 5), name="Moved", archived=False)
    entry = club.owner.get(f"/guilds/{club.guild}/audit-logs?action_type=111")["audit_log_entries"][0]
    undo(club.owner, club.guild, entry_id=entry["id"])
    after = club.owner.get(f"/channels/{post}")
    assert [after[key] for key in ("parent_id", "type", "name", "applied_tags")] == [forum, before["type"], "Stove", tags]
    assert after["thread_metadata"]["archived"]


def test_a_thread_becomes_a_post_and_a_post_a_thread(club):
    owner, member = club.owner, club.member
    forum = make(club, "help", 15, flags=16, available_tags=[{"name": "Bug"}])
    other = make(club, "more", 15, available_tags=[{"name": "Idea"}, {"name": "Bug"}])
    bug, same = (owner.get(f"/channels/{one}")["available_tags"][-1]["id"] for one in (forum, other))
    thread = member.send(club.channel, "Hello")["id"]
    member.post(f"/channels/{club.channel}/messages/{thread}/threads", {"name": "Broken stove"})
    reply = member.send(thread, "It smokes")["id"]
    owner.patch(f"/channels/{thread}", {"archived": True, "locked": True})

    def listed(query=""):
        """In the two forums."""
        return [ids(member.get(f"/channels/{one}/threads/search?{query}")) for one in (forum, other)]

    def archived(channel):
        return ids(member.get(f"/channels/{channel}/threads/archived/public"))

    assert preview(club, thread, forum)["channels"] == []
    assert owner.refusal("PATCH", f"/channels/{thread}", {"parent_id": forum}) == (400, 40067)
    post = move(owner, thread, forum, applied_tags=[bug])
    assert (post["applied_tags"], post["thread_metadata"]["archived"], post["thread_metadata"]["locked"]) == ([bug], True, True)
    assert listed() == listed("name=stove") == listed(f"tag={bug}") == [[thread], []]
    assert (archived(club.channel), member.get(f"/channels/{forum}")["last_message_id"]) == ([], thread)
    # The title was not taken from the starter.
    member.delete(f"/channels/{club.channel}/messages/{thread}")

    owner.put(f"/channels/{thread}/answer", {"message_id": reply})
    owner.patch(f"/channels/{thread}", {"flags": 2})
    post = move(owner, thread, other)
    assert (post["name"], post["applied_tags"], post["flags"], post["answer_id"]) == ("Broken stove", [same], 0, reply)
    assert listed() == listed("name=stove") == [[], [thread]]

    news = make(club, "news", 5)
    moved = move(owner, thread, news, archived=True)
    assert (moved["type"], moved["message_count"], "applied_tags" in moved) == (10, 1, False)
    assert (listed(), archived(news)) == ([[], []], [thread])


def test_a_private_thread_stays_private(club, guest):
    owner, member = club.owner, club.member
    thread, new = start(member, club.channel, 12), make(club, "new", only=guest)
    assert [preview(club, thread, new)[key] for key in ("gained", "lost")] == [0, 1]
    owner.put(f"/channels/{new}/permissions/{guest.id}", {"type": 1, "allow": str(VIEW | MANAGE_THREADS)})
    assert [preview(club, thread, new)[key] for key in ("gained_ids", "lost_ids")] == [[guest.id], [member.id]]
    loser, gainer = member.connect(), guest.connect()
    for session in loser, gainer:
        heard_of(club, session, thread)
        session.passed.clear()
    assert move(owner, thread, new)["type"] == 12
    gainer.expect("THREAD_CREATE", id=thread, parent_id=new)
    gainer.expect("MESSAGE_CREATE", id=owner.send(thread, "Later")["id"])
    assert heard_of(club, loser, thread) == ["THREAD_DELETE"]
    assert member.refusal("GET", f"/channels/{thread}/messages") == (403, 50001)


def test_webhooks_and_reports_follow_a_post(club, guest):
    owner, member = club.owner, club.member
    old, new = make(club, "old", 15), make(club, "new", 15, only=member)
    role = owner.post(f"/guilds/{club.guild}/roles", {"permissions": str(1 << 13)})["id"]
    owner.put(f"/guilds/{club.guild}/members/{guest.id}/roles/{role}")
    post = member.post(f"/channels/{old}/threads", {"name": "Offer", "message": {"content": "Buy"}})["id"]
    report = owner.post(f"/channels/{post}/messages/{post}/reports", {"category": "spam"})["id"]
    hooks = [owner.post(f"/channels/{one}/webhooks", {"name": "CI"}) for one in (old, new)]

    def state():
        statuses = [owner.request("POST", f"/webhooks/{one['id']}/{one['token']}?thread_id={post}", {"content": "Hi"}).status_code for one in hooks]
        return statuses, report in str(guest.get(f"/guilds/{club.guild}/reports"))

    assert state() == ([204, 404], True)
    move(owner, post, new)
    assert state() == ([404, 204], False)


def test_the_cache_of_discord_py_follows(cluster):
    world = World(cluster.nodes[0].url)
    try:
        old, new = (make(world, name, kind) for name, kind in (("old", 0), ("new", 15)))
        thread = start(world.owner, old)
        move(world.owner, thread, new)
        _, after = world.bot.hear("thread_update")
        assert (after.parent_id, world.bot.get_channel(int(old)).threads, world.bot.get_channel(int(new)).threads) == (int(new), [], [after])
        assert (len(world.bot.heard("thread_create")), world.bot.heard("raw_thread_delete")) == (1, [])
    finally:
        world.close()


@pytest.mark.long
def test_a_move_survives_a_kill_and_an_export(own_cluster, tmp_path):
    here, there = own_cluster(1), own_cluster(1)
    owner, heir = (Client(one.nodes[0].url).register() for one in (here, there))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    text, forum = (owner.post(f"/guilds/{guild}/channels", {"name": "room", "type": kind})["id"] for kind in (0, 15))
    thread, post = start(owner, text), owner.post(f"/channels/{forum}/threads", {"name": "Post", "message": {"content": "Hi"}})["id"]
    owner.send(thread, "Hello")
    # These are younger than what they will hold.
    text, forum = (owner.post(f"/guilds/{guild}/channels", {"name": "later", "type": kind})["id"] for kind in (0, 15))
    moved = [move(owner, thread, forum), move(owner, post, text)]
    here.nodes[0].end(signal.SIGKILL)
    here.nodes[0].start()
    for before in moved:
        assert owner.get(f"/channels/{before['id']}") == before | {"epoch": ANY}

    flux(here, "export", "guild", guild, "--out", tmp_path / "export")
    bring(there, tmp_path / "export", heir)
    for one, parent, content in (thread, forum, "Hello"), (post, text, "Hi"):
        assert heir.get(f"/channels/{one}")["parent_id"] == parent
        assert [message["content"] for message in heir.get(f"/channels/{one}/messages")] == [content]
