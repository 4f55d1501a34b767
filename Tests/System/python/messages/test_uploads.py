"""What an uploaded file loses."""
import os
import struct

import httpx
from harness.machine import upload


def box(kind, *parts):
    return struct.pack(">I", 8 + sum(map(len, parts))) + kind + b"".join(parts)


def test_a_film_loses_its_place_whatever_it_is_called(club):
    # The larger one goes through a temporary file, and its place lies across two pieces.
    for size in 100, (256 << 10) - 56:
        start = box(b"ftyp", b"isom\0\0\0\0") + box(b"mdat", os.urandom(size))
        film = start + box(b"moov", box(b"udta", box(b"\xa9xyz", b"+48.2001+016.3002/")))
        [file] = upload(club.member, club.channel, film)["attachments"]
        assert file["size"] == len(film)
        assert httpx.get(file["url"], trust_env=False).content == start + box(b"moov", box(b"udta", box(b"free", bytes(18))))
