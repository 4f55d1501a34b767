"""Large guilds and large bots: lazy members, shards and zstd-stream."""
import json

import zstandard
from harness.client import TIMEOUT, Client
from websockets.sync.client import connect


def test_lazy_members_cost_only_the_session_that_shows_them(cluster, person):
    rows = [json.loads(line) for line in open(cluster.provision(60, 1, 60))]
    guild, channel = rows[0]["guild_ids"][0], rows[0]["channel_ids"][0]
    people = [Client(cluster.nodes[index % len(cluster.nodes)].url, row["access_token"]) for index, row in enumerate(rows)]
    eager, lazy = people[0].connect(), people[1].connect(lazy_members=True)
    assert [member["user"]["id"] for member in lazy.ready["guilds"][0]["members"]] == [rows[1]["user_id"]]

    people[2].connect()
    people[0].invite(person(), channel)
    eager.expect("PRESENCE_UPDATE", user={"id": rows[2]["user_id"]})
    eager.expect("GUILD_MEMBER_ADD")
    lazy.expect("MESSAGE_CREATE", id=people[0].send(channel, "after both")["id"])
    assert not {event["t"] for event in lazy.passed} & {"PRESENCE_UPDATE", "GUILD_MEMBER_ADD"}

    lazy.send(8, {"guild_id": guild, "online": True})
    chunk = lazy.expect("GUILD_MEMBERS_CHUNK", member_count=61)
    assert {presence["user"]["id"] for presence in chunk["presences"]} == {row["user_id"] for row in rows[:3]}
    people[3].connect()
    lazy.expect("PRESENCE_UPDATE", user={"id": rows[3]["user_id"]})


def test_each_guild_and_each_dm_reaches_one_shard(club):
    bot = club.owner.make_bot(club.guild)
    shards = [bot.connect(shard=[index, 2]) for index in range(2)]
    own = (int(club.guild) >> 22) % 2
    assert [guild["id"] for guild in shards[own].ready["guilds"]] == [club.guild] and shards[1 - own].ready["guilds"] == []
    shards[own].expect("MESSAGE_CREATE", id=club.owner.send(club.channel, "in the guild")["id"])
    direct = club.owner.post("/users/@me/channels", {"recipient_id": bot.id})["id"]
    shards[0].expect("MESSAGE_CREATE", id=club.owner.send(direct, "in private")["id"])
    bot.patch("/users/@me", {"username": f"b{bot.id}"})
    for shard in shards:
        shard.expect("USER_UPDATE")
        assert "MESSAGE_CREATE" not in [event["t"] for event in shard.passed]


def test_zstd_stream_has_one_payload_in_each_frame(club):
    stream = zstandard.ZstdDecompressor().decompressobj()
    with connect(club.member.url.replace("http", "ws") + "/?v=10&compress=zstd-stream", proxy=None) as socket:
        def expect(name):
            while (payload := json.loads(stream.decompress(socket.recv(TIMEOUT))))["t"] != name:
                pass
            return payload["d"]

        socket.send(json.dumps({"op": 2, "d": {"token": club.member.token}}))
        expect("READY")
        for text in ["short", "".join(chr(0x1F300 + number % 700) for number in range(2000)), "short again"]:
            club.owner.send(club.channel, text)
            assert expect("MESSAGE_CREATE")["content"] == text
