"""A participant made of aiortc. As a program it joins browsers:  python -m harness.caller PORT INVITE CHANNEL USER"""
import asyncio
import sys
from types import SimpleNamespace

import pytest
from aiortc import AudioStreamTrack, RTCBundlePolicy, RTCConfiguration, RTCPeerConnection, RTCRtpSender, RTCSessionDescription, VideoStreamTrack
from harness.client import TIMEOUT, Client
from harness.voice import Talker, VoiceSocket


class Buzz(AudioStreamTrack):
    async def recv(self):
        frame = await super().recv()
        frame.planes[0].update((b"\0\x20" * 10 + b"\0\xe0" * 10) * (frame.samples // 20))
        return frame


class Caller:
    """Somebody who sends a buzz and a picture, and receives the sources of `other`."""

    def __init__(self, client, guild, channel, other, node=None):
        self.talker = Talker(client, guild)
        self.voice = VoiceSocket(self.talker.join(channel, self_video=True), node).admitted()
        self.peer = RTCPeerConnection(RTCConfiguration(iceServers=[], bundlePolicy=RTCBundlePolicy.MAX_BUNDLE))
        self.peer.addTransceiver(Buzz(), "sendonly")
        self.peer.addTransceiver(VideoStreamTrack(), "sendonly")
        self.ears, self.eyes = (self.peer.addTransceiver(kind, "recvonly").receiver for kind in ("audio", "video"))
        self.tracks = [{"source": source, "user_id": user} for user in (None, other) for source in ("microphone", "camera")]

    def use_only(self, codec):
        codecs = [one for one in RTCRtpSender.getCapabilities("video").codecs if one.mimeType in (codec, "video/rtx")]
        for transceiver in self.peer.getTransceivers():
            if transceiver.kind == "video":
                transceiver.setCodecPreferences(codecs)

    async def connect(self, change=lambda sdp: sdp):
        await self.peer.setLocalDescription(await self.peer.createOffer())
        tracks = [{"mid": one.mid, **track} for one, track in zip(self.peer.getTransceivers(), self.tracks)]
        self.voice.send(1, {"protocol": "webrtc", "sdp": change(self.peer.localDescription.sdp), "tracks": tracks})
        await self.peer.setRemoteDescription(RTCSessionDescription(self.voice.expect(4)["d"]["sdp"], "answer"))

    async def hears(self):
        while max(memoryview(bytes((await self.ears.track.recv()).planes[0])).cast("h")[:960]) < 1000:
            pass

    async def sees(self):
        return (await self.eyes.track.recv()).height

    async def hears_nothing(self):
        with pytest.raises(TimeoutError):
            while True:
                await asyncio.wait_for(self.ears.track.recv(), 0.4)


def talk(scene, *callers):
    """Runs `scene` with a Caller for each tuple of arguments."""

    async def run():
        made = [Caller(*arguments) for arguments in callers]
        try:
            await asyncio.wait_for(scene(*made), 2 * TIMEOUT)
        finally:
            for one in made:
                await one.peer.close()

    asyncio.run(run())


async def visit(caller):
    """Says when it hears and sees, and stays until its input ends."""
    await caller.connect()
    await caller.hears()
    print(f"hears, and sees {await caller.sees()} lines", flush=True)
    await asyncio.to_thread(sys.stdin.read)


if __name__ == "__main__":
    port, invite, channel, user = sys.argv[1:]
    guest = Client(f"http://127.0.0.1:{port}").register()
    talk(visit, (guest, guest.post(f"/invites/{invite}", {})["guild"]["id"], channel, user, SimpleNamespace(client=port)))
