"""The signalling that seats light peers in a room of Flux or of Janus."""
import asyncio
import itertools
import json
import subprocess
import tempfile
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import httpx
from benchmarks.voice.light_peer import ADDRESS, LightPeer
from nodes import Cluster, wait_for
from websockets.asyncio.client import ClientConnection, connect, unix_connect


@dataclass
class Room:
    process: int
    speakers: list[LightPeer] = field(default_factory=list)
    listeners: list[LightPeer] = field(default_factory=list)


async def expect(socket: ClientConnection, text: str) -> Any:
    async with asyncio.timeout(60):
        while text not in (message := str(await socket.recv())):
            pass
    return json.loads(message)


async def keep(socket: ClientConnection, heartbeat: object, peer: LightPeer | None = None) -> None:
    """Ignores a socket's messages, and keeps it and its peer alive."""
    while True:
        try:
            async with asyncio.timeout(12):
                while True:
                    await socket.recv(decode=False)
        except TimeoutError:
            await socket.send(json.dumps(heartbeat))
            if peer:
                peer.consent()


@asynccontextmanager
async def flux(count: int, is_stage: bool) -> AsyncIterator[Room]:
    """On a stage the first person speaks; otherwise all do."""
    cluster = Cluster(1, ["--rate-limits", "off", "--set", f"voice.listen={ADDRESS}:0"])
    keeping = []
    try:
        node = cluster.nodes[0]
        people = [json.loads(line) for line in Path(cluster.provision(count, 1, count)).read_text().splitlines()]
        guild = people[0]["guild_ids"][0]
        owner = httpx.Client(base_url=f"{node.url}/api/v10/guilds/{guild}", headers={"Authorization": people[0]["access_token"]}, trust_env=False)
        channel = owner.post("/channels", json={"name": "room", "type": 13 if is_stage else 2}).json()["id"]
        speakers = [one["user_id"] for one in (people[:1] if is_stage else people)]
        room, start = Room(node.process.pid), time.monotonic()
        for person in people:
            gateway = await connect(f"ws://127.0.0.1:{node.client}/?v=10", proxy=None, max_size=None, ping_interval=None)
            await gateway.send(json.dumps({"op": 2, "d": {"token": person["access_token"], "properties": {}, "lazy_members": True}}))
            await expect(gateway, '"READY"')
            await gateway.send(json.dumps({"op": 4, "d": {"guild_id": guild, "channel_id": channel, "self_mute": False, "self_deaf": False}}))
            invitation = (await expect(gateway, '"VOICE_SERVER_UPDATE"'))["d"]
            voice = await connect(f"ws://{invitation['endpoint']}/?v=8", proxy=None, ping_interval=None)
            await voice.send(json.dumps({"op": 0, "d": {"server_id": guild, "token": invitation["token"]}}))
            await expect(voice, '"modes"')
            peer, heard = LightPeer(), [None if user == person["user_id"] else user for user in speakers]
            tracks = [{"mid": str(mid), "source": "microphone", "user_id": user} for mid, user in enumerate(heard)]
            sdp = peer.describe(["recvonly" if user else "sendonly" for user in heard])
            await voice.send(json.dumps({"op": 1, "d": {"protocol": "webrtc", "sdp": sdp, "tracks": tracks}}))
            peer.connect((await expect(voice, '"sdp"'))["d"]["sdp"])
            room.speakers += [peer] * (None in heard)
            room.listeners += [peer] * any(heard)
            keeping += [asyncio.create_task(keep(gateway, {"op": 1, "d": None})), asyncio.create_task(keep(voice, {"op": 3, "d": {"t": 1}}, peer))]
        if is_stage:
            owner.patch("/voice-states/@me", json={"channel_id": channel, "suppress": False}).raise_for_status()
        print(f"{count} people joined in {time.monotonic() - start:.1f} s")
        yield room
    finally:
        for task in keeping:
            task.cancel()
        cluster.stop()


async def reach_janus(path: str) -> ClientConnection:
    """Janus listens before it serves, and can crash of a connection that comes between."""
    protocols: Any = ["janus-protocol"]
    wait_for("Janus", Path(path).exists)
    await asyncio.sleep(2)
    return await unix_connect(path, subprotocols=protocols, max_queue=None, ping_interval=None)


@asynccontextmanager
async def janus(count: int) -> AsyncIterator[Room]:
    """Each person has one connection that sends, and one that receives all the others."""
    with tempfile.TemporaryDirectory() as home:
        # Janus can crash when it unloads its unused HTTP transport.
        Path(home, "janus.jcfg").write_text("general: { debug_level = 2; session_timeout = 0 }\nnat: { ice_lite = true }\n"
                                            'transports: { disable = "libjanus_http.so" }\n')
        Path(home, "janus.transport.websockets.jcfg").write_text(f'general: {{ ws = true; ws_unix = "{home}/socket" }}\n')
        Path(home, "janus.plugin.videoroom.jcfg").write_text(f"room-1: {{ publishers = {count} }}\n")
        process = subprocess.Popen(["janus", "-F", home], cwd=home, stdout=subprocess.DEVNULL)
        try:
            socket = await reach_janus(f"{home}/socket")
            numbers = itertools.count()

            async def ask(kind: str, **fields: object) -> Any:
                name = f"call {next(numbers)}."
                await socket.send(json.dumps({"janus": kind, "transaction": name, **fields}))
                while (answer := await expect(socket, name))["janus"] == "ack":
                    pass
                return answer

            async def attach() -> dict[str, int]:
                session = (await ask("create"))["data"]["id"]
                handle = await ask("attach", session_id=session, plugin="janus.plugin.videoroom")
                return {"session_id": session, "handle_id": handle["data"]["id"]}

            room = Room(process.pid, [LightPeer() for _ in range(count)], [LightPeer() for _ in range(count)])
            for number, peer in enumerate(room.speakers, 1):
                body = {"request": "joinandconfigure", "ptype": "publisher", "room": 1, "id": number}
                answer = await ask("message", **await attach(), body=body, jsep={"type": "offer", "sdp": peer.describe(["sendonly"])})
                peer.connect(answer["jsep"]["sdp"])
                await expect(socket, "webrtcup")
            for number, peer in enumerate(room.listeners, 1):
                handle, feeds = await attach(), [{"feed": other} for other in range(1, count + 1) if other != number]
                offer = await ask("message", **handle, body={"request": "join", "ptype": "subscriber", "room": 1, "streams": feeds})
                sdp = peer.describe(["recvonly"] * len(feeds), "passive")
                await ask("message", **handle, body={"request": "start"}, jsep={"type": "answer", "sdp": sdp})
                peer.connect(offer["jsep"]["sdp"].replace("actpass", "active"))
            yield room
        finally:
            process.kill()
            process.wait()
