"""A channel that people write in without a browser, for benchmarks."""

import http.client
import itertools
import json
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager

from .nodes import Node
from .people import PASSWORD, PLAIN, Person

NO_LIMITS = ["--set", "rate_limits.enabled=off"]
WORDS = "the hut has **nine** places left and the snow on the southern ridge is firm until noon".split()
# Requests under way at a time: each waits for its commit.
WIDTH = 16


class Talk:
    """A community of three writers and a reader, with one channel."""

    def __init__(self, node: Node):
        self._port = node.client
        self._written: list[int] = []
        accounts = ({"username": name, "password": PASSWORD, "return_token": True} for name in ("jonas", "maren", "aylin", "reader"))
        *self._writers, reader = (self._call(None, "/auth/register", account)["token"] for account in accounts)
        owner, *guests = self._writers
        guild = self._call(owner, "/guilds", {"name": "Hut Club"})["id"]
        self._channel = f"/channels/{self._call(owner, f'/guilds/{guild}/channels')[0]['id']}"
        code = self._call(owner, f"{self._channel}/invites", {})["code"]
        for guest in (*guests, reader):
            self._call(guest, f"/invites/{code}", {})
        self.address = self._channel.replace("/channels", f"/channels/{guild}")

    @property
    def count(self) -> int:
        """The number of messages that the server has stored."""
        return len(self._written)

    @property
    def last(self) -> int:
        """The id of the newest message."""
        return max(self._written)

    def admit(self, person: Person) -> None:
        """Logs a browser in as the reader, who has read everything, without loading the client."""
        person.page.goto(PLAIN)
        person.call("POST", "/auth/login", {"login": "reader", "password": PASSWORD})
        person.call("POST", f"{self._channel}/messages/{self.last}/ack", {"token": None})

    def fill(self, count: int) -> None:
        with ThreadPoolExecutor(WIDTH) as pool:
            list(pool.map(self._write, (range(lane, count, WIDTH) for lane in range(WIDTH))))

    @contextmanager
    def flowing(self, rate: float) -> Iterator[None]:
        """Writes so many messages a second meanwhile, or as many as the server takes."""
        start, over = time.monotonic(), threading.Event()

        def turns(lane: int) -> Iterator[int]:
            for turn in itertools.count(lane, WIDTH):
                if over.wait(start + turn / rate - time.monotonic()):
                    return
                yield turn

        with ThreadPoolExecutor(WIDTH) as pool:
            lanes = pool.map(self._write, map(turns, range(WIDTH)))
            try:
                yield
            finally:
                over.set()
            list(lanes)

    def _write(self, turns: Iterator[int]) -> None:
        with self._connect() as line:
            for index in turns:
                text = " ".join(WORDS[(index * 7 + place * 5) % len(WORDS)] for place in range(4 + index * 31 % 60))
                writer = self._writers[index // 2 % len(self._writers)]
                self._written.append(int(ask(line, writer, f"{self._channel}/messages", {"content": text})["id"]))

    def _connect(self) -> closing:
        return closing(http.client.HTTPConnection("127.0.0.1", self._port, timeout=60))

    def _call(self, token: str | None, path: str, body: dict | None = None):
        with self._connect() as line:
            return ask(line, token, path, body)


def ask(line: http.client.HTTPConnection, token: str | None, path: str, body: dict | None, method: str = "POST"):
    """Sends the body, or gets the path when there is none."""
    headers = {"Content-Type": "application/json", **({"Authorization": token} if token else {})}
    method, data = ("GET", None) if body is None else (method, json.dumps(body).encode())
    line.request(method, f"/api/v10{path}", data, headers)
    answer = line.getresponse()
    text = answer.read()
    if answer.status >= 400:
        raise RuntimeError(f"{method} {path}: {answer.status} {text.decode()}")
    return json.loads(text or "null")
