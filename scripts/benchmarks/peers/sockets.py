"""Just enough of a WebSocket client to open many sessions, whose sockets a benchmark then holds or passes on."""
import json
import socket


def frame(text: str) -> bytes:
    """A text frame below 64 KiB. Its mask is zero, so that the payload can be changed in place."""
    payload = text.encode()
    length = bytes([0x80 | len(payload)]) if len(payload) < 126 else b"\xfe" + len(payload).to_bytes(2, "big")
    return b"\x81" + length + bytes(4) + payload


class Line:
    def __init__(self, connection: socket.socket) -> None:
        self.socket = connection
        # The bytes that the last `expect` read.
        self.answer = b""
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def upgrade(self, path: str) -> "Line":
        head = [f"GET {path} HTTP/1.1", "Host: 127.0.0.1", "Upgrade: websocket", "Connection: Upgrade", "Sec-WebSocket-Version: 13",
                f"Sec-WebSocket-Key: {'A' * 22}==", "\r\n"]
        self.socket.sendall("\r\n".join(head).encode())
        return self.expect("\r\n\r\n")

    def identify(self, token: str, lazy: bool) -> "Line":
        """Opens a person's session with Flux, and reads READY beyond its guilds."""
        return self.ask(json.dumps({"op": 2, "d": {"token": token, "lazy_members": lazy}}), '"read_state"')

    def ask(self, text: str, answer: str) -> "Line":
        self.socket.sendall(frame(text))
        return self.expect(answer)

    def expect(self, text: str) -> "Line":
        self.answer = b""
        while text.encode() not in self.answer:
            if not (more := self.socket.recv(1 << 20)):
                raise RuntimeError(f"the connection ended before {text!r}, after {self.answer[-300:]!r}")
            self.answer += more
        return self
