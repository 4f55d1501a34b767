"""Scheduled messages and reminders. Tests move times in Postgres instead of waiting for them."""
import json
import random
import signal
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import httpx
import pytest
from harness.client import TIMEOUT, Client, until
from harness.conversations import requests, write
from harness.holds import Hold
from harness.machine import log_in, run, sql
from harness.operating import admin
from harness.scheduling import REMINDERS, SAVED, SCHEDULED, history, let_time_come, path, schedule, settled, texts
from harness.times import later

SCHEDULED_FLAG, SEND_MESSAGES, VIEW_CHANNEL = 1 << 29, 1 << 11, 1 << 10
GONE, BUSY = (404, 640100), (409, 640101)


def with_file(who, channel, content):
    body = {"channel_id": channel, "scheduled_timestamp": later()}
    return who.request("POST", SCHEDULED, data={"payload_json": json.dumps(body)}, files={"files[0]": ("map.txt", content)})


def remind(who, message, at=None):
    who.put(f"{SAVED}/{message['channel_id']}/{message['id']}", {"due_at": at or later()})


def without_origin(files):
    """Each node of the tests has its own address, and a message's files get that of the channel's owner."""
    return [one | {key: httpx.URL(one[key]).path for key in ("url", "proxy_url")} for one in files]


@pytest.mark.quick
def test_messages_are_sent_as_last_edited(cluster, club):
    owner, member, channel = club.owner, club.member, club.channel
    question = owner.send(channel, f"<@{member.id}> where?")
    thread = owner.post(f"/channels/{channel}/threads", {"name": "Route", "type": 11})["id"]
    direct = member.post("/users/@me/channels", {"recipient_id": owner.id})["id"]
    other_device = member.connect()
    reply = schedule(member, channel, "at the hut", message_reference={"message_id": question["id"]}, nonce="n")
    assert schedule(member, channel, "again", nonce="n") == reply
    other_device.expect("SCHEDULED_MESSAGE_UPDATE", scheduled_message_id=reply["scheduled_message_id"])
    edited, cancelled, hurried = (schedule(member, channel, text) for text in ("tpyo", "never", "now"))
    file = with_file(member, channel, b"north").json()["attachments"][0]
    schedule(member, thread, "in the thread")
    schedule(member, direct, "in the DM")
    member.patch(path(edited), {"content": "typo", "scheduled_timestamp": later(minutes=5)})
    assert member.get(SCHEDULED)[0]["scheduled_message"] == {"channel_id": channel, "content": "typo"}
    assert owner.get(SCHEDULED) == []
    for method, tail in ("PATCH", ""), ("DELETE", ""), ("POST", "/send"):
        assert owner.refusal(method, path(edited) + tail, {}) == GONE
    member.delete(path(cancelled))
    member.post(path(hurried) + "/send")
    assert member.refusal("POST", path(hurried) + "/send") == member.refusal("DELETE", path(cancelled)) == GONE

    let_time_come(cluster, member)
    settled(cluster, member)
    sent = history(owner, channel)[1:]
    assert [one["content"] for one in sent] == ["now", "at the hut", "typo", ""]
    assert (sent[1]["referenced_message"]["id"], sent[1]["flags"], without_origin(sent[3]["attachments"])) == \
        (question["id"], SCHEDULED_FLAG, without_origin([file]))
    assert (texts(owner, thread), texts(owner, direct), member.get(SCHEDULED)) == (["in the thread"], ["in the DM"], [])
    assert sql(cluster.database, f"SELECT name FROM files WHERE name = '{file['id']}'") == ""
    assert httpx.get(file["url"], trust_env=False).content == b"north"
    # Its author was not there, and has read nothing.
    states = member.connect().ready["read_state"]["entries"]
    assert [one["mention_count"] for one in states if one["id"] == channel] == [1]


def test_a_refused_message_is_kept_and_its_author_told(cluster, club, person):
    owner, member, guild = club.owner, club.member, f"/guilds/{club.guild}"
    closed, hidden, slow = (owner.post(f"{guild}/channels", {"name": "room"})["id"] for _ in range(3))
    timed_out, locked = person(), person()
    for one in timed_out, locked:
        owner.invite(one, club.channel)
        schedule(one, club.channel, "too late")
    direct = member.post("/users/@me/channels", {"recipient_id": owner.id})["id"]
    codes = {closed: 50013, hidden: 50001, slow: 20016, direct: 50007, club.channel: 200000}
    scheduled = {channel: schedule(member, channel, "casino" if channel == club.channel else "my words") for channel in codes}
    for channel, denied in (closed, SEND_MESSAGES), (hidden, VIEW_CHANNEL):
        owner.put(f"/channels/{channel}/permissions/{club.guild}", {"type": 0, "deny": str(denied)})
    owner.patch(f"/channels/{slow}", {"rate_limit_per_user": 3600})
    member.send(slow, "first")
    owner.put(f"/users/@me/relationships/{member.id}", {"type": 2})
    owner.post(f"{guild}/auto-moderation/rules", {"name": "No", "event_type": 1, "trigger_type": 1, "enabled": True,
                                                  "actions": [{"type": 1}], "trigger_metadata": {"keyword_filter": ["casino"]}})
    owner.patch(f"{guild}/members/{timed_out.id}", {"communication_disabled_until": later()})
    admin(cluster.nodes[0], "user", "lock", locked.name, "--reason", "spam")

    let_time_come(cluster, member, timed_out, locked)
    settled(cluster, member, timed_out, locked)
    assert {one["scheduled_message"]["channel_id"]: one["error"]["code"] for one in member.get(SCHEDULED)} == codes
    assert [(one["state"], one["error"]["code"]) for one in timed_out.get(SCHEDULED)] == [(1, 50013)]
    assert texts(owner, club.channel) == texts(owner, closed) == []
    told = {one["channel_id"]: (one["type"], one["title"], one["text"]) for one in member.get(REMINDERS)}
    assert (told.keys(), told[closed]) == (codes.keys(), ("scheduled_message", "Missing Permissions", "my words"))

    assert member.refusal("POST", path(scheduled[closed]) + "/send") == (403, 50013)
    assert member.patch(path(scheduled[club.channel]), {"content": "cards"})["state"] == 1
    member.post(path(scheduled[club.channel]) + "/send")
    assert texts(owner, club.channel) == ["cards"]
    assert member.patch(path(scheduled[slow]), {"scheduled_timestamp": later()})["error"] is None
    member.delete(path(scheduled[hidden]))
    assert {one["channel_id"] for one in member.get(REMINDERS)} == {closed, direct}


def test_bad_input_and_limits(club):
    member, channel = club.member, club.channel
    good = {"channel_id": channel, "content": "Hello", "scheduled_timestamp": later()}
    message = member.send(channel, "note")
    for key, value in [("channel_id", None), ("content", "x" * 16_001), ("scheduled_timestamp", None),
                       ("scheduled_timestamp", later(seconds=-1)), ("scheduled_timestamp", later(days=367))]:
        assert list(member.request("POST", SCHEDULED, {**good, key: value}).json()["errors"]) == [key]
    for value in "soon", later(seconds=-1), later(days=367):
        assert list(member.request("PUT", f"{SAVED}/{channel}/{message['id']}", {"due_at": value}).json()["errors"]) == ["due_at"]
    assert member.refusal("POST", SCHEDULED, {**good, "content": " "}) == (400, 50006)
    assert member.refusal("POST", SCHEDULED, {**good, "allowed_mentions": {"x": ["y" * 2000] * 70}}) == (413, 40005)
    assert member.get(SCHEDULED) == member.get(f"{SAVED}/ids") == []
    with ThreadPoolExecutor(4) as pool:
        codes = list(pool.map(lambda _: member.request("POST", SCHEDULED, good).json().get("code"), range(103)))
    assert (codes.count(None), codes.count(640003)) == (100, 3)


def test_reminders_reach_sessions_devices_and_the_inbox(cluster, club, device):
    owner, member = club.owner, club.member
    hidden = owner.post(f"/guilds/{club.guild}/channels", {"name": "staff"})["id"]
    kept, deleted, ended, removed = (owner.send(club.channel, f"{word} ||secret||") for word in ("kept", "deleted", "ended", "removed"))
    for message in kept, deleted, ended, removed, owner.send(hidden, "hidden"):
        remind(member, message)
    member.put(f"{SAVED}/{club.channel}/{ended['id']}", {"due_at": None})
    member.put(f"{SAVED}/{club.channel}/{kept['id']}")
    member.delete(f"{SAVED}/{club.channel}/{removed['id']}")
    owner.delete(f"/channels/{club.channel}/messages/{deleted['id']}")
    owner.put(f"/channels/{hidden}/permissions/{club.guild}", {"type": 0, "deny": str(VIEW_CHANNEL)})
    assert [one["id"] for one in member.get(REMINDERS, params={"upcoming": True})] == [kept["id"]]
    assert member.get(REMINDERS) == []
    member.put("/users/@me/push", device.subscription)
    session = member.connect()

    let_time_come(cluster, member)
    settled(cluster, member)
    (shown,) = member.get(REMINDERS)
    event = {"id": kept["id"], "type": "message", "channel_id": club.channel, "due_at": shown["due_at"]}
    assert shown == {**event, "guild_id": club.guild, "title": owner.name, "text": "kept ▮▮▮"}
    assert device.receive() == {"type": "reminder", "reminder": shown}
    remind(member, kept)
    session.expect("REMINDER_DELETE", id=kept["id"])
    assert [one["d"] for one in session.passed if one["t"] == "REMINDER_CREATE"] == [event]
    assert member.get(REMINDERS) == [] and device.arrived.empty()


@pytest.mark.long
def test_a_push_that_fails_is_sent_again(cluster, club, device):
    member = club.member
    member.put("/users/@me/push", device.subscription)
    device.statuses.append(503)
    remind(member, member.send(club.channel, "note"), later(seconds=2))
    first = device.receive()
    until(lambda: sql(cluster.database, f"SELECT 1 FROM reminder_pushes WHERE user_id = {member.id} AND due >= created_at + '1 minute'") == "1")
    sql(cluster.database, f"UPDATE reminder_pushes SET due = now() WHERE user_id = {member.id}")
    assert device.receive() == first
    until(lambda: sql(cluster.database, f"SELECT count(*) FROM reminder_pushes WHERE user_id = {member.id}") == "0")
    member.delete(f"{REMINDERS}/{first['reminder']['id']}")
    assert member.get(REMINDERS) == []


@pytest.mark.long
def test_a_push_service_that_hangs_holds_up_nobody_else(own_cluster, device):
    cluster = own_cluster(1)
    # More people wait than the job has workers.
    ben, *waiting = (Client(cluster.nodes[0].url).register() for _ in range(21))
    channel = ben.post(f"/guilds/{ben.post('/guilds', {'name': 'Own'})['id']}/channels", {"name": "talk"})["id"]
    note = ben.send(channel, "note")
    remind(ben, note)
    ben.put("/users/@me/push", device.subscription)
    with socket.create_server(("127.0.0.1", 0)) as silent, ExitStack() as requests:
        silent.settimeout(TIMEOUT)
        for one in waiting:
            ben.invite(one, channel)
            remind(one, note)
            one.put("/users/@me/push", {**device.subscription, "endpoint": f"http://127.0.0.1:{silent.getsockname()[1]}/{one.id}"})
        let_time_come(cluster, *waiting)
        for _ in waiting:
            requests.enter_context(silent.accept()[0])
        let_time_come(cluster, ben)
        assert device.receive()["reminder"]["id"] == note["id"]
        # None of their first tries has timed out yet.
        assert sql(cluster.database, f"SELECT count(*) FROM reminder_pushes WHERE user_id <> {ben.id} AND due < created_at + '1 minute'") == "20"


@pytest.mark.long
@pytest.mark.parametrize("command", ["password", "logout"])
def test_recovering_an_account_stops_its_messages(cluster, club, command):
    member = club.member
    scheduled = schedule(member, club.channel, "not my words")
    schedule(club.owner, club.channel, "my words")
    password = admin(cluster.nodes[0], "user", command, member.name, "--yes").get("password") or member.password
    again = log_in(member.url, member.name, password)
    let_time_come(cluster, member, club.owner)
    settled(cluster, member, club.owner)
    assert texts(club.owner, club.channel) == ["my words"]
    assert [one["error"]["code"] for one in again.get(SCHEDULED)] == [640102]
    assert [one["id"] for one in again.get(REMINDERS)] == [scheduled["scheduled_message_id"]]


@pytest.mark.long
def test_retries_have_a_limit(own_cluster):
    cluster = own_cluster(1)
    ada = Client(cluster.nodes[0].url).register()
    channel = ada.post(f"/guilds/{ada.post('/guilds', {'name': 'Own'})['id']}/channels", {"name": "talk"})["id"]
    scheduled = schedule(ada, channel, "late")
    # Each try reads this table.
    sql(cluster.database, "ALTER TABLE account_locks RENAME TO missing; UPDATE scheduled_messages SET retries = 719")
    let_time_come(cluster, ada)
    until(lambda: sql(cluster.database, "SELECT retries FROM scheduled_messages") == "720")
    let_time_come(cluster, ada)
    until(lambda: sql(cluster.database, "SELECT count(failure) FROM scheduled_messages") == "1")
    sql(cluster.database, "ALTER TABLE missing RENAME TO account_locks")
    settled(cluster, ada)
    assert [one["error"]["code"] for one in ada.get(SCHEDULED)] == [130000] and len(ada.get(REMINDERS)) == 1
    ada.patch(path(scheduled), {"scheduled_timestamp": later()})
    assert sql(cluster.database, "SELECT retries FROM scheduled_messages") == "0"


@pytest.mark.long
def test_a_scheduled_reply_accepts_a_request(person):
    ada, stranger = person(), person()
    events, channel = ada.connect(), write(stranger, ada)["id"]
    events.expect("CHANNEL_CREATE", id=channel)
    reply = schedule(ada, channel, "Well?")
    assert requests(ada) == [channel]
    ada.post(path(reply) + "/send")
    events.expect("CHANNEL_UPDATE", id=channel, is_message_request=False)


@pytest.mark.long
def test_administrators_find_and_remove_files(cluster, club):
    member, node = club.member, cluster.nodes[0]
    body = {"channel_id": club.channel, "content": "maps", "scheduled_timestamp": later()}
    files = {"files[0]": ("large.txt", b"a" * 400), "files[1]": ("small.txt", b"b" * 100)}
    scheduled = member.request("POST", SCHEDULED, data={"payload_json": json.dumps(body)}, files=files).json()
    large, small = scheduled["attachments"]
    assert [one["id"] for one in admin(node, "file", "find", "--user", member.name)["files"]] == [large["id"], small["id"]]
    assert admin(node, "user", "show", member.name)["file_bytes"] == 500
    assert admin(node, "file", "clean", "--id", large["id"], "--yes") == {"removed": 1}
    until(lambda: httpx.get(large["url"], trust_env=False).status_code == 404)
    member.post(path(scheduled) + "/send")
    assert [(one["content"], without_origin(one["attachments"])) for one in history(member, club.channel)] == [("maps", without_origin([small]))]
    assert httpx.get(small["url"], trust_env=False).content == b"b" * 100


@pytest.mark.long
def test_a_short_slow_mode_is_waited_for(cluster, club):
    club.owner.patch(f"/channels/{club.channel}", {"rate_limit_per_user": 2})
    for word in "one", "two", "three":
        schedule(club.member, club.channel, word)
    let_time_come(cluster, club.member)
    settled(cluster, club.member)
    assert texts(club.owner, club.channel) == ["one", "two", "three"]


@pytest.mark.long
def test_files_count_are_backed_up_and_go_with_their_message_or_account(cluster, club, tmp_path):
    member, node = club.member, cluster.nodes[0]
    admin(node, "file", "quota", "10KiB", "--user", member.name)
    cancelled, left = (with_file(member, club.channel, content * 4000).json() for content in (b"a", b"b"))
    assert with_file(member, club.channel, b"c" * 4000).json()["code"] == 910002
    ids = [one["attachments"][0]["id"] for one in (cancelled, left)]
    assert sql(cluster.database, f"SELECT count(*) FROM files WHERE name IN ('{ids[0]}', '{ids[1]}') AND due IS NULL") == "2"
    run(cluster.program, "backup", tmp_path / "backup", *node.options)
    assert all(any((tmp_path / "backup").rglob(id)) for id in ids)
    remind(member, member.send(club.channel, "note"))
    archive = member.get(member.post("/users/@me/archive", {"password": member.password})["url"].removeprefix("/api/v10"))
    assert [one["scheduled_message_id"] for one in archive["scheduled_messages"]] == [one["scheduled_message_id"] for one in (cancelled, left)]

    def status(scheduled):
        return httpx.get(scheduled["attachments"][0]["url"], trust_env=False).status_code

    member.delete(path(cancelled))
    until(lambda: status(cancelled) == 404)
    assert status(left) == 200
    member.post("/users/@me/delete", {"password": member.password})
    until(lambda: status(left) == 404)
    for table in "scheduled_messages", "pending_reminders":
        assert sql(cluster.database, f"SELECT count(*) FROM {table} WHERE user_id = {member.id}") == "0"


@pytest.mark.long
def test_a_race_with_sending_has_one_winner(cluster, club):
    member, reader = club.member, club.owner.connect()
    scheduled = [schedule(member, club.channel, f"old {number}") for number in range(90)]

    def race(number):
        at = path(scheduled[number])
        rival = [("DELETE", at), ("PATCH", at, {"content": f"new {number}"}), ("POST", at + "/send")][number % 3]
        with ThreadPoolExecutor() as pool:
            sending = pool.submit(Client(random.choice(cluster.nodes).url, member.token).request, "POST", at + "/send")
            time.sleep(random.random() * 0.01)
            answers = member.request(*rival), sending.result()
        assert all(one.is_success or (one.status_code, one.json()["code"]) in (GONE, BUSY) for one in answers)
        wins = answers[0].is_success
        return [f"old {number}"] if not wins or number % 3 == 2 else [f"new {number}"] * (number % 3)

    expected = [text for number in range(45) for text in race(number)]
    # The rest race with the job too.
    let_time_come(cluster, member)
    expected += [text for number in reversed(range(45, 90)) for text in race(number)]
    settled(cluster, member)
    assert sorted(texts(member, club.channel)) == sorted(expected)
    club.owner.send(club.channel, "end")
    reader.expect("MESSAGE_CREATE", content="end")
    assert sorted(one["d"].get("content") for one in reader.passed if one["t"].startswith("MESSAGE_") and one["t"] != "MESSAGE_ACK") == sorted(expected)


def count_firings(cluster):
    """Makes Postgres note each firing of a reminder."""
    sql(cluster.database, """
        CREATE TABLE firings (user_id bigint, subject_id bigint);
        CREATE FUNCTION note_firing() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN INSERT INTO firings VALUES (NEW.user_id, NEW.subject_id); RETURN NULL; END $$;
        CREATE TRIGGER noted AFTER INSERT OR UPDATE ON reminders FOR EACH ROW EXECUTE FUNCTION note_firing()""")
    return lambda: sorted(sql(cluster.database, "SELECT user_id || ' ' || subject_id FROM firings").splitlines())


def kill_during_commit(cluster, people, nodes):
    hold = Hold(cluster, "INSERT ON reminders", "DELETE ON scheduled_messages")
    let_time_come(cluster, *people)
    hold.until_reached()
    for node in nodes:
        node.end(signal.SIGKILL)
    hold.release()


@pytest.mark.long
def test_each_fires_once_while_nodes_are_killed(own_cluster):
    cluster = own_cluster(3)
    firings = count_firings(cluster)
    people = [Client(cluster.nodes[number % 3].url).register() for number in range(9)]
    channels = [one.post(f"/guilds/{one.post('/guilds', {'name': 'Own'})['id']}/channels", {"name": "talk"})["id"] for one in people]
    reminded = []
    for turn, victims in enumerate([[0], [1], [2], [0, 1, 2]]):
        for one, channel in zip(people, channels):
            for number in range(8):
                schedule(one, channel, f"{turn} {number}")
                remind(one, note := one.send(channel, "note"))
                reminded.append(f"{one.id} {note['id']}")
        kill_during_commit(cluster, people, [cluster.nodes[victim] for victim in victims])
        # The next node takes rows that others still work on, as if their 30 seconds were over.
        sql(cluster.database, "UPDATE scheduled_messages SET due = now(); UPDATE pending_reminders SET due = now()")
        for victim in victims:
            cluster.nodes[victim].launch()
        for victim in victims:
            cluster.nodes[victim].wait_until_ready()
        cluster.wait_until_whole()
        sql(cluster.database, "UPDATE scheduled_messages SET due = now(); UPDATE pending_reminders SET due = now()")
        settled(cluster, *people)
    assert firings() == sorted(reminded)
    for one, channel in zip(people, channels):
        assert sorted(text for text in texts(one, channel) if text != "note") == [f"{turn} {number}" for turn in range(4) for number in range(8)]
        assert (one.get(SCHEDULED), len(one.get(REMINDERS))) == ([], 32)


@pytest.mark.long
def test_a_node_that_dies_during_the_commit_needs_no_key_or_nonce(own_cluster):
    """It waits out the 30 seconds after which a taken row is given out again."""
    cluster = own_cluster(1)
    firings, node = count_firings(cluster), cluster.nodes[0]
    ada = Client(node.url).register()
    channel = ada.post(f"/guilds/{ada.post('/guilds', {'name': 'Own'})['id']}/channels", {"name": "talk"})["id"]
    notes = [ada.send(channel, "note") for _ in range(2)]
    for word, note in zip(("in flight", "taken"), notes):
        schedule(ada, channel, word)
        remind(ada, note)
    kill_during_commit(cluster, [ada], [node])
    # As after an outage that has outlasted them.
    sql(cluster.database, "DELETE FROM performed_commands; UPDATE messages SET nonce = NULL, idempotency_key = NULL")
    node.start()
    time.sleep(25)
    settled(cluster, ada)
    assert texts(ada, channel) == ["note", "note", "in flight", "taken"]
    assert firings() == sorted(f"{ada.id} {note['id']}" for note in notes)


def test_a_reminder_s_push_has_no_age_restricted_text(cluster, club, device):
    club.owner.patch(f"/channels/{club.channel}", {"nsfw": True})
    remind(club.member, club.owner.send(club.channel, "adult"))
    club.member.put("/users/@me/push", device.subscription)
    let_time_come(cluster, club.member)
    assert device.receive()["reminder"]["text"] == "🔞"
