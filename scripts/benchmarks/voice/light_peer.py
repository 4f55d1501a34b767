"""A WebRTC client that only sends and counts audio packets. A full one would take more of the processor than the servers that it measures."""
import os
import re
import secrets
import socket
import struct
import time
from collections.abc import Iterator
from contextlib import suppress

from aioice import stun
from aiortc import RTCCertificate
from OpenSSL import SSL
from pylibsrtp import Policy, Session

ADDRESS = "127.0.0.1"
SO_TIMESTAMPNS = 35
CERTIFICATE = RTCCertificate.generateCertificate()
CONTEXT = SSL.Context(SSL.DTLS_METHOD)
# DTLS 1.2. The key shares of 1.3 would not fit into one datagram.
CONTEXT.set_max_proto_version(0xFEFD)
CONTEXT.use_certificate(CERTIFICATE._cert)
CONTEXT.use_privatekey(CERTIFICATE._key)
# The two that browsers offer. The server chooses.
CONTEXT.set_tlsext_use_srtp(b"SRTP_AEAD_AES_128_GCM:SRTP_AES128_CM_SHA1_80")
# 20 ms at 32 kbit/s, which is Chromium's default for speech.
FRAME_BYTES = 80


class LightPeer:
    def __init__(self) -> None:
        self.socket = socket.socket(type=socket.SOCK_DGRAM)
        self.socket.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        self.socket.bind((ADDRESS, 0))
        self.name, self.password, self.ssrc = secrets.token_hex(4), secrets.token_hex(12), secrets.randbits(31)
        self.sequence = 0

    def describe(self, directions: list[str]) -> str:
        lines = ["v=0", "o=- 1 1 IN IP4 0.0.0.0", "s=-", "t=0 0", "a=group:BUNDLE " + " ".join(map(str, range(len(directions))))]
        for mid, direction in enumerate(directions):
            lines += ["m=audio 9 UDP/TLS/RTP/SAVPF 111", "c=IN IP4 0.0.0.0", f"a=mid:{mid}", f"a={direction}", "a=rtcp-mux",
                      f"a=ice-ufrag:{self.name}", f"a=ice-pwd:{self.password}", "a=setup:actpass", "a=rtpmap:111 opus/48000/2",
                      f"a=fingerprint:sha-256 {CERTIFICATE.getFingerprints()[0].value}",
                      f"a=candidate:1 1 udp 2130706431 {ADDRESS} {self.socket.getsockname()[1]} typ host"]
            lines += [f"a=ssrc:{self.ssrc} cname:{self.name}"] * (direction == "sendonly")
        return "\r\n".join(lines) + "\r\n"

    def connect(self, sdp: str) -> None:
        """Runs ICE and DTLS against an ICE-lite server."""
        name, password, port = (re.findall(pattern, sdp)[0] for pattern in (r"ice-ufrag:(\S+)", r"ice-pwd:(\S+)", r"udp \d+ \S+ (\d+)"))
        self.check = stun.Message(stun.Method.BINDING, stun.Class.REQUEST)
        self.check.attributes.update({"USERNAME": f"{name}:{self.name}", "PRIORITY": 1, "ICE-CONTROLLING": 1, "USE-CANDIDATE": None})
        self.check.add_message_integrity(password.encode())
        self.socket.connect((ADDRESS, int(port)))
        self.socket.settimeout(10)
        self.consent()
        self.socket.recv(2048)
        is_server = "a=setup:active" in sdp
        dtls = self.shake_hands(is_server)
        has_gcm = b"GCM" in dtls.get_selected_srtp_profile()
        salt, profile = (12, Policy.SRTP_PROFILE_AEAD_AES_128_GCM) if has_gcm else (14, Policy.SRTP_PROFILE_AES128_CM_SHA1_80)
        material = dtls.export_keying_material(b"EXTRACTOR-dtls_srtp", 32 + 2 * salt)
        keys = material[:16] + material[32:32 + salt], material[16:32] + material[32 + salt:]
        self.outbound = Session(Policy(key=keys[is_server], ssrc_type=Policy.SSRC_ANY_OUTBOUND, srtp_profile=profile))
        self.inbound = Session(Policy(key=keys[not is_server], ssrc_type=Policy.SSRC_ANY_INBOUND, srtp_profile=profile))
        self.socket.setblocking(False)

    def shake_hands(self, is_server: bool) -> SSL.Connection:
        dtls, is_done = SSL.Connection(CONTEXT), False
        (dtls.set_accept_state if is_server else dtls.set_connect_state)()
        while True:
            with suppress(SSL.WantReadError):
                dtls.do_handshake()
                is_done = True
            with suppress(SSL.WantReadError):
                self.socket.send(dtls.bio_read(1500))
            if is_done:
                return dtls
            if 20 <= (datagram := self.socket.recv(2048))[0] < 64:
                dtls.bio_write(datagram)

    def consent(self) -> None:
        self.socket.send(bytes(self.check))

    def speak(self) -> None:
        """Sends a frame that ends with the time."""
        self.sequence += 1
        head = struct.pack("!BBHII", 0x80, 111, self.sequence & 0xFFFF, self.sequence * 960, self.ssrc) + os.urandom(FRAME_BYTES - 8)
        self.socket.send(self.outbound.protect(head + time.time_ns().to_bytes(8)))

    def arrivals(self) -> Iterator[tuple[bytes, bytes]]:
        """The waiting frames, each with the kernel's time of its arrival. Reading late therefore adds no delay."""
        with suppress(BlockingIOError):
            while True:
                packet, notes, _, _ = self.socket.recvmsg(512, 32)
                if packet[0] >= 128 and packet[1] & 0x7F == 111:
                    yield packet, notes[0][2]

    def delay(self, packet: bytes, arrival: bytes) -> float:
        """In milliseconds."""
        seconds, nanoseconds = struct.unpack("qq", arrival)
        return (seconds * 10**9 + nanoseconds - int.from_bytes(self.inbound.unprotect(packet)[-8:])) / 1e6
