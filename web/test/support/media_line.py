"""A poor network in front of a media port. It also stands for a NAT router, as the node sees only this relay's ports."""

import random
import selectors
import socket
import threading
import time
from collections import deque
from contextlib import suppress

from .nodes import free_port


class MediaLine:
    """Relays UDP. `loss` and `delay` apply in each direction, and `bitrate` towards each browser. All can change at any time."""

    QUEUE_SECONDS = 0.4

    def __init__(self, target: int, host: str):
        """`target` is a port of the loopback. The relay's own are on `host`."""
        self.host, self.port, self.target = host, free_port(), target
        self.loss, self.delay, self.bitrate = 0.0, 0.0, 1e9
        self._chance, self._selector = random.Random(1), selectors.DefaultSelector()
        self._inner, self._queues, self._is_open = {}, {}, True
        self._gone = set()
        self._outer = self._listen(self.port, None)
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def change_ports(self) -> None:
        """Gives every browser a new address, as a router does that has restarted."""
        self._inner = {}

    def change_network(self) -> None:
        """The sockets that the browsers have used reach nothing any more. New ones work."""
        self._gone |= set(self._inner)
        self.change_ports()

    def close(self) -> None:
        self._is_open = False
        self._thread.join()
        for key in self._selector.get_map().values():
            key.fileobj.close()

    def _listen(self, port, browser):
        made = socket.socket(type=socket.SOCK_DGRAM)
        made.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4 << 20)
        made.bind((self.host, port))
        self._selector.register(made, selectors.EVENT_READ, browser)
        return made

    def _carry(self, data, way, bitrate):
        queue, earliest = self._queues.setdefault(way, deque()), time.monotonic() + self.delay
        due = max(earliest, queue[-1][0] if queue else 0) + 8 * (len(data) + 28) / bitrate
        if self._chance.random() >= self.loss and due - earliest < self.QUEUE_SECONDS:
            queue.append((due, data))

    def _run(self):
        while self._is_open:
            inner = self._inner
            due = min((queue[0][0] for queue in self._queues.values() if queue), default=time.monotonic() + 0.1)
            for key, _ in self._selector.select(due - time.monotonic()):
                data, sender = key.fileobj.recvfrom(2048)
                if sender in self._gone:
                    continue
                if key.fileobj is self._outer:
                    inner[sender] = inner.get(sender) or self._listen(0, sender)
                    self._carry(data, (inner[sender], ("127.0.0.1", self.target)), 1e9)
                elif inner.get(key.data) is key.fileobj:
                    self._carry(data, (self._outer, key.data), self.bitrate)
            for (door, receiver), queue in self._queues.items():
                while queue and queue[0][0] <= time.monotonic():
                    with suppress(OSError):
                        door.sendto(queue.popleft()[1], receiver)
