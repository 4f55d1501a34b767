"""For tests: a server on loopback that answers like KLIPY's GIF API, and small GIFs."""
import json
import secrets
import struct
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit


def gif(width: int = 4, height: int = 3, shade: int = 0) -> bytes:
    """Two frames, each in one colour."""
    # Every second code clears the table, so all codes keep 8 bits.
    codes = b"\x80" + b"\x80".join([b"\0" * 120] * (width * height // 120) + [b"\0" * (width * height % 120)]) + b"\x81"
    pixels = b"".join(bytes([len(codes[at:at + 255])]) + codes[at:at + 255] for at in range(0, len(codes), 255))
    frames = [b"!\xf9\x04\0\x32\0\0\0," + struct.pack("<4HB", 0, 0, width, height, 0x86) + bytes(colour).ljust(384, b"\0")
              + b"\x07" + pixels + b"\0" for colour in ((shade % 256, 120, 200), (shade % 256, 140, 160))]
    return b"GIF89a" + struct.pack("<2H3B", width, height, 0, 0, 0) + b"".join(frames) + b";"


class Klipy(ThreadingHTTPServer):
    """`options` point a node at it, and `requests` has each API request's path and query. `answer` replaces the next responses."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.key, self.url = secrets.token_hex(16), f"http://127.0.0.1:{self.server_port}"
        self.options = ["--set", f"gifs.api_url={self.url}", "--set", f"gifs.api_key={self.key}"]
        self.requests: list[tuple[str, dict[str, str]]] = []
        self.answer: tuple[int, bytes] | None = None
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self) -> None:
        self.shutdown()
        self.server_close()

    def item(self, title: str, number: int = 0) -> dict[str, object]:
        files = {size: {"gif": {"url": f"{self.url}/{size}/{number}.gif", "width": 160, "height": 90 + number % 3 * 40, "size": 1}}
                 for size in ("hd", "md", "sm", "xs")}
        return {"id": number, "slug": f"gif-{number}", "title": title, "type": "gif", "file": files}


class Handler(BaseHTTPRequestHandler):
    server: Klipy

    def do_GET(self) -> None:
        status, body = self.response()
        self.send_response(status)
        self.send_header("Content-Type", "image/gif" if body.startswith(b"GIF") else "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def response(self) -> tuple[int, bytes]:
        address = urlsplit(self.path)
        if address.path.endswith(".gif"):
            number = int(address.path.split("/")[-1][:-4])
            return 200, gif(160, 90 + number % 3 * 40, number * 37)
        query = dict(parse_qsl(address.query))
        self.server.requests.append((address.path, query))
        if self.server.answer:
            return self.server.answer
        if address.path != f"/api/v1/{self.server.key}/gifs/{'search' if 'q' in query else 'trending'}":
            return 404, b'{"result": false}'
        page, size = int(query["page"]), int(query["per_page"])
        items = [self.server.item(f"{query.get('q', 'trending')} {number}", number) for number in range((page - 1) * size, page * size)]
        return 200, json.dumps({"result": True, "data": {"data": items, "current_page": page, "per_page": size, "has_next": page < 2}}).encode()

    def log_message(self, format: str, *arguments: object) -> None:
        pass
