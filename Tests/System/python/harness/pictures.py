"""The smallest pictures."""
import base64
import math
import struct
import zlib

PICTURE = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg=="
PNG = base64.b64decode(PICTURE)
# 128 by 64 pixels, red on the left and blue on the right. Made by heif-enc.
HEIC = base64.b64decode("""
AAAAHGZ0eXBoZWljAAAAAG1pZjFoZWljbWlhZgAAAUJtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAAImlsb2MA
AAAAREAAAQABAAAAAAFmAAEAAAAAAAAAKAAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGh2YzEAAAAAwmlwcnAAAACkaXBjbwAAAHhodmNDAQNwAAAAAAAAAAAA
HvAA/P34+AAADwMgAAEAGEABDAH//wNwAAADAJAAAAMAAAMAHroCQCEAAQArQgEBA3AAAAMAkAAAAwAAAwAeoBAgQWW6kkprm4EBAwIAAAMAAgAAAwACECIAAQAHRAHB
crAiQAAAABRpc3BlAAAAAAAAAIAAAABAAAAAEHBpeGkAAAAAAwgICAAAABZpcG1hAAAAAAAAAAEAAQOBAoMAAAAwbWRhdAAAACQoAa8ZgPd8hTf/+KGH/mta/6/BXita
7//cdrX62zX/hxPRrJg=
""")
AVIF = base64.b64decode("""
AAAAHGZ0eXBhdmlmAAAAAGF2aWZtaWYxbWlhZgAAAOptZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAAImlsb2MA
AAAAREAAAQABAAAAAAEOAAEAAAAAAAAALwAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGF2MDEAAAAAamlwcnAAAABLaXBjbwAAABNjb2xybmNseAACAAIABoAA
AAAMYXYxQ4EADAAAAAAUaXNwZQAAAAAAAACAAAAAQAAAABBwaXhpAAAAAAMICAgAAAAXaXBtYQAAAAAAAAABAAEEgYIDhAAAADdtZGF0EgAKCRgZf/7BAgIGhDIgFYAN
NNNCALTbeqSvOucND854Tj2a/6mu8sKg93ZlvzA=
""")


def png(width: int, height: int) -> bytes:
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    lines = b"".join(b"\0" + bytes((200, 120 * y // height, 90)) * width for y in range(height))
    header = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", zlib.compress(lines)) + chunk(b"IEND", b"")


def grey_jpeg(width=8, height=8):
    """A data URI. Each Huffman table has one code, so a block takes two zero bits."""
    def segment(marker, body):
        return bytes([0xFF, marker]) + struct.pack("!H", len(body) + 2) + body

    blocks = math.ceil(width / 8) * math.ceil(height / 8)
    parts = [b"\xff\xd8", segment(0xDB, b"\0" + b"\1" * 64), segment(0xC0, struct.pack("!BHH4B", 8, height, width, 1, 1, 0x11, 0)),
             *(segment(0xC4, bytes([table, 1]) + bytes(16)) for table in (0, 0x10)), segment(0xDA, bytes([1, 1, 0, 0, 63, 0])),
             bytes(math.ceil(blocks / 4)), b"\xff\xd9"]
    return "data:image/jpeg;base64," + base64.b64encode(b"".join(parts)).decode()
