"""Many connections that send prepared requests, and count what comes back. It knows no protocol, so all servers get the same load."""
import random
import select
import socket
import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from benchmarks.setup import require


class Request(NamedTuple):
    connection: socket.socket
    data: bytes
    # How often each of these byte strings must arrive because of it, on all connections together.
    results: Mapping[bytes, int]


class Clients:
    def __init__(self) -> None:
        self.poller = select.epoll()
        self.connections: dict[int, socket.socket] = {}
        # The end of each connection's last read, because a result may be split between two.
        self.tails: dict[int, bytes] = {}
        self.awaited: Counter[bytes] = Counter()

    def close(self) -> None:
        self.poller.close()
        for connection in self.connections.values():
            connection.close()

    def connect(self, port: int) -> socket.socket:
        connection = socket.create_connection(("127.0.0.1", port), 60)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        connection.settimeout(None)
        self.connections[connection.fileno()] = connection
        self.poller.register(connection, select.EPOLLIN)
        return connection

    def read(self) -> None:
        for descriptor, _ in self.poller.poll(0, len(self.connections)):
            data = self.connections[descriptor].recv(1 << 16)
            require(data, "a server closed a connection")
            tail = self.tails.get(descriptor, b"")
            data = tail + data
            if (error := data.find(b'"error"')) >= 0:
                raise RuntimeError(f"a request failed: {data[error:error + 200]!r}")
            for result in self.awaited:
                self.awaited[result] -= data.count(result, max(0, len(tail) - len(result) + 1))
            self.tails[descriptor] = data[-32:]

    def send(self, request: Request) -> None:
        self.awaited.update(request.results)
        request.connection.sendall(request.data)

    def finish(self) -> None:
        deadline = time.monotonic() + 60
        while any(count > 0 for count in self.awaited.values()):
            require(time.monotonic() < deadline, f"these did not arrive: {dict(+self.awaited)}")
            # If it waited on the sockets, the server would pay for waking it, which no server does for a client on another machine.
            time.sleep(0.003)
            self.read()
        require(not any(self.awaited.values()), f"these arrived too often: {dict(-self.awaited)}")
        self.awaited.clear()

    def in_bursts(self, requests: Sequence[Request], size: int) -> None:
        """Sends so many at once, and waits for their results."""
        for first in range(0, len(requests), size):
            for request in requests[first:first + size]:
                self.send(request)
            self.finish()

    def at_rate(self, requests: Sequence[Request], rate: float, after_last: Callable[[], None] = lambda: None) -> None:
        """Sends so many a second at random moments, however late their results are."""
        chance = random.Random(len(requests))
        due = last_read = time.monotonic()
        for request in requests:
            due += chance.expovariate(rate)
            if time.monotonic() > last_read + 0.005:
                self.read()
                last_read = time.monotonic()
            time.sleep(max(0, due - time.monotonic()))
            self.send(request)
        after_last()
        self.finish()
