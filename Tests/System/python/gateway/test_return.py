"""A client that names what it holds gets only what differs (protocol 10.10)."""
import json
import re
import signal
from contextlib import contextmanager

import pytest
from harness.client import TIMEOUT, Client
from harness.machine import new_channel
from harness.settling import settle
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect


class Held:
    """`sent` is the last event as it travelled."""

    def __init__(self):
        self.parts, self.seed = [], 7

    def claim(self):
        return {"seed": self.seed, "nonce": 3, "hashes": "".join(part[:8] for part in self.parts)}

    def take(self, d):
        assert d["parts"]["nonce"] == 3
        text, values = ([part for one in d["parts"][name] for part in ([one] if isinstance(one, str) else self.parts[one[0]:sum(one)])]
                        for name in ("text", "values"))
        self.parts, self.sent = text + values, json.dumps(d)
        fillings = iter("".join(part[8:] for part in values).split(","))
        return json.loads(re.sub("\f", lambda _: next(fillings), "".join(part[8:] for part in text)))


@contextmanager
def resuming(client, session, version=10, **identify):
    """Yields the function that reads the next payload after HELLO."""
    with connect(client.url.replace("http", "ws", 1) + f"/?v={version}", proxy=None) as socket:
        socket.send(json.dumps({"op": 6, "d": {"token": client.token, "session_id": session, "seq": 1, "identify": {"watch": [], **identify}}}))
        socket.recv(TIMEOUT)
        yield lambda: json.loads(socket.recv(TIMEOUT))


def come_back(client, held, session="gone"):
    """Returns READY, which must equal a whole one."""
    with resuming(client, session, parts=held.claim()) as receive:
        ready = held.take(receive()["d"])
    own = dict.fromkeys(["session_id", "sessions"])
    assert ready | own == client.connect(watch=[]).ready | own
    return ready


@pytest.mark.quick
def test_only_what_differs_is_sent(cluster, club):
    held = Held()
    settle(cluster)
    come_back(club.member, held)
    assert "talk" in held.sent
    club.owner.send(club.channel, "news")
    settle(cluster)
    for node in cluster.nodes:
        come_back(Client(node.url, club.member.token), held)
        assert "talk" not in held.sent and len(held.sent) < 3000
    held.seed += 1
    come_back(club.member, held)
    assert "talk" in held.sent


def test_a_claim_brings_back_nothing_hidden(club):
    held = Held()
    come_back(club.member, held)
    club.owner.put(f"/channels/{club.channel}/permissions/{club.member.id}", {"type": 1, "deny": "1024"})
    assert club.channel not in json.dumps(come_back(club.member, held))
    come_back(club.owner, held)
    assert club.channel not in json.dumps(come_back(club.member, held))


def test_the_request_is_answered_after_ready_but_a_live_session_is_resumed(club):
    club.owner.send(club.channel, "news")
    identify = {"parts": Held().claim(), "request": {"nonce": "n", "type": "events", "channel_id": club.channel, "after_seq": 0}}
    with resuming(club.member, "gone", **identify) as receive:
        session = receive()["d"]["session_id"]
        response = next(one for one in iter(receive, None) if one["op"] == 104)
        assert response["d"]["body"]["events"][-1]["d"]["content"] == "news"
        with resuming(club.member, session, **identify) as again:
            assert next(one["t"] for one in iter(again, None) if one["t"] in ("READY", "RESUMED")) == "RESUMED"


def test_members_come_in_parts(club):
    session = club.member.connect(watch=[])
    for op, name, body in (8, "GUILD_MEMBERS_CHUNK", {"user_ids": [club.owner.id]}), (14, "MEMBER_LIST_UPDATE", {"range": [0, 99]}):
        held = Held()
        session.send(op, {"guild_id": club.guild, "channel_id": club.channel, "parts": held.claim(), **body})
        assert club.owner.id in [one["user"]["id"] for one in held.take(session.expect(name))["members"]]


def test_bots_limited_tokens_and_older_versions_get_ready_whole(club):
    token = club.owner.post("/users/@me/tokens", {"name": "Reader", "access": "read", "password": club.owner.password})["token"]
    for client, version in (club.owner.make_bot(club.guild), 10), (Client(club.owner.url, token), 10), (club.owner, 9):
        with resuming(client, "gone", version, intents=1, parts=Held().claim()) as receive:
            assert "guilds" in receive()["d"]


def test_a_claim_has_a_limit(club):
    assert Held().take(club.owner.connect(parts=Held().claim() | {"hashes": "é?????!" * 4096}).ready)["guilds"]
    for wrong in {"hashes": "a" * 8 * 4097}, {"hashes": []}, {"seed": None}:
        with pytest.raises(ConnectionClosed) as closed:
            club.owner.connect(parts=Held().claim() | wrong)
        assert closed.value.rcvd.code == 4002


@pytest.mark.long
def test_parts_outlast_a_crash(own_cluster):
    node, = own_cluster(1).nodes
    ada, held = Client(node.url).register(), Held()
    for _ in range(10):
        ada.send(new_channel(ada), "before")
    session = come_back(ada, held)["session_id"]
    node.end(signal.SIGKILL)
    node.start()
    come_back(ada, held, session)
    assert "talk" not in held.sent and len(held.sent) < 1500
