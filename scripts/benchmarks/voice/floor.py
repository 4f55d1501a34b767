"""The least time in which one core can send a frame to many listeners: one system call, ready packets, no encryption."""
import ctypes
import socket
import struct
import time

from benchmarks.voice.light_peer import FRAME_BYTES, LightPeer

# RTP's header and SRTP's tag.
OVERHEAD = 32
# The most messages of one sendmmsg.
BATCH = 1024


def floor_delays(listeners: int, frames: int) -> list[float]:
    """The delay of every copy in milliseconds, growing. The structures are those of 64-bit Linux."""
    peers, sender, send = [LightPeer() for _ in range(listeners)], socket.socket(type=socket.SOCK_DGRAM), ctypes.CDLL(None).sendmmsg
    packet = ctypes.create_string_buffer(FRAME_BYTES + OVERHEAD)
    vector = ctypes.create_string_buffer(struct.pack("PN", ctypes.addressof(packet), len(packet)))
    addresses = [ctypes.create_string_buffer(struct.pack("HH4s8x", socket.AF_INET, socket.htons(port), socket.inet_aton(host)))
                 for host, port in (peer.socket.getsockname() for peer in peers)]
    messages = [struct.pack("PIPN32x", ctypes.addressof(address), 16, ctypes.addressof(vector), 1) for address in addresses]
    batches = [messages[first:first + BATCH] for first in range(0, listeners, BATCH)]
    calls = [(ctypes.create_string_buffer(b"".join(batch)), len(batch)) for batch in batches]
    delays = []
    for _ in range(frames):
        time.sleep(0.01)
        start = time.time_ns()
        for batch, count in calls:
            if send(sender.fileno(), batch, count, 0) != count:
                raise SystemExit("the kernel did not take every packet")
        for peer in peers:
            seconds, nanoseconds = struct.unpack("qq", peer.socket.recvmsg(512, 32)[1][0][2])
            delays.append((seconds * 10**9 + nanoseconds - start) / 1e6)
    return sorted(delays)
