"""A push service on loopback."""
import base64
import json
import queue
import secrets
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import http_ece
import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from harness.client import TIMEOUT, Client

PATH = "/users/@me/push"


def encode(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def decode(text):
    return base64.urlsafe_b64decode(text + "==")


def log_in_again(person):
    """The same person on another device."""
    other = Client(person.url)
    other.token = other.post("/auth/login", {"login": person.name, "password": person.password, "return_token": True})["token"]
    return other


class Service(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.arrived.put((self.headers, self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response(self.server.statuses.pop(0) if self.server.statuses else 201)
        self.send_header("Content-Length", "0")
        self.end_headers()


class Device(HTTPServer):
    """A device with a push service of its own, which answers with `statuses` and then with 201."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Service)
        self.arrived, self.statuses = queue.Queue(), []
        self.key, self.secret = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)
        self.origin = f"http://127.0.0.1:{self.server_port}"
        point = self.key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
        self.subscription = {"endpoint": f"{self.origin}/topic?up=1", "keys": {"p256dh": encode(point), "auth": encode(self.secret)}}

    def receive(self):
        self.headers, self.body = self.arrived.get(timeout=TIMEOUT)
        assert len(self.body) <= 4096
        return json.loads(http_ece.decrypt(self.body, private_key=self.key, auth_secret=self.secret, version="aes128gcm"))


@pytest.fixture
def device():
    with Device() as one:
        threading.Thread(target=one.serve_forever, args=(0.02,), daemon=True).start()
        yield one
        one.shutdown()
