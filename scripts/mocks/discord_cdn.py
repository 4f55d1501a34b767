"""The mock of Discord's CDN: uploads behind signed links, and pictures by id."""
import base64
import hmac
import mimetypes
import secrets
import struct
import threading
import time
from collections import Counter
from pathlib import PurePosixPath

from mocks.discord_http import Answer, Request


def chunk(name: bytes, data: bytes) -> bytes:
    return name + struct.pack("<I", len(data)) + data + bytes(len(data) % 2)


def webp_pixel(red: int) -> bytes:
    """A lossless frame. Its five prefix codes have one symbol each, so the pixel itself takes no bit."""
    codes = sum((0b101 | symbol << 3) << 11 * index for index, symbol in enumerate([0, red, 0, 255, 0]))
    return chunk(b"VP8L", b"\x2f" + bytes(4) + (codes << 3).to_bytes(9, "little"))


def gif_pixel(colour: int) -> bytes:
    return b"!\xf9\x04" + struct.pack("<BHBB", 0, 20, 0, 0) + b"," + struct.pack("<4HBBBHB", 0, 0, 1, 1, 0, 2, 2, 4 | colour << 3 | 5 << 6, 0)


PNG = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==")
GIF = b"GIF89a" + struct.pack("<HHBBB", 1, 1, 0x80, 0, 0) + b"\xff\0\0\0\0\xff" + gif_pixel(0) + gif_pixel(1) + b";"
WEBP = chunk(b"RIFF", b"WEBP" + webp_pixel(255))
ANIMATED_WEBP = chunk(b"RIFF", b"WEBP" + chunk(b"VP8X", b"\x02" + bytes(9)) + chunk(b"ANIM", bytes(6))
                      + b"".join(chunk(b"ANMF", bytes(12) + b"\xc8\0\0\x02" + webp_pixel(red)) for red in (255, 0)))
# It only names its format, and has no track.
MP4 = b"".join(struct.pack(">I", 4 + len(box)) + box for box in (b"ftypmp42\0\0\0\0mp42isom", b"mdat"))


def content_type(name: str) -> str:
    return "image/webp" if name.endswith(".webp") else mimetypes.guess_type(name)[0] or "application/octet-stream"


class CDN:
    def __init__(self) -> None:
        self.lock, self.key = threading.Lock(), secrets.token_bytes(16)
        # By path. One below /attachments needs its signature.
        self.files: dict[str, bytes] = {}
        # "png", "gif" or "webp" by a picture's id or hash. Any other picture exists too, as one that was uploaded as a GIF.
        self.uploaded_as: dict[str, str] = {}
        # So many of the next requests get a 503; `math.inf` lasts.
        self.outage: float = 0
        # Seconds before each answer.
        self.latency = 0.0
        # Requests by path, and the most that ran at once.
        self.counts, self.peak, self.running = Counter[str](), 0, 0

    def signed(self, path: str, end: int) -> str:
        return f"{path}?ex={end:x}&is={end - 86_400:x}&hm={self.signature(path, f'{end:x}')}&"

    def signature(self, path: str, end: str) -> str:
        return hmac.new(self.key, f"{path} {end}".encode(), "sha256").hexdigest()

    def answer(self, request: Request) -> Answer:
        with self.lock:
            is_down, self.outage = self.outage > 0, max(0, self.outage - 1)
            self.counts[request.path] += 1
            self.running += 1
            self.peak = max(self.peak, self.running)
        time.sleep(self.latency)
        with self.lock:
            self.running -= 1
        if is_down:
            return 503, b"upstream connect error"
        found = self.upload(request) if request.path.startswith("/attachments/") else self.files.get(request.path) or self.picture(request)
        return (found, None) if isinstance(found, int) else (200, found, {"Content-Type": content_type(request.path)})

    def upload(self, request: Request) -> bytes | int:
        end = request.query.get("ex", "0")
        is_valid = request.query.get("hm") == self.signature(request.path, end) and int(end, 16) > time.time()
        return self.files.get(request.path, 404) if is_valid else 404

    def picture(self, request: Request) -> bytes | int:
        path = PurePosixPath(request.path)
        original = self.uploaded_as.get(path.stem, "gif")
        match path.suffix:
            case ".png":
                return PNG
            case ".gif":
                return GIF if original == "gif" else 415
            case ".webp":
                return ANIMATED_WEBP if original != "png" and request.query.get("animated") == "true" else WEBP
        return 404
