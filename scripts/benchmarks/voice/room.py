"""The signalling that seats light peers in a voice channel."""
import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import httpx
from benchmarks.voice.light_peer import ADDRESS, LightPeer
from nodes import Cluster
from websockets.asyncio.client import ClientConnection, connect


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
async def filled_room(program: str, count: int, is_stage: bool) -> AsyncIterator[Room]:
    """On a stage the first person speaks; otherwise all do."""
    cluster = Cluster(1, ["--rate-limits", "off", "--set", f"voice.listen={ADDRESS}:0"], program=program)
    keeping = []
    try:
        node = cluster.nodes[0]
        people = [json.loads(line) for line in Path(cluster.provision(count, 1, count)).read_text().splitlines()]
        guild = people[0]["guild_ids"][0]
        owner = httpx.Client(base_url=f"{node.url}/api/v10/guilds/{guild}", headers={"Authorization": people[0]["access_token"]}, trust_env=False)
        channel = owner.post("/channels", json={"name": "room", "type": 13 if is_stage else 2}).json()["id"]
        speakers = [one["user_id"] for one in (people[:1] if is_stage else people)]
        room = Room(node.process.pid)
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
        yield room
    finally:
        for task in keeping:
            task.cancel()
        cluster.stop()
