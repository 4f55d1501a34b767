"""A client with Discord's addresses built in. With the argument `direct` it ignores proxies, as aiohttp does."""
import json
import os
import sys
import urllib.request

from websockets.sync.client import connect

is_direct = "direct" in sys.argv
opener = urllib.request.build_opener(urllib.request.ProxyHandler({} if is_direct else None))
token, guild, channel, lounge = (os.environ[name] for name in ("TOKEN", "GUILD", "CHANNEL", "LOUNGE"))


def fetch(url, body=None):
    return opener.open(urllib.request.Request(url, body, {"Authorization": f"Bot {token}", "Content-Type": "application/json"})).read()


def open_socket(url):
    return connect(url, proxy=None if is_direct else True)


def exchange(socket, op, data, answer):
    socket.send(json.dumps({"op": op, "d": data}))
    return next(one["d"] for one in map(json.loads, socket) if answer in (one.get("t"), one["op"]))


# An iterator is sent in chunks.
fetch(f"https://discord.com/api/v10/channels/{channel}/messages", iter([b'{"content":', b' "from Python"}']))
for host in "cdn.discordapp.com", "media.discordapp.net":
    assert fetch(f"https://{host}/embed/avatars/0.png").startswith(b"\x89PNG")
assert json.loads(fetch("https://discordapp.com/api/gateway"))["url"].startswith("wss://")
with open_socket("wss://gateway.discord.gg/?v=10") as first:
    ready = exchange(first, 2, {"token": token, "intents": 129, "properties": {}}, "READY")
    first.close(4000)
with open_socket(ready["resume_gateway_url"] + "?v=10") as second:
    exchange(second, 6, {"token": token, "session_id": ready["session_id"], "seq": 1}, "RESUMED")
    server = exchange(second, 4, {"guild_id": guild, "channel_id": lounge, "self_mute": False, "self_deaf": False}, "VOICE_SERVER_UPDATE")
    with open_socket(f"wss://{server['endpoint']}") as voice:
        assert exchange(voice, 0, {"server_id": guild, "token": server["token"]}, 2)["heartbeat_interval"] > 0
