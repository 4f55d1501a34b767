"""Voice channels, and clients of the voice gateway, without media."""
import json

import pytest
from harness.client import TIMEOUT, Client, Gateway, until
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect


class Talker(Gateway):
    def __init__(self, client, guild=None, **identify):
        super().__init__(client, **identify)
        self.id, self.guild = client.id, guild

    def wish(self, channel, **flags):
        self.send(4, {"guild_id": self.guild, "channel_id": channel, "self_mute": False, "self_deaf": False, **flags})

    def join(self, channel, **flags):
        self.wish(channel, **flags)
        return self.invitation(channel)

    def invitation(self, channel):
        return self.expect("VOICE_SERVER_UPDATE", channel_id=channel)

    def refused(self, channel, **flags):
        self.wish(channel, **flags)
        return self.expect("VOICE_REFUSAL", channel_id=channel)["code"]

    def sees(self, other, channel, **fields):
        return self.expect("VOICE_STATE_UPDATE", user_id=other.id, channel_id=channel, **fields)

    def got(self, name):
        return [event["d"] for event in self.passed if event["t"] == name]


class VoiceSocket:
    def __init__(self, invitation, node=None, op=0, **more):
        endpoint = f"127.0.0.1:{node.client}/voice" if node else invitation["endpoint"]
        self.socket = connect(f"ws://{endpoint}/?v=8", proxy=None, open_timeout=TIMEOUT, close_timeout=1, max_queue=None).__enter__()
        Gateway.opened.append(self)
        self.passed = []
        self.expect(8)
        if invitation:
            self.send(op, {"server_id": invitation["guild_id"] or invitation["channel_id"], "token": invitation["token"], **more})

    send = Gateway.send

    def expect(self, op, **fields):
        while (payload := json.loads(self.socket.recv(TIMEOUT)))["op"] != op or any(payload["d"][key] != fields[key] for key in fields):
            self.passed.append(payload)
        return payload

    def admitted(self):
        assert self.expect(2)["seq"] == 1
        return self

    def close_code(self):
        with pytest.raises(ConnectionClosed) as closed:
            self.expect(None)
        return closed.value.rcvd.code


def room(club, **fields):
    return club.owner.post(f"/guilds/{club.guild}/channels", {"name": "room", "type": 2, **fields})["id"]


def overwrite(club, channel, deny=0, allow=0):
    club.owner.put(f"/channels/{channel}/permissions/{club.member.id}", {"type": 1, "deny": str(deny), "allow": str(allow)})


def talkers(club):
    return Talker(club.owner, club.guild), Talker(club.member, club.guild)


def hosted_on(node, talker, make):
    """Joins new channels until one has its media on this node. A session's id and a token both begin with their node."""
    number = int(Client(node.url).register().connect().ready["session_id"], 16) >> 54

    def attempt():
        talker.guild, channel = make()
        return talker.join(channel)["token"].startswith(f"{number}.") and channel

    return until(attempt)


def new_room(owner, kind=2):
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    return guild, owner.post(f"/guilds/{guild}/channels", {"name": "room", "type": kind})["id"]
