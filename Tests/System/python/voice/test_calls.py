"""A call's message, and rings that are pushed."""
import json
import signal
from datetime import datetime, timedelta, timezone

import pytest
from harness.client import TIMEOUT, Client, until
from harness.conversations import begin, direct
from harness.database import sql
from harness.discord_py import World
from harness.push import PATH
from harness.voice import Talker, hosted_on


def ring(caller, channel):
    caller.post(f"/channels/{channel}/call/ring", {})


def calls(reader, channel):
    return [one for one in reader.get(f"/channels/{channel}/messages") if one["type"] == 3]


def end_of(listener, message):
    while not (update := listener.expect("MESSAGE_UPDATE", id=message["id"]))["call"]["ended_timestamp"]:
        pass
    return update


def pushed(device):
    push = device.receive()
    return push["call"], push["channel_id"]


@pytest.mark.quick
def test_a_call_leaves_a_message(cluster, person):
    ada, ben, cy = person(), person(), person()
    group, path = begin(ada, ben, cy)
    adas, bens, cys = Talker(ada), Talker(ben), Talker(cy)
    adas.join(group)
    message = cys.expect("MESSAGE_CREATE", type=3)
    assert (message["author"]["id"], message["call"]) == (ada.id, {"participants": [ada.id], "ended_timestamp": None})
    bens.join(group)
    cys.expect("MESSAGE_UPDATE", id=message["id"], call={"participants": [ada.id, ben.id], "ended_timestamp": None})
    assert ada.refusal("PATCH", f"{path}/messages/{message['id']}", {"content": "no"})[1] == 50021

    adas.wish(None)
    ada.delete(f"{path}/recipients/{ben.id}")
    ended = end_of(cys, message)
    assert ended["call"]["participants"] == [ada.id, ben.id] and ended["edited_timestamp"] is None
    assert datetime.fromisoformat(ended["call"]["ended_timestamp"]) >= datetime.fromisoformat(message["timestamp"])
    assert [one["call"] for one in calls(cy, group)] == [ended["call"]]
    until(lambda: sql(cluster, f"SELECT count(*) FROM voice_states WHERE user_id = {group}") == "0")


def test_a_calls_message_names_who_declined(person):
    ada, ben, cy = person(), person(), person()
    group, path = begin(ada, ben, cy)
    adas = Talker(ada)
    adas.join(group)
    message = adas.expect("MESSAGE_CREATE", type=3)
    ring(ada, group)
    ada.post(f"{path}/call/stop-ringing", {"recipients": [cy.id]})
    for one in ben, cy:
        one.post(f"{path}/call/stop-ringing", {})
    adas.wish(None)
    assert end_of(adas, message)["call"]["declined"] == [ben.id]
    assert calls(cy, group)[0]["call"]["declined"] == [ben.id]


def test_a_ring_is_pushed_and_replaced(person, device):
    ada, ben = person(), person()
    channel, adas = ada.direct(ben), Talker(ada)
    ben.put(PATH, device.subscription)
    adas.join(channel)
    ring(ada, channel)
    push, first = device.receive(), device.headers
    message, = calls(ben, channel)
    assert push == {"type": "message", "call": "ringing", "text": "📞", "message_id": message["id"], "channel_id": channel, "guild_id": None,
                    "channel_name": None, "author_id": ada.id, "author_name": ada.name, "author_avatar": None}
    assert 0 < int(first["TTL"]) <= 30 and first["Urgency"] == "high"
    ring(ada, channel)
    adas.wish(None)
    assert pushed(device) == ("missed", channel)
    assert (device.headers["Topic"], device.headers["TTL"]) == (first["Topic"], "86400")

    # Being active elsewhere holds no ring back.
    bens = Talker(ben)
    assert [one["mention_count"] for one in bens.ready["read_state"]["entries"] if one["id"] == channel] == [1]
    adas.join(channel)
    for respond in (lambda: ben.post(f"/channels/{channel}/call/stop-ringing", {}), lambda: bens.join(channel)):
        ring(ada, channel)
        assert pushed(device) == ("ringing", channel)
        respond()
        assert pushed(device) == ("stopped", channel)


def test_only_chosen_people_ring_in_quiet_hours(person, device):
    ada, ben, cy = person(), person(), person()
    unwanted, wanted = ada.direct(ben), cy.direct(ben)
    start, end = ((datetime.now(timezone.utc) + timedelta(hours=hours)).strftime("%H:%M") for hours in (-1, 1))
    ben.patch("/users/@me/settings", {"quiet_hours": {"start": start, "end": end, "time_zone": "UTC", "allowed_user_ids": [cy.id]}})
    ben.put(PATH, device.subscription)
    for caller, channel in (ada, unwanted), (cy, wanted):
        Talker(caller).join(channel)
        ring(caller, channel)
    assert pushed(device) == ("ringing", wanted)


def test_only_wanted_rings_are_pushed(person, device):
    ada, ben, blocked, stranger = (person() for _ in range(4))
    group, path = begin(ada, ben, blocked)
    muted, muted_group, wanted = ada.direct(ben), begin(ada, ben, person())[0], begin(ada, ben, person())[0]
    ben.put(f"/users/@me/relationships/{blocked.id}", {"type": 2})
    ben.patch("/users/@me/guilds/@me/settings", {"channel_overrides": [{"channel_id": one, "muted": True} for one in (muted, muted_group)]})
    ben.put(PATH, device.subscription)
    for caller, channel in (ada, muted), (ada, muted_group), (blocked, group), (stranger, direct(stranger, ben)):
        talker = Talker(caller)
        talker.join(channel)
        ring(caller, channel)
        talker.wish(None)
        end_of(talker, talker.expect("MESSAGE_CREATE", channel_id=channel, type=3))

    # An unwanted push would arrive before this one.
    Talker(ada).join(wanted)
    ring(ada, wanted)
    assert pushed(device) == ("ringing", wanted)
    ada.delete(f"/channels/{wanted}/recipients/{ben.id}")
    assert pushed(device) == ("stopped", wanted)

    adas = Talker(ada)
    adas.join(group)
    ring(ada, group)
    assert pushed(device) == ("ringing", group)
    ben.patch("/users/@me/settings", {"status": "dnd"})
    ada.post(f"{path}/call/stop-ringing", {"recipients": [ben.id]})
    assert pushed(device) == ("stopped", group)


def test_a_blocked_person_rings_nobody_in_a_group_and_holds_back_no_friends_ring(person, device):
    ada, ben, blocked = (person() for _ in range(3))
    group, _ = begin(ada, ben, blocked)
    ben.put(f"/users/@me/relationships/{blocked.id}", {"type": 2})
    ben.put(PATH, device.subscription)
    talker, of_ben = Talker(blocked), Talker(ben)
    talker.join(group)
    ring(blocked, group)
    talker.expect("CALL_UPDATE", ringing=sorted([ada.id, ben.id]))
    of_ben.expect("CALL_UPDATE", ringing=[ada.id])
    Talker(ada).join(group)
    ring(ada, group)
    assert pushed(device) == ("ringing", group)


def test_a_block_ends_the_call_and_the_ring(person, device):
    ada, ben = person(), person()
    channel, adas = ada.direct(ben), Talker(ada)
    ben.put(PATH, device.subscription)
    adas.join(channel)
    ring(ada, channel)
    assert pushed(device) == ("ringing", channel)
    ben.put(f"/users/@me/relationships/{ada.id}", {"type": 2})
    assert pushed(device) == ("stopped", channel)
    end_of(adas, adas.expect("MESSAGE_CREATE", type=3))
    ben.delete(f"/users/@me/relationships/{ada.id}")
    adas.join(channel)


def test_a_block_whose_notice_got_lost_ends_the_call_too(cluster, person):
    ada, ben = person(), person()
    channel, adas = ada.direct(ben), Talker(ada)
    adas.join(channel)
    message = adas.expect("MESSAGE_CREATE", type=3)
    sql(cluster, f"""INSERT INTO relationships (user_id, other_id, kind, own_blocks, peer_blocks, since, own_version, own_want,
                         own_dismissed, peer_version, peer_want, peer_dismissed)
                     VALUES ({ben.id}, {ada.id}, 2, true, false, now(), 1, 0, 0, 0, 0, 0)""")
    end_of(adas, message)
    assert adas.refused(channel) == 50007


def test_calls_and_rings_are_limited(person):
    ada, ben = person(), person()
    channel, adas = ada.direct(ben), Talker(ada)
    for _ in range(7):
        adas.join(channel)
        adas.wish(None)
        adas.expect("CALL_DELETE")
    until(lambda: [bool(one["call"]["ended_timestamp"]) for one in calls(ada, channel)] == [True] * 5)
    adas.join(channel)
    for _ in range(5):
        ring(ada, channel)
        ben.post(f"/channels/{channel}/call/stop-ringing", {})
    assert ada.refusal("POST", f"/channels/{channel}/call/ring", {})[0] == 429
    assert len(calls(ada, channel)) == 5


def test_discord_py_reads_a_call(cluster):
    world = World(cluster.nodes[0].url)
    try:
        channel = world.owner.post("/users/@me/channels", {"recipient_id": str(world.bot.user.id)})["id"]
        caller = Talker(world.owner)
        caller.join(channel)
        message, = world.bot.hear("message", lambda one: one.call)
        assert (message.type.name, message.call.is_ended(), message.call.participants[0].id) == ("call", False, int(caller.id))
        caller.wish(None)
        edit, = world.bot.hear("raw_message_edit")
        assert edit.message.call.is_ended() and edit.message.call.duration.total_seconds() >= 0
    finally:
        world.close()


@pytest.mark.long
def test_a_ring_is_missed_after_its_time_and_not_pushed_during_quiet(person, device, monkeypatch):
    monkeypatch.setattr("harness.push.TIMEOUT", 2 * TIMEOUT)
    ada, ben = person(), person()
    channel = ada.direct(ben)
    ben.put(PATH, device.subscription)
    adas = Talker(ada)
    adas.join(channel)
    ring(ada, channel)
    assert [pushed(device) for _ in range(2)] == [("ringing", channel), ("missed", channel)]
    ben.patch("/users/@me/settings", {"status": "dnd"})
    ring(ada, channel)
    adas.wish(None)
    end_of(adas, adas.expect("MESSAGE_CREATE", type=3))
    ben.post(PATH + "/test")
    assert device.receive() == {"type": "test"}


@pytest.mark.long
@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM])
def test_the_next_owner_ends_the_ring_and_the_message(own_cluster, device, how):
    first, _, last = own_cluster(3).nodes
    ada, ben = Client(first.url).register(), Client(first.url).register()
    adas, other = Talker(ada), Client(first.url).register()
    group = hosted_on(last, adas, lambda: (None, begin(ada, ben, other)[0]))
    message = adas.expect("MESSAGE_CREATE", channel_id=group, type=3)
    ben.put(PATH, device.subscription)
    ring(ada, group)
    assert pushed(device) == ("ringing", group)
    until(lambda: ben.id in sql(first.cluster, f"SELECT body FROM voice_states WHERE user_id = {group}"))
    last.process.send_signal(how)
    assert pushed(device) == ("missed", group)
    adas.invitation(group)
    assert [one["call"]["ended_timestamp"] for one in calls(ben, group)] == [None]
    adas.wish(None)
    end_of(adas, message)


@pytest.mark.long
@pytest.mark.parametrize("outage", ["short", "long"])
def test_a_restart_ends_a_call(own_cluster, outage):
    cluster = own_cluster(1)
    node, = cluster.nodes
    ada, ben = Client(node.url).register(), Client(node.url).register()
    channel, adas = ada.direct(ben), Talker(ada)
    adas.join(channel)
    message, = until(lambda: calls(ada, channel))
    node.end(signal.SIGKILL)
    if outage == "long":
        earlier = json.dumps({"seen_at": "2020-01-01T00:00:00.000000+00:00"})
        sql(cluster, f"UPDATE voice_states SET body = body::jsonb || '{earlier}' WHERE user_id = {channel}")
    node.start()
    # Nobody has to open the DM.
    until(lambda: sql(cluster, f"SELECT count(*) FROM voice_states WHERE body ->> 'call_message_id' = '{message['id']}'") == "0")
    ended = calls(ada, channel)[-1]["call"]["ended_timestamp"]
    assert ended and (ended == message["timestamp"]) == (outage == "long")
