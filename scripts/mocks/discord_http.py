"""The mock of Discord's HTTP/1.1 server, which keeps connections and knows no route."""
import email.parser
import email.policy
import json
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from io import BufferedIOBase
from typing import Any
from urllib.parse import parse_qsl, urlsplit

Json = dict[str, Any]
# The status, bytes or JSON, and perhaps headers.
Answer = tuple[int, Any] | tuple[int, Any, dict[str, str]]
API = "/api/v10"


def refusal(status: int, code: int, message: str = "Refused") -> Answer:
    return status, {"message": message, "code": code}


@dataclass
class Request:
    """`target` has the query, and `path` has not. Neither has the API's prefix."""
    method: str
    target: str
    path: str
    query: dict[str, str]
    is_api: bool
    headers: Message
    body: Any
    files: dict[str, bytes]
    connection: socket.socket
    input: BufferedIOBase


class Server(ThreadingHTTPServer):
    """Listens on the loopback until `stop`. If `answer` gives None, the connection ends without an answer."""
    request_queue_size = 256

    def __init__(self, answer: Callable[[Request], Answer | None], port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), Handler)
        self.answer, self.url = answer, f"http://127.0.0.1:{self.server_port}"
        self.accepted = 0
        self.open: set[socket.socket] = set()
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def process_request(self, request: Any, client_address: Any) -> None:
        self.accepted += 1
        self.open.add(request)
        super().process_request(request, client_address)

    def shutdown_request(self, request: Any) -> None:
        self.open.discard(request)
        super().shutdown_request(request)

    def drop_connections(self) -> None:
        for connection in self.open.copy():
            with suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def stop(self) -> None:
        self.shutdown()
        self.server_close()
        # Or a client would reach this server in place of the next one on its port.
        self.drop_connections()


class Handler(BaseHTTPRequestHandler):
    server: Server
    protocol_version = "HTTP/1.1"
    # Or each body would wait 40 ms for the acknowledgement of its head.
    disable_nagle_algorithm = True

    def log_message(self, format: str, *arguments: Any) -> None:
        pass

    def handle(self) -> None:
        with suppress(ConnectionError):
            super().handle()

    def read_body(self) -> tuple[Any, dict[str, bytes]]:
        data, kind = self.rfile.read(int(self.headers.get("Content-Length", 0))), self.headers.get("Content-Type", "")
        if not kind.startswith("multipart/"):
            return json.loads(data or "{}"), {}
        form: Any = email.parser.BytesParser(policy=email.policy.HTTP).parsebytes(f"Content-Type: {kind}\r\n\r\n".encode() + data)
        parts = {part.get_param("name", header="content-disposition"): part.get_payload(decode=True) for part in form.iter_parts()}
        return json.loads(parts.pop("payload_json")), parts

    def respond(self, status: int, body: Any, headers: dict[str, str] | None = None) -> None:
        is_json = body is not None and not isinstance(body, bytes)
        data = json.dumps(body).encode() if is_json else body or b""
        usual = {} if status == 204 else {"Content-Length": str(len(data))} | ({"Content-Type": "application/json"} if is_json else {})
        self.send_response(status)
        for name, value in (usual | (headers or {})).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def serve(self) -> None:
        target = self.path.removeprefix(API)
        address, (body, files) = urlsplit(target), self.read_body()
        answer = self.server.answer(Request(self.command, target, address.path, dict(parse_qsl(address.query)), target != self.path, self.headers,
                                            body, files, self.connection, self.rfile))
        if answer:
            self.respond(*answer)
        else:
            self.close_connection = True

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = serve
