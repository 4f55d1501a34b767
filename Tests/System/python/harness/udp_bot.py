"""A participant that speaks Discord's UDP protocol by hand. As a program it joins browsers:  python -m harness.udp_bot PORT INVITE CHANNEL play|record"""
import itertools
import select
import socket
import struct
import sys
import time
from types import SimpleNamespace

import av
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from harness.client import TIMEOUT, Client
from harness.sounds import RATE, tone
from harness.voice import Talker, VoiceSocket

SILENCE = b"\xf8\xff\xfe"


class UDPBot:
    def __init__(self, client, guild, channel, node=None):
        self.talker = Talker(client, guild)
        self.voice = VoiceSocket(self.talker.join(channel), node)
        self.ready = self.voice.expect(2)["d"]
        self.udp, self.sent = socket.socket(type=socket.SOCK_DGRAM), 0
        self.udp.settimeout(TIMEOUT)
        self.udp.connect((self.ready["ip"], self.ready["port"]))
        self.udp.send(b"\0\1\0\x46" + self.ready["ssrc"].to_bytes(4) + bytes(66))
        port = int.from_bytes(self.udp.recv(2048)[-2:])
        self.voice.send(1, {"protocol": "udp", "data": {"address": "", "port": port, "mode": "aead_aes256_gcm_rtpsize"}})
        self.cipher = AESGCM(bytes(self.voice.expect(4)["d"]["secret_key"]))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.udp.close()

    def send(self, frame, timestamp=None):
        self.sent += 1
        timestamp = 960 * self.sent if timestamp is None else timestamp
        head, nonce = struct.pack(">BBHII", 0x80, 120, self.sent % 65536, timestamp, self.ready["ssrc"]), self.sent.to_bytes(4)
        self.udp.send(head + self.cipher.encrypt(nonce + bytes(8), frame, head) + nonce)

    def receive(self):
        """The next packet's sequence number and frame."""
        packet = self.udp.recv(2048)
        self.heard_timestamp = int.from_bytes(packet[4:8])
        return int.from_bytes(packet[2:4]), self.cipher.decrypt(packet[-4:] + bytes(8), packet[12:-4], packet[:12])


def is_dismissed(seconds):
    return bool(select.select([sys.stdin], [], [], max(0, seconds))[0])


def play(bot):
    """A tone on the left, at a music bot's bit rate."""
    encoder = av.CodecContext.create("libopus", "w")
    encoder.sample_rate, encoder.layout, encoder.format, encoder.bit_rate = RATE, "stereo", "s16", 96_000
    encoder.options = {"vbr": "off"}
    frames = [bytes(packet) for index in range(100) for packet in encoder.encode(tone(500, 960 * index, 960))][50:]
    start = time.monotonic()
    for index, frame in enumerate(itertools.cycle(frames)):
        if is_dismissed(start + index / 50 - time.monotonic()):
            return
        bot.send(frame)


def record(bot):
    """Prints a line whenever packets pause for half a second: how many frames of sound came, and how many of silence at their end."""
    frames = []
    while not is_dismissed(0):
        if select.select([bot.udp], [], [], 0.5)[0]:
            frames.append(bot.receive()[1])
        elif frames:
            silent = len(list(itertools.takewhile(SILENCE.__eq__, reversed(frames))))
            print(len(frames) - silent, silent, flush=True)
            frames = []


if __name__ == "__main__":
    port, invite, channel, task = sys.argv[1:]
    guest = Client(f"http://127.0.0.1:{port}").register()
    with UDPBot(guest, guest.post(f"/invites/{invite}", {})["guild"]["id"], channel, SimpleNamespace(client=port)) as joined:
        print("joined", flush=True)
        {"play": play, "record": record}[task](joined)
