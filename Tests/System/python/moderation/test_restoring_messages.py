"""What somebody else than its author deletes of a message is hidden at once, and comes back whole."""
import json
import signal
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest
from harness.client import Client, until
from harness.database import tables_with
from harness.guilds import FORUM, deny, join, make, promote, role
from harness.holds import Hold
from harness.machine import sql
from harness.messages import address, log, word
from harness.moving import history
from harness.operating import admin
from harness.plugins import Operator, Plugin, wait_until_configured
from harness.search import found
from harness.settling import settle
from harness.undo import before_last_item, ended, preview, since_now, start, undo
from mocks.discord_api import PNG

ADMINISTRATOR, VIEW, ANSWER = 8, 1 << 10, 1 << 26
# The answer to a command, such as a new thread, is kept for a while in case the command comes again.
ANSWERS = {"public.performed_commands"}
POLL = {"question": {"text": "Tea?"}, "answers": [{"poll_media": {"text": "Yes"}}, {"poll_media": {"text": "No"}}], "duration": 1}


def upload(who, channel, text):
    return who.post(f"/channels/{channel}/messages", data={"payload_json": json.dumps({"content": text})}, files={"files[0]": ("a.png", PNG)})


def status(message):
    return httpx.get(message["attachments"][0]["url"], trust_env=False).status_code


def said(who, channel):
    return [one["content"] for one in history(who, channel) if one["type"] == 0]


def items(club):
    return club.owner.get(f"/guilds/{club.guild}/deleted?type=messages")


def remarks(shown):
    return {one["type"]: one.get("count") for item in shown for one in item["remarks"]}


def thread_of(club, id):
    found = club.owner.get(f"/channels/{id}")
    return {key: found.get(key) for key in ("name", "message_count", "total_message_sent", "answer_id", "last_pin_timestamp")}


def expire_all(club, *channels, by=None, path=None, **policy):
    """A pass may come before the newest message is a second old, so this asks for further ones."""
    by.put(path or f"/guilds/{club.guild}/retention", {"message_seconds": 1, "keep_pinned": False} | policy)

    def is_done():
        sql(club.cluster.database, f"UPDATE retentions SET due = now() WHERE guild_id = {club.guild} AND due > now() + interval '31 s'")
        return not any(said(club.owner, one) for one in channels)

    until(is_done)


@pytest.fixture
def club(club, cluster, person):
    """With a `moderator`, who is an administrator."""
    club.cluster, club.moderator = cluster, join(club, person(), role(club, ADMINISTRATOR))
    return club


@pytest.mark.quick
def test_a_message_returns_to_its_place_and_nobody_takes_it_for_new(cluster, club):
    owner, member, talk, place, secret = club.owner, club.member, club.channel, f"/guilds/{club.guild}", word()
    picture, poll = upload(member, talk, f"{secret} <@{owner.id}>"), member.send(talk, "", poll=POLL)
    own = club.moderator.send(talk, mine := word())
    thread = owner.post(f"{address(picture)}/threads", {"name": secret})["id"]
    owner.put(f"/channels/{talk}/pins/{picture['id']}")
    owner.put(f"{address(picture)}/reactions/👍/@me")
    owner.put(f"/channels/{talk}/polls/{poll['id']}/answers/@me", {"answer_ids": [2]})
    owner.send(talk, "a reply", message_reference={"message_id": picture["id"]})
    until(lambda: found(owner, place, secret))
    before, pinned, hits = [one for one in history(owner, talk) if one["id"] != own["id"]], thread_of(club, talk), found(owner, place, secret)
    bot, session, selection = owner.make_bot(club.guild).connect(), member.connect(), since_now(club.moderator)

    club.moderator.delete(address(picture))
    club.moderator.post(f"/channels/{talk}/messages/bulk-delete", {"messages": [poll["id"], own["id"]]})
    assert status(picture) == 404 and thread_of(club, thread)["name"] == "[deleted]"
    assert [(one["cause"], one["target_id"], one["count"]) for one in items(club)] == [("moderator", talk, 1)] * 2
    assert owner.get(f"{place}/deleted") == []
    until(lambda: tables_with(cluster.database, secret) - ANSWERS == {"public.deleted_messages"} and not tables_with(cluster.database, mine))

    item, = undo(owner, club.guild, **selection)
    assert (item["type"], item["action"], remarks([item])) == ("messages", "restore", {"messages_return": 2})
    assert [one for one in history(owner, talk) if one["type"] != 7] == [one for one in before if one["type"] != 7]
    assert (status(picture), thread_of(club, talk), thread_of(club, thread)["name"], items(club)) == (200, pinned, secret, [])
    until(lambda: found(owner, place, secret) == hits)
    session.expect("CHANNEL_HISTORY_UPDATE", channel_id=talk)
    bot.expect("MESSAGE_CREATE", id=owner.send(talk, "the end")["id"])
    assert not [event for event in bot.passed if event["t"] == "MESSAGE_CREATE"]
    assert [event["d"]["seq"] for event in log(owner, talk)] == list(range(1, owner.send(talk, "next")["seq"]))

    member.delete(address(picture))
    until(lambda: status(picture) == 404 and tables_with(cluster.database, secret) <= ANSWERS)
    until(lambda: not sql(cluster.database, f"SELECT 1 FROM files WHERE name = '{picture['attachments'][0]['id']}' AND removal = 0"))


@pytest.mark.parametrize("end", ["purge", "expiry", "administrator", "file", "clean", "channel", "retention"])
def test_what_is_kept_ends_for_good(cluster, club, end):
    owner, secret, node = club.owner, word(), cluster.nodes[0]
    message = upload(club.member, club.channel, secret)
    owner.put(f"{address(message)}/reactions/👍/@me")
    owner.delete(address(message))
    item, = items(club)
    path = f"/guilds/{club.guild}/deleted/{item['id']}"
    if end == "purge":
        owner.delete(path)
        assert owner.refusal("POST", f"{path}/restore") == (404, 910110)
        late, = preview(owner, club.guild, entry_id=item["id"])["items"]
        assert (late["outcome"], remarks([late])) == ("impossible", {"messages_deleted": None})
    elif end == "expiry":
        sql(cluster.database, f"UPDATE deleted_items SET purge_at = now() - interval '1 minute' WHERE id = {item['id']}")
    elif end == "administrator":
        assert Operator(node).delete(f"/admin{address(message)}")["deleted"]
    elif end == "file":
        admin(node, "file", "clean", "--user", club.member.id, "--yes")
    elif end == "clean":
        Operator(node).delete(f"/admin/messages?before={int(message['id']) + 1}&user={club.member.id}")
    elif end == "channel":
        owner.delete(f"/channels/{club.channel}")
        owner.delete(f"/guilds/{club.guild}/deleted/{club.channel}")
    else:
        sql(cluster.database, f"INSERT INTO retentions VALUES ({club.guild}, 0, 1, NULL, true, DEFAULT, now() + interval '2 seconds')")
    until(lambda: not tables_with(cluster.database, secret))
    until(lambda: not sql(cluster.database, f"""SELECT 1 FROM files WHERE name = '{message['attachments'][0]['id']}' AND removal = 0
        UNION SELECT 1 FROM reactions WHERE message_id = {message['id']}"""))
    assert items(club) == []


def test_a_ban_is_undone_with_its_posts_answers_reactions_and_votes(club):
    owner, member, talk, forum = club.owner, club.member, club.channel, make(club, "help", type=FORUM)

    def post(who, name):
        return who.post(f"/channels/{forum}/threads", {"name": name, "message": {"content": name}})["id"]

    alone, answered, other = post(member, "Alone"), post(member, "Which bootloader"), post(owner, "Which kernel")
    owner.send(answered, "The second.")
    owner.put(f"/channels/{other}/answer", {"message_id": member.send(other, "The newest.")["id"]})
    poll = owner.send(talk, "", poll=POLL)
    for who, emoji in (member, "👍"), (owner, "🎉"):
        who.put(f"{address(poll)}/reactions/{emoji}/@me")
    member.put(f"/channels/{talk}/polls/{poll['id']}/answers/@me", {"answer_ids": [1]})

    def state():
        return [(thread_of(club, one), history(owner, one)) for one in (alone, answered, other, talk)]

    before, selection = state(), since_now(club.moderator)
    club.moderator.put(f"/guilds/{club.guild}/bans/{member.id}", {"delete_message_seconds": 3600})
    assert owner.refusal("GET", f"/channels/{alone}")[0] == 404 and thread_of(club, answered)["name"] == "[deleted]"
    assert len(owner.get(address(poll))["reactions"]) == 1
    until(lambda: not thread_of(club, other)["answer_id"])
    assert [(one["cause"], one["target_id"]) for one in items(club)] == [("ban", member.id)]
    assert remarks(undo(owner, club.guild, **selection))["messages_return"] >= 3
    assert state() == before


def test_a_later_ban_by_somebody_else_keeps_the_messages_deleted(club):
    club.member.send(club.channel, "spam")
    selection, path = since_now(club.moderator), f"/guilds/{club.guild}/bans/{club.member.id}"
    club.moderator.put(path, {"delete_message_seconds": 3600})
    club.owner.put(path, {}, headers={"X-Audit-Log-Reason": "rightly"})
    assert [one["outcome"] for one in undo(club.owner, club.guild, **selection)] == ["changed_since"]
    assert said(club.owner, club.channel) == []


def test_a_new_policy_is_undone_with_its_files_and_threads_but_without_the_scam(club):
    owner, member, thief, talk, photos = club.owner, club.member, club.moderator, club.channel, make(club, "photos")
    post = member.post(f"/channels/{make(club, 'help', type=FORUM)}/threads", {"name": "Old", "message": {"content": "post"}})["id"]
    owner.patch(f"/channels/{post}", {"archived": True})
    captioned, honest = upload(member, photos, "caption"), thief.send(talk, "honest")
    for number in range(130):
        member.send(talk, f"number {number}")
    before, selection = [said(owner, one) for one in (talk, post)], since_now(thief)
    thief.send(talk, "a scam that expires")
    thief.put(f"/channels/{photos}/retention", {"file_seconds": 1})
    expire_all(club, talk, by=thief)
    until(lambda: owner.request("GET", f"/channels/{post}").status_code == 404 and status(captioned) == 404)
    thief.send(photos, "a scam that stands")

    policy = next(one for one in items(club) if one["target_id"] == club.guild)
    assert owner.refusal("POST", f"/guilds/{club.guild}/deleted/{policy['id']}/restore") == (400, 910118)
    written, *_ = ended(owner, club.guild, start(owner, club.guild, **selection)["id"])["items"]
    assert (written["type"], written["count"]) == ("written", 2)
    assert [said(owner, one) for one in (talk, post)] == before and owner.get(address(honest))
    assert owner.get(f"/channels/{photos}/messages") == [captioned] and status(captioned) == 200
    assert thread_of(club, post)["name"] == "Old"


def test_nothing_expires_while_an_undo_has_set_back_a_channels_policy_but_not_yet_the_guilds(cluster, club):
    owner, spared = club.owner, make(club, "spared")
    thread = owner.post(f"/channels/{spared}/threads", {"name": "Empty", "type": 11})["id"]
    owner.patch(f"/channels/{thread}", {"archived": True})
    for one in spared, club.channel:
        owner.send(one, "old")
    selection = since_now(club.moderator)
    club.moderator.put(f"/channels/{spared}/retention", {})
    expire_all(club, club.channel, by=club.moderator)
    with before_last_item(cluster, owner, club.guild, **selection) as id:
        # The channel follows the guild again, so the guild's pass has started over.
        until(lambda: sql(cluster.database, f"SELECT due > now() + interval '31 s' FROM retentions WHERE guild_id = {club.guild}") == "t")
    ended(owner, club.guild, id)
    assert (said(owner, club.channel), said(owner, spared), owner.request("GET", f"/channels/{thread}").status_code) == (["old"], ["old"], 200)


def test_an_established_policy_stays_final_under_a_new_one(cluster, club):
    owner, talk = club.owner, club.channel
    expire_all(club, talk, by=owner, path=f"/channels/{talk}/retention")
    sql(cluster.database, f"DELETE FROM deleted_items WHERE guild_id = {club.guild}")
    owner.send(talk, secret := word())
    owner.send(other := make(club, "other"), "spared before")
    selection = since_now(club.moderator)
    expire_all(club, talk, other, by=club.moderator)
    until(lambda: not tables_with(cluster.database, secret))
    undo(owner, club.guild, **selection)
    assert (said(owner, talk), said(owner, other)) == ([], ["spared before"])


def test_a_thread_that_is_moved_under_an_established_policy_returns(cluster, club):
    owner, brief = club.owner, make(club, "brief")
    owner.put(f"/channels/{brief}/retention", {"message_seconds": 1})
    sql(cluster.database, f"DELETE FROM deleted_items WHERE guild_id = {club.guild}")
    thread = owner.post(f"/channels/{club.channel}/threads", {"name": "side", "type": 11})["id"]
    owner.send(thread, "minutes")
    selection = since_now(club.moderator)
    club.moderator.patch(f"/channels/{thread}", {"parent_id": brief})
    expire_all(club, thread, by=owner, path=f"/channels/{brief}/retention", keep_pinned=True)
    undo(owner, club.guild, **selection)
    assert said(owner, thread) == ["minutes"]


def test_an_undo_removes_what_the_account_wrote_and_that_can_be_restored(club):
    owner, thief, talk, forum = club.owner, club.moderator, club.channel, make(club, "help", type=FORUM)
    hook = thief.post(f"/channels/{talk}/webhooks", {"name": "News"})
    thief.send(talk, "honest")
    edited, selection = thief.send(talk, "the rules"), since_now(thief)
    thief.send(talk, "scam")
    thief.patch(address(edited), {"content": "edited scam"})
    Client(owner.url).post(f"/webhooks/{hook['id']}/{hook['token']}?wait=true", {"content": "hooked scam"})
    post = thief.post(f"/channels/{forum}/threads", {"name": "Gifts", "message": {"content": "posted scam"}})["id"]
    before = said(owner, talk)

    assert preview(owner, club.guild, **selection, keep_messages=True)["total"] == 0
    item, = undo(owner, club.guild, **selection)
    assert (item["type"], item["count"], item["remarks"]) == ("written", 4, [{"type": "in_channels", "count": 2, "channel_ids": [talk, post]}])
    assert said(owner, talk) == ["honest"] and owner.refusal("GET", f"/channels/{post}")[0] == 404
    assert preview(owner, club.guild, **selection)["total"] == 0

    removal, = items(club)
    assert (removal["cause"], removal["target_id"], removal["count"]) == ("undo", thief.id, 4)
    owner.post(f"/guilds/{club.guild}/deleted/{removal['id']}/restore")
    until(lambda: said(owner, talk) == before and owner.request("GET", f"/channels/{post}/messages/{post}").is_success)


def test_deleting_what_was_written_in_private_does_not_let_an_undo_open_it(club):
    selection, thief = since_now(club.moderator), club.moderator
    thief.put(f"/channels/{club.channel}/permissions/{club.guild}", {"type": 0, "deny": str(VIEW)})
    thief.delete(address(club.owner.send(club.channel, "among us")))
    assert "written_in_private" in remarks(undo(club.owner, club.guild, **selection))
    assert said(club.owner, club.channel) == ["among us"] and club.member.refusal("GET", f"/channels/{club.channel}/messages")[0] == 403


def test_a_copy_follows_its_source(cluster, club):
    owner, member, board, talk = club.owner, club.member, make(club, "board"), make(club, "source")
    starboard = Plugin(owner, club.guild, "starboard").enable(channel=board, stars=1)
    wait_until_configured(cluster, starboard)
    message = member.send(talk, secret := word())
    member.put(f"{address(message)}/reactions/⭐/@me")
    copy, = until(lambda: starboard.messages(board))

    def shown():
        return [one["id"] for one in starboard.messages(board)]

    for method, path, body in [("DELETE", address(message), None), ("DELETE", f"/channels/{talk}", None), ("DELETE", address(copy), None),
                               ("PUT", f"/guilds/{club.guild}/bans/{member.id}", {"delete_message_seconds": 3600})]:
        selection = since_now(club.moderator)
        club.moderator.call(method, path, body)
        until(lambda: shown() == [])
        undo(owner, club.guild, **selection)
        until(lambda: shown() == [copy["id"]])
    owner.put(f"{address(message)}/reactions/⭐/@me")
    until(lambda: "**2**" in owner.get(address(copy))["content"])
    assert shown() == [copy["id"]]

    owner.delete(address(message))
    until(lambda: shown() == [])
    owner.delete(f"/guilds/{club.guild}/deleted/{items(club)[0]['id']}")
    until(lambda: not tables_with(cluster.database, secret))


def test_modmails_answers_return_with_the_staff_channel(club):
    owner, member, desk = club.owner, club.member, make(club, "mail")
    deny(club, desk, VIEW)
    modmail = Plugin(owner, club.guild, "modmail").enable(channel=desk, staff_role=owner.get(f"/guilds/{club.guild}/members/{club.moderator.id}")["roles"][0])
    line = member.post("/users/@me/channels", {"recipient_id": modmail.bot})["id"]
    until(lambda: member.request("POST", f"/channels/{line}/messages", {"content": "Help"}).is_success)
    talk = until(lambda: owner.get(f"/guilds/{club.guild}/threads/active")["threads"])[0]["id"]
    selection = since_now(club.moderator)
    answer = club.moderator.send(talk, text := word(), flags=ANSWER)

    def copies():
        return [one["id"] for one in history(member, line) if text in str(one)]

    before, session = until(copies), member.connect()
    for who, path in (club.moderator, f"/channels/{desk}"), (owner, address(answer)):
        who.delete(path)
        until(lambda: not copies())
        if who is owner:
            owner.post(f"/guilds/{club.guild}/deleted/{items(club)[0]['id']}/restore")
        else:
            undo(owner, club.guild, **selection)
        session.expect("CHANNEL_HISTORY_UPDATE", channel_id=line)
        assert copies() == before


@pytest.mark.long
def test_a_ban_that_is_undone_while_it_deletes_loses_nothing(own_cluster):
    cluster = own_cluster(1)
    owner, member = (Client(cluster.nodes[0].url).register() for _ in range(2))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    talk = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    owner.invite(member, talk)
    member.send(talk, "hello")
    with ThreadPoolExecutor() as pool:
        # The purge reads this table first, so it waits until the undo has taken its last step.
        lock = pool.submit(sql, cluster.database, """DO $$ BEGIN LOCK poll_votes;
            FOR try IN 1..300 LOOP EXIT WHEN EXISTS (SELECT FROM undos WHERE finished > 0); PERFORM pg_sleep(0.1); END LOOP;
            PERFORM pg_sleep(0.5); END $$""")
        until(lambda: sql(cluster.database, "SELECT 1 FROM pg_locks WHERE relation = 'poll_votes'::regclass AND mode = 'AccessExclusiveLock'"))
        ban = pool.submit(owner.put, f"/guilds/{guild}/bans/{member.id}", {"delete_message_seconds": 3600})
        entry, = until(lambda: owner.get(f"/guilds/{guild}/audit-logs?action_type=22")["audit_log_entries"])
        ended(owner, guild, start(owner, guild, entry_id=entry["id"])["id"])
        lock.result(), ban.result()
    assert said(owner, talk) == ["hello"]


def test_emptying_ones_own_thread_does_not_make_its_deletion_final(cluster, club):
    owner, thief, forum = club.owner, club.moderator, make(club, "help", type=FORUM)
    secret = word()
    post, other = (who.post(f"/channels/{forum}/threads", {"name": "Tips", "message": {"content": text}})["id"]
                   for who, text in ((thief, "tips"), (club.member, secret)))
    reply, selection = club.member.send(post, "a good one"), since_now(thief)
    thief.delete(address(reply))
    thief.delete(f"/channels/{post}")
    undo(owner, club.guild, **selection)
    assert said(owner, post) == ["tips", "a good one"]

    thief.delete(address(owner.send(other, "spam")))
    club.member.delete(f"/channels/{other}")
    until(lambda: not tables_with(cluster.database, secret))


def test_an_undo_goes_on_when_its_deleted_guild_is_restored(club):
    owner, selection = club.owner, since_now(club.moderator)
    for number in range(30):
        make(club, f"talk-{number}")
    for one in owner.get(f"/guilds/{club.guild}/channels"):
        club.moderator.patch(f"/channels/{one['id']}", {"name": "taken"})
    club.moderator.delete(address(club.member.send(club.channel, "hello")))
    id = start(owner, club.guild, **selection)["id"]
    until(lambda: owner.get(f"/guilds/{club.guild}/undos/{id}?limit=1")["items"])
    owner.delete(f"/guilds/{club.guild}")
    owner.post(f"/guilds/{club.guild}/restore")
    assert ended(owner, club.guild, id)["status"] == "finished" and said(owner, club.channel) == ["hello"]


def test_the_end_of_a_ban_does_not_purge_a_thread_that_was_restored_and_deleted_again(cluster, club):
    owner, path = club.owner, f"/guilds/{club.guild}/deleted"
    post = club.member.post(f"/channels/{make(club, 'help', type=FORUM)}/threads", {"name": "Alone", "message": {"content": "post"}})["id"]
    owner.put(f"/guilds/{club.guild}/bans/{club.member.id}", {"delete_message_seconds": 3600})
    owner.post(f"{path}/{post}/restore")
    club.moderator.send(post, "later")
    owner.delete(f"/channels/{post}")
    owner.delete(f"{path}/{items(club)[0]['id']}")
    until(lambda: not sql(cluster.database, f"SELECT 1 FROM deleted_messages WHERE guild_id = {club.guild}"))
    owner.post(f"{path}/{post}/restore")
    assert said(owner, post) == ["later"]


def test_only_the_owner_sees_and_restores_them(club):
    promote(club, ADMINISTRATOR)
    club.member.delete(address(club.owner.send(club.channel, "mine")))
    path = f"/guilds/{club.guild}/deleted"
    item = f"{path}/{items(club)[0]['id']}"
    for method, tried in ("GET", f"{path}?type=messages"), ("GET", item), ("POST", f"{item}/restore"), ("DELETE", item):
        assert club.member.refusal(method, tried) == (403, 50013)
    assert club.owner.refusal("GET", f"{path}?type=mesages") == (400, 50035)


@pytest.mark.long
def test_a_restoration_survives_the_death_of_its_node(own_cluster):
    cluster = own_cluster(1)
    owner, member = (Client(cluster.nodes[0].url).register() for _ in range(2))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    talk = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    owner.invite(member, talk)
    before = [member.send(talk, f"number {number}")["content"] for number in range(250)]
    owner.put(f"/guilds/{guild}/bans/{member.id}", {"delete_message_seconds": 3600})
    entry = owner.get(f"/guilds/{guild}/audit-logs?action_type=22")["audit_log_entries"][0]["id"]
    # All messages are back, and their event is not yet stored.
    hold = Hold(cluster, "INSERT ON channel_log", when=f"new.channel_id = {talk}")
    id = start(owner, guild, entry_id=entry)["id"]
    hold.until_reached()
    cluster.nodes[0].end(signal.SIGKILL)
    hold.release()
    cluster.nodes[0].start()
    assert ended(owner, guild, id, 120)["status"] == "finished"
    settle(cluster)
    assert said(owner, talk) == before and log(owner, talk, 250)[-1]["t"] == "CHANNEL_HISTORY_UPDATE"
    assert not sql(cluster.database, "SELECT 1 FROM deleted_messages")
