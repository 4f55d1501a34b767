"""Discord's older API versions, and what its libraries send beyond the documentation."""
import contextlib
import json

import httpx
import pytest
from harness.client import TIMEOUT, Client
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

TIMEOUTS = 1 << 40


def ask(client, version, method, path, body=None, **options):
    headers = {"Authorization": client.token, **options.pop("headers", {})}
    return httpx.request(method, f"{client.url}/api{version}{path}", json=body, headers=headers, timeout=TIMEOUT, trust_env=False, **options)


@contextlib.contextmanager
def identified(client, query, **identify):
    with connect(client.url.replace("http", "ws", 1) + query, proxy=None, close_timeout=1) as socket:
        socket.send(json.dumps({"op": 2, "d": {"token": client.token, **identify}}))
        yield socket


def event(socket, name):
    while (payload := json.loads(socket.recv(TIMEOUT)))["t"] != name:
        pass
    return payload["d"]


def test_requests_before_version_10(club):
    bot, ban, messages = club.owner.make_bot(club.guild), f"/guilds/{club.guild}/bans/{club.member.id}", f"/channels/{club.channel}/messages"
    for version, query, body, reason in [("/v9", "?reason=a+b", None, "a b"), ("/v8", "", {"reason": "c"}, "c"), ("", "?reason=d", None, "d"),
                                         ("/v10", "?reason=e", {"reason": "e"}, None)]:
        assert ask(bot, version, "PUT", ban + query, body).status_code == 204
        assert bot.get(ban)["reason"] == reason
        bot.delete(ban)
    one = {"embed": {"title": "One"}}
    message = ask(bot, "/v9", "POST", messages, files={"payload_json": (None, json.dumps(one)), "file": ("a.txt", b"a")}).json()
    assert message["embeds"][0]["title"] == "One"
    assert ask(bot, "/v8", "PATCH", f"{messages}/{message['id']}", {"embed": None}).json()["embeds"] == []
    assert bot.refusal("POST", messages, one) == (400, 50006)
    assert ask(bot, "/v5", "GET", "/gateway").json()["code"] == 50041
    assert ask(bot, "/v9", "PATCH", f"/guilds/{club.guild}/members/@me/nick", {"nick": "Nick"}).json()["nick"] == "Nick"
    thread = bot.post(f"/channels/{club.channel}/threads", {"name": "Side", "type": 11})["id"]
    other = bot.post(f"/guilds/{club.guild}/channels", {"name": "other"})["id"]
    bot.post(f"/channels/{other}/threads", {"name": "Elsewhere", "type": 11})
    active = ask(bot, "/v9", "GET", f"/channels/{club.channel}/threads/active").json()
    assert [one["id"] for one in active["threads"] + active["members"]] == [thread, thread]


def test_objects_of_version_6(club):
    bot, channel = club.owner.make_bot(club.guild), f"/channels/{club.channel}"
    with identified(bot, "/?v=6") as socket:
        assert event(socket, "READY")["v"] == 6
        assert isinstance(event(socket, "GUILD_CREATE")["roles"][0]["permissions"], int)
        role = ask(bot, "/v6", "POST", f"/guilds/{club.guild}/roles", {"permissions": str(TIMEOUTS | 2)}).json()
        assert (role["permissions"], role["permissions_new"]) == (2, str(TIMEOUTS | 2))
        assert ask(bot, "/v7", "PUT", f"{channel}/permissions/{role['id']}", {"type": "role", "allow": 1024, "deny": 0}).status_code == 204
        old = [{"id": role["id"], "type": "role", "allow": 1024, "allow_new": "1024", "deny": 0, "deny_new": "0"}]
        assert event(socket, "CHANNEL_UPDATE")["permission_overwrites"] == old
        assert ask(bot, "/v6", "PATCH", channel, {"permission_overwrites": old}).json()["permission_overwrites"] == old
        for version in "/v8", "":
            assert ask(bot, version, "GET", channel).json()["permission_overwrites"] == [{"id": role["id"], "type": 0, "allow": "1024", "deny": "0"}]
        first = club.member.send(club.channel, "first")
        club.member.send(club.channel, "reply", message_reference={"message_id": first["id"]})
        assert [event(socket, "MESSAGE_CREATE")["type"] for _ in range(2)] == [0, 0]
        assert [one["type"] for one in ask(bot, "/v6", "GET", f"{channel}/messages").json()] == [0, 0]
        club.member.connect(presence={"status": "online", "activities": [{"name": "Go", "type": 0}]})
        while (presence := event(socket, "PRESENCE_UPDATE"))["user"]["id"] != club.member.id:
            pass
        assert presence["game"]["name"] == "Go"
    code = bot.post(f"{channel}/invites", {})["code"]
    assert ask(bot, "/v6", "GET", f"/invite/{code}").json()["code"] == code


@pytest.mark.standalone
def test_rate_limits_of_version_6_are_in_milliseconds(standalone):
    owner = Client(standalone.nodes[0].url).register()
    guild = owner.post("/guilds", {"name": "Club"})
    while (answer := ask(owner, "/v6", "POST", f"/channels/{guild['system_channel_id']}/messages/bulk_delete", {})).status_code != 429:
        assert answer.status_code == 400 and answer.headers["X-RateLimit-Reset-After"].isdigit()
    wait = answer.json()["retry_after"]
    assert isinstance(wait, int) and wait <= int(answer.headers["Retry-After"]) < wait + 1_000


def test_intents(club):
    bot = club.owner.make_bot(club.guild)
    with identified(bot, "/?v=9", intents=(1 << 31) - 1) as socket:
        assert event(socket, "READY")["v"] == 9
    for query, identify in ("/?v=8", {}), ("/?v=10", {"intents": 1 << 31}):
        with identified(bot, query, **identify) as socket, pytest.raises(ConnectionClosed) as closed:
            event(socket, "READY")
        assert closed.value.rcvd.code == 4013


def test_requests_for_sounds_and_channel_info(club, person):
    room, empty = (club.owner.post(f"/guilds/{club.guild}/channels", {"name": name, "type": 2})["id"] for name in ("room", "empty"))
    club.owner.post(f"/guilds/{club.guild}/channels",
                    {"name": "hidden", "type": 2, "permission_overwrites": [{"id": club.guild, "type": 0, "deny": "1024"}]})
    foreign, talker = person().post("/guilds", {"name": "Other"})["id"], club.owner.connect()
    talker.send(4, {"guild_id": club.guild, "channel_id": room})
    talker.expect("VOICE_STATE_UPDATE")
    # Both requests leave before READY.
    with identified(club.member, "/?v=10") as socket:
        socket.send(json.dumps({"op": 31, "d": {"guild_ids": [foreign, club.guild]}}))
        socket.send(json.dumps({"op": 43, "d": {"guild_id": club.guild, "fields": ["voice_start_time"]}}))
        event(socket, "READY")
        # Each asks the guild, so the answers come in any order.
        answers = {}
        while not {"SOUNDBOARD_SOUNDS", "CHANNEL_INFO"} <= answers.keys():
            payload = json.loads(socket.recv(TIMEOUT))
            answers.setdefault(payload["t"], payload["d"])
        assert answers["SOUNDBOARD_SOUNDS"] == {"guild_id": club.guild, "soundboard_sounds": []}
        first, second = answers["CHANNEL_INFO"]["channels"]
        assert first["id"] == room and first["voice_start_time"] >= (int(room) >> 22) // 1000 + 1420070400 - 300
        assert second == {"id": empty, "voice_start_time": None}
    talker.send(4, {"guild_id": club.guild, "channel_id": None})
    talker.expect("VOICE_STATE_UPDATE", channel_id=None)
    talker.send(43, {"guild_id": club.guild, "fields": ["status", "voice_start_time"]})
    assert talker.expect("CHANNEL_INFO")["channels"][0] == {"id": room, "status": None, "voice_start_time": None}


def test_empty_parts_of_an_embed_are_left_out(club):
    empty = {"thumbnail": {}, "image": {"url": ""}, "author": {"name": None, "url": "https://a.example"}, "footer": {"text": " "}, "timestamp": ""}
    assert club.owner.send(club.channel, "", embeds=[{"title": "Test", **empty}, empty])["embeds"] == [{"title": "Test", "type": "rich"}]
