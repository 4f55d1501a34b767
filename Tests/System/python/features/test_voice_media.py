"""The media port, tried with aiortc: a WebRTC implementation that shares no code with browsers."""
import asyncio
import json
import os
import socket
import subprocess

import pytest
from aioice import stun
from caller import talk
from client import TIMEOUT, until
from nodes import free_port
from test_voice_states import Talker, VoiceSocket, room


def test_two_hear_and_see_each_other_until_a_moderator_steps_in(club):
    async def scene(owner, member):
        for one in (owner, member):
            await one.connect()
        for one in (owner, member):
            await one.hears()
            assert await one.sees() == 480
        # aiortc knows nothing of voice states, so only the server can make these hold.
        for flag, listener in (("mute", owner), ("deaf", member)):
            club.owner.patch(f"/guilds/{club.guild}/members/{club.member.id}", {flag: True})
            await listener.hears_nothing()
            club.owner.patch(f"/guilds/{club.guild}/members/{club.member.id}", {flag: False})
            await listener.hears()

    channel = room(club)
    talk(scene, (club.owner, club.guild, channel, club.member.id), (club.member, club.guild, channel, club.owner.id))


def test_a_certificate_that_the_offer_did_not_name_is_refused(club):
    async def scene(caller):
        await caller.connect(lambda sdp: sdp.replace("a=fingerprint:sha-256", f"a=fingerprint:sha-256 {'00' * 32}\r\na=other:"))
        assert await asyncio.to_thread(caller.voice.close_code) == 4004

    talk(scene, (club.owner, club.guild, room(club), club.member.id))


def test_strangers_get_no_answer(club):
    ready = VoiceSocket(Talker(club.owner, club.guild).join(room(club))).expect(2)["d"]
    address = ready["ip"], ready["port"]
    check = stun.Message(stun.Method.BINDING, stun.Class.REQUEST)
    plain = bytes(check)
    check.attributes["USERNAME"] = "probe:someone"
    check.add_message_integrity(b"a guess")

    def discovery(ssrc):
        return b"\0\1\0\x46" + ssrc.to_bytes(4) + bytes(66)

    with socket.socket(type=socket.SOCK_DGRAM) as udp:
        udp.settimeout(TIMEOUT)
        for packet in (b"", plain, bytes(check), b"\x16\xfe\xfd" + bytes(200), b"\x80" + bytes(4000), discovery(ready["ssrc"] ^ 1)):
            udp.sendto(packet, address)
        # Answers keep their order, so the first one shows that nothing before it was answered.
        udp.sendto(discovery(ready["ssrc"]), address)
        assert udp.recv(2048)[:8] == b"\0\2\0\x46" + ready["ssrc"].to_bytes(4)
    for frame in (len(bytes(check)).to_bytes(2) + bytes(check), b"GET / HTTP/1.1\r\n"):
        with socket.create_connection(address, TIMEOUT) as tcp:
            tcp.sendall(frame)
            assert tcp.recv(2048) == b""


@pytest.mark.long
def test_the_doctor_tries_each_address_that_clients_are_told(own_cluster):
    wrong = f"127.0.0.1:{free_port()}"
    [node] = own_cluster(1, "--set", f"voice.public_addresses=127.0.0.1,{wrong}").nodes
    until((node.data / "node.json").exists)
    done = subprocess.run([os.environ["FLUX"], "doctor", "--json", "--data-dir", node.data], capture_output=True, text=True)
    right, other = (one for one in json.loads(done.stdout)["findings"] if one["check"] == "voice")
    assert right["level"] == "ok"
    assert (other["level"], other["text"]) == ("problem", f"{wrong} does not respond over UDP and TCP")
