"""Moving a message into a forum: what arrives, who may do it, and what reaches it afterwards."""
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

import httpx
import pytest
from harness.client import until
from harness.machine import sql, upload
from harness.permissions import MANAGE_THREADS, VIEW
from harness.undo import since_now, undo

MANAGE_MESSAGES, MOVED = 1 << 13, 1 << 25


@pytest.fixture
def desk(club, person):
    """The club with a `forum`, and a `moderator` who has the `role`."""
    club.forum = club.owner.post(f"/guilds/{club.guild}/channels", {"name": "help", "type": 15})["id"]
    club.moderator = person()
    club.owner.invite(club.moderator, club.channel)
    club.role = club.owner.post(f"/guilds/{club.guild}/roles", {"permissions": str(MANAGE_MESSAGES | MANAGE_THREADS)})["id"]
    club.owner.put(f"/guilds/{club.guild}/members/{club.moderator.id}/roles/{club.role}")
    return club


def request(desk, message, /, **more):
    return "POST", f"/channels/{desk.channel}/messages/{message['id']}/move", {"parent_id": desk.forum, "name": "Smoke", **more}


def move(desk, message, /, **more):
    return desk.moderator.post(*request(desk, message, **more)[1:])["id"]


def first(desk, post):
    return desk.owner.get(f"/channels/{post}/messages/{post}")


def posts(desk):
    return [one["id"] for one in desk.owner.get(f"/channels/{desk.forum}/threads/search")["threads"]]


def download(desk, message):
    return httpx.get(desk.member.url + httpx.URL(message["attachments"][0]["url"]).raw_path.decode(), trust_env=False)


def deny(desk, channel, who, bits):
    desk.owner.put(f"/channels/{channel}/permissions/{who.id}", {"type": 1, "deny": str(bits)})


@pytest.mark.quick
def test_a_question_becomes_its_authors_post_and_leaves_a_link(desk):
    owner, member = desk.owner, desk.member
    question = upload(member, desk.channel, b"the log")
    question = member.patch(f"/channels/{desk.channel}/messages/{question['id']}", {"content": f"Why, <@{owner.id}>?"})
    session = member.connect()
    post = move(desk, question, content="I am a thief", message={"content": "I am a thief"})

    moved = first(desk, post)
    kept = ("author", "content", "timestamp", "edited_timestamp")
    assert [moved[key] for key in kept] == [question[key] for key in kept]
    assert (moved["flags"], moved["mentions"]) == (MOVED, [])
    assert download(desk, moved).content == b"the log"
    until(lambda: download(desk, question).status_code == 404)
    thread = member.get(f"/channels/{post}")
    assert thread["state"] == "needs_reply"
    assert (thread["owner_id"], thread["member"]["user_id"], thread["message_count"], posts(desk)) == (member.id, member.id, 0, [post])

    [notice] = member.get(f"/channels/{desk.channel}/messages")
    assert (notice["type"], notice["content"], notice["message_reference"]["channel_id"]) == (200, "", post)
    assert [one["id"] for one in member.get("/users/@me/mentions")] == [notice["id"]]
    session.expect("MESSAGE_DELETE", id=question["id"])
    session.expect("THREAD_CREATE", id=post)
    session.expect("MESSAGE_CREATE", id=notice["id"])
    [entry] = owner.get(f"/guilds/{desk.guild}/audit-logs?action_type=111")["audit_log_entries"]
    assert (entry["user_id"], entry["target_id"], entry["options"]["message_id"]) == (desk.moderator.id, post, question["id"])
    # Nobody can restore a second copy.
    assert question["id"] not in str(owner.get(f"/guilds/{desk.guild}/deleted"))
    assert member.patch(f"/channels/{post}/messages/{post}", {"content": "Why?"})["flags"] == MOVED


def test_of_several_requests_one_makes_a_post(desk):
    question = upload(desk.member, desk.channel, b"the log")
    with ThreadPoolExecutor(4) as pool:
        statuses = list(pool.map(lambda _: desk.moderator.request(*request(desk, question)).status_code, range(4)))
    # A late one finds the message gone, or already its file.
    assert statuses.count(201) == 1 and set(statuses) <= {201, 400, 404}
    [post] = posts(desk)
    assert download(desk, first(desk, post)).content == b"the log"


def test_the_question_stays_if_its_post_cannot_be_stored(desk, cluster):
    question, name = desk.member.send(desk.channel, "Why?"), f"refuse_{desk.forum}"
    session = desk.member.connect()
    sql(cluster.database, f"ALTER TABLE posts ADD CONSTRAINT {name} CHECK (forum_id <> {desk.forum}) NOT VALID")
    try:
        assert not desk.moderator.request(*request(desk, question)).is_success
    finally:
        sql(cluster.database, f"ALTER TABLE posts DROP CONSTRAINT {name}")
    session.expect("MESSAGE_DELETE", id=question["id"])
    session.expect("MESSAGE_UPDATE", id=question["id"], content="Why?")
    assert ([one["id"] for one in desk.member.get(f"/channels/{desk.channel}/messages")], posts(desk)) == ([question["id"]], [])
    assert first(desk, move(desk, question))["content"] == "Why?"


def test_both_ends_the_author_and_automod_have_a_say(desk):
    owner, member, moderator = desk.owner, desk.member, desk.moderator
    question = member.send(desk.channel, "Which plywood?")

    def refusal(message=question, **more):
        return moderator.refusal(*request(desk, message, **more))

    for channel, who, bits, expected in ((desk.channel, moderator, MANAGE_MESSAGES, 50013), (desk.forum, moderator, MANAGE_THREADS, 50013),
                                         (desk.forum, moderator, VIEW, 50001), (desk.forum, member, VIEW, 910184)):
        deny(desk, channel, who, bits)
        assert refusal() == (403, expected)
        deny(desk, channel, who, 0)
    for who, expected in (member, 910184), (moderator, 50013):
        path = f"/guilds/{desk.guild}/members/{who.id}"
        owner.patch(path, {"communication_disabled_until": (datetime.now(UTC) + timedelta(hours=1)).isoformat()})
        assert refusal() == (403, expected)
        owner.patch(path, {"communication_disabled_until": None})
    assert refusal(parent_id=desk.channel) == refusal(name="") == (400, 50035)
    assert refusal(member.send(desk.channel, "", poll={"question": {"text": "?"}, "answers": [{"poll_media": {"text": "Yes"}}]})) == (400, 910183)
    starter = member.send(desk.channel, "Hello")
    member.post(f"/channels/{desk.channel}/messages/{starter['id']}/threads", {"name": "Hello"})
    assert refusal(starter) == (400, 160004)

    owner.post(f"/guilds/{desk.guild}/auto-moderation/rules", {
        "name": "Wood", "event_type": 1, "trigger_type": 1, "trigger_metadata": {"keyword_filter": ["plywood"]},
        "actions": [{"type": 1}], "enabled": True, "exempt_channels": [desk.channel]})
    assert refusal() == (403, 910184)
    assert refusal(owner.send(desk.channel, "Hello"), name="plywood")[1] == 200001
    assert posts(desk) == []


def test_new_readers_are_counted_and_an_age_restriction_needs_more(desk):
    change = {"message": {"channel_id": desk.channel, "parent_id": desk.forum}}
    question = desk.owner.send(desk.channel, "Only for us")
    deny(desk, desk.channel, desk.member, VIEW)
    desk.owner.patch(f"/channels/{desk.channel}", {"nsfw": True})
    shown = desk.owner.post(f"/guilds/{desk.guild}/permissions/preview", change)
    assert (shown["gained_ids"], shown["warnings"]) == ([desk.member.id], ["age_restriction_lifted"])
    assert desk.moderator.refusal(*request(desk, question)) == (403, 910181)


def test_an_undo_takes_the_post_to_the_channel_without_its_title(desk, person):
    outsider = person()
    desk.owner.invite(outsider, desk.channel)
    deny(desk, desk.channel, outsider, VIEW)
    question, selection = desk.member.send(desk.channel, "Only for us"), since_now(desk.moderator)
    post = move(desk, question, name="Free money")
    reply = outsider.send(post, "Interesting")
    assert [(item["type"], item["outcome"]) for item in undo(desk.owner, desk.guild, **selection)] == [("thread", "undone")]
    thread = desk.member.get(f"/channels/{post}")
    assert (thread["parent_id"], thread["name"], posts(desk)) == (desk.channel, "Moved message", [])
    assert [one["content"] for one in desk.member.get(f"/channels/{post}/messages")] == [reply["content"], "Only for us"]
    assert outsider.refusal("GET", f"/channels/{post}/messages") == (403, 50001)


def test_a_ban_reaches_the_post_and_restoring_returns_no_original(desk):
    owner, question = desk.owner, upload(desk.member, desk.channel, b"the log")

    def restore(channel, message):
        [item] = owner.get(f"/guilds/{desk.guild}/deleted?type=messages")
        owner.post(f"/guilds/{desk.guild}/deleted/{item['id']}/restore")
        until(lambda: owner.get(f"/guilds/{desk.guild}/deleted?type=messages") == [])
        # The item leaves the list before its messages are back.
        until(lambda: owner.request("GET", f"/channels/{channel}/messages/{message}").is_success)

    desk.moderator.delete(f"/channels/{desk.channel}/messages/{question['id']}")
    assert desk.moderator.refusal(*request(desk, question)) == (404, 10008)
    restore(desk.channel, question["id"])
    post = move(desk, question)
    owner.put(f"/guilds/{desk.guild}/bans/{desk.member.id}", {"delete_message_seconds": 3600})
    until(lambda: posts(desk) == [])
    assert owner.refusal("GET", f"/channels/{post}/messages/{post}")[0] == 404
    restore(post, post)
    until(lambda: posts(desk) == [post])
    assert download(desk, first(desk, post)).content == b"the log"
    assert [one["type"] for one in owner.get(f"/channels/{desk.channel}/messages")] == [200]


def test_a_message_stays_while_its_files_can_be_restored(desk, cluster):
    question = upload(desk.member, desk.channel, b"the log")
    desk.member.patch(f"/channels/{desk.channel}/messages/{question['id']}", {"content": "Why?"})
    desk.owner.put(f"/channels/{desk.channel}/retention", {"file_seconds": 1})

    def has_expired():
        sql(cluster.database, f"UPDATE retentions SET due = now() WHERE guild_id = {desk.guild} AND due > now() + interval '31 s'")
        return not desk.owner.get(f"/channels/{desk.channel}/messages/{question['id']}")["attachments"]

    until(has_expired)
    assert desk.moderator.refusal(*request(desk, question)) == (400, 910183)


def test_a_deleted_account_keeps_its_post_without_its_name_and_gets_no_new_one(desk):
    member = desk.member
    post, later = move(desk, member.send(desk.channel, "Why?")), member.send(desk.channel, "How?")
    member.post("/users/@me/delete", {"password": member.password})
    until(lambda: desk.owner.request("GET", f"/guilds/{desk.guild}/members/{member.id}").status_code == 404)
    assert desk.moderator.refusal(*request(desk, later)) == (403, 910184)
    until(lambda: member.name not in str([first(desk, post), desk.owner.get(f"/channels/{desk.channel}/messages")]))
    assert (first(desk, post)["content"], posts(desk)) == ("Why?", [post])
