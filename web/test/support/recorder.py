"""A proxy before a node that records the requests of its clients, over HTTP and over the gateway."""

import json
import socket
import socketserver
import threading
import zlib
from contextlib import suppress
from http.client import parse_headers


class Recorder(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, target: int):
        super().__init__(("127.0.0.1", 0), Connection)
        self.target, self.client = target, self.server_address[1]
        # Each is its method, its address and its headers.
        self.requests: list[tuple] = []
        self.payloads: list[dict] = []
        self.is_open = True
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def verify_request(self, *_) -> bool:
        return self.is_open

    def server_close(self) -> None:
        self.shutdown()
        super().server_close()


class Connection(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with suppress(OSError, EOFError), socket.create_connection(("127.0.0.1", self.server.target)) as self.node:
            threading.Thread(target=self.respond, daemon=True).start()
            while True:
                method, address, _ = self.readline().decode().split()
                headers = parse_headers(self)
                self.server.requests.append((method, address, headers))
                self.read(int(headers.get("Content-Length", 0)))
                while "Upgrade" in headers:
                    self.read_frame()

    def respond(self) -> None:
        with suppress(OSError):
            while data := self.node.recv(65536):
                self.request.sendall(data)
        with suppress(OSError):
            self.request.shutdown(socket.SHUT_RDWR)

    def forward(self, data: bytes) -> bytes:
        if not data:
            self.node.shutdown(socket.SHUT_RDWR)
            raise EOFError
        self.node.sendall(data)
        return data

    def readline(self, limit: int = -1) -> bytes:
        return self.forward(self.rfile.readline(limit))

    def read(self, count: int) -> bytes:
        return self.forward(self.rfile.read(count)) if count else b""

    def read_frame(self) -> None:
        flags, size = self.read(2)
        size = int.from_bytes(self.read(2 if size == 0xFE else 8), "big") if size >= 0xFE else size & 0x7F
        mask = self.read(4)
        data = bytes(byte ^ mask[index % 4] for index, byte in enumerate(self.read(size)))
        if flags & 0x40:
            data = zlib.decompressobj(-15).decompress(data + b"\0\0\xff\xff")
        if flags & 0x0F == 1:
            self.server.payloads.append(json.loads(data))
