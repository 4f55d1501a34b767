"""The mock of Discord's gateway: sessions, their sequence numbers, and resuming at an address of its own."""
import base64
import hashlib
import json
import secrets
import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from io import BufferedIOBase

from mocks.discord_http import Answer, Json, Request, Server

# After these close codes a client must identify again.
ENDS_SESSION = 4007, 4009


def send_frame(connection: socket.socket, opcode: int, data: bytes) -> None:
    size = len(data)
    length = bytes([size]) if size < 126 else b"\x7e" + size.to_bytes(2, "big") if size < 1 << 16 else b"\x7f" + size.to_bytes(8, "big")
    with suppress(OSError):
        connection.sendall(bytes([0x80 | opcode]) + length + data)


def send(connection: socket.socket, payload: Json) -> None:
    send_frame(connection, 1, json.dumps({"t": None, "s": None, "d": None} | payload).encode())


def hang_up(connection: socket.socket, code: int | None = None) -> None:
    if code:
        send_frame(connection, 8, code.to_bytes(2, "big"))
    with suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


def payloads(input: BufferedIOBase) -> Iterator[Json]:
    """Until a frame is no text."""
    with suppress(OSError):
        while len(head := input.read(2)) == 2 and head[0] == 0x81:
            length = head[1] & 0x7F if head[1] & 0x7F < 126 else int.from_bytes(input.read(2), "big")
            mask = input.read(4)
            yield json.loads(bytes(byte ^ mask[index % 4] for index, byte in enumerate(input.read(length))))


@dataclass
class Session:
    connection: socket.socket | None
    events: list[Json] = field(default_factory=list)
    # It answers every resume.
    close_code: int | None = None

    def dispatch(self, name: str, data: Json) -> None:
        self.events.append({"op": 0, "t": name, "s": len(self.events) + 1, "d": data})
        if self.connection:
            send(self.connection, self.events[-1])


class Gateway:
    """`ready` gives the READY for a token, or None if the token is wrong."""

    def __init__(self, lock: threading.RLock, ready: Callable[[str], Json | None]) -> None:
        self.lock, self.ready = lock, ready
        self.sessions: dict[str, Session] = {}
        # Sessions that began, that were resumed, and connections to the resume address.
        self.identified = self.resumed = self.resume_attempts = 0
        self.resume_address_is_down = False
        self.resume_server = Server(self.answer_at_resume_address)

    @property
    def sockets(self) -> list[socket.socket]:
        with self.lock:
            return [one.connection for one in self.sessions.values() if one.connection]

    def dispatch(self, name: str, data: Json) -> None:
        with self.lock:
            for session in self.sessions.values():
                session.dispatch(name, data)

    def close(self, code: int | None = None) -> None:
        """Closes the connections. A resume gets what was missed, unless the code ends the session."""
        with self.lock:
            for session in self.sessions.values():
                if session.connection:
                    hang_up(session.connection, code)
                    session.connection, session.close_code = None, code if code in ENDS_SESSION else None

    def ask_to_reconnect(self) -> None:
        with self.lock:
            for connection in self.sockets:
                send(connection, {"op": 7})

    def answer_at_resume_address(self, request: Request) -> Answer | None:
        with self.lock:
            self.resume_attempts += 1
        if self.resume_address_is_down:
            return 503, None
        self.serve(request)
        return None

    def serve(self, request: Request) -> None:
        """Returns when the connection has ended."""
        connection, key = request.connection, request.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
        accept = base64.b64encode(hashlib.sha1(key.encode()).digest()).decode()
        connection.sendall(f"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: {accept}\r\n\r\n".encode())
        send(connection, {"op": 10, "d": {"heartbeat_interval": 41_250}})
        for payload in payloads(request.input):
            with self.lock:
                self.receive(connection, payload["op"], payload.get("d") or {})
        with self.lock:
            for session in self.sessions.values():
                if session.connection is connection:
                    session.connection = None

    def receive(self, connection: socket.socket, opcode: int, data: Json) -> None:
        if opcode == 1:
            send(connection, {"op": 11})
        elif opcode not in (2, 6):
            hang_up(connection, 4001)
        elif not (ready := self.ready(data["token"])):
            hang_up(connection, 4004)
        elif opcode == 2:
            self.identified += 1
            name = secrets.token_hex(16)
            self.sessions[name] = Session(connection)
            self.sessions[name].dispatch("READY", ready | {"session_id": name, "resume_gateway_url": self.resume_server.url.replace("http", "ws")})
        elif not (session := self.sessions.get(data["session_id"])):
            send(connection, {"op": 9, "d": False})
        elif session.close_code or data["seq"] > len(session.events):
            hang_up(connection, session.close_code or 4007)
        else:
            self.resumed += 1
            session.connection = connection
            for event in session.events[data["seq"]:]:
                send(connection, event)
            session.dispatch("RESUMED", {})
