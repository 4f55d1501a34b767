"""Clients that keep writing while machines die."""
import http.client
import itertools
import json
import secrets
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from functools import partial
from typing import Any

from nodes import wait_for

API = "/api/v10"
GUILDS = 12


def request(address: str, method: str, path: str, token: str = "", body: object = None) -> tuple[int, Any]:
    """The status and the body; status 0 without a response. A body of bytes is sent as a message's file."""
    kind, data = "application/json", None
    if isinstance(body, bytes):
        kind = "multipart/form-data; boundary=boundary"
        data = b'--boundary\r\nContent-Disposition: form-data; name="files[0]"; filename="a.bin"\r\n\r\n%b\r\n--boundary--\r\n' % body
    elif body is not None:
        data = json.dumps(body).encode()
    try:
        with closing(http.client.HTTPConnection(address, 8080, timeout=40)) as connection:
            connection.request(method, path, data, {"Content-Type": kind} | ({"Authorization": token} if token else {}))
            response = connection.getresponse()
            content = response.read()
            return response.status, json.loads(content) if "json" in response.getheader("Content-Type", "") else content
    except (OSError, http.client.HTTPException):
        return 0, None


class Load:
    """A sender in each of twelve guilds, so that every node owns some. Requests go to `addresses` in turn, as through a load balancer."""

    def __init__(self, addresses: list[str]) -> None:
        self.addresses, self.turns, self.token = addresses, itertools.count(), ""
        self.stopped, self.pool = threading.Event(), ThreadPoolExecutor(GUILDS + 8)
        # For each worker, the times at which its steps ended.
        self.progress: dict[Future[None], list[float]] = {}
        self.owner = self.register()
        self.token = self.owner["token"]
        self.guilds = [self.call("POST", "/guilds", {"name": "Club"})["id"] for _ in range(GUILDS)]
        # The ids of the acknowledged messages, by channel.
        self.messages: dict[str, list[str]] = {self.new_channel(guild): [] for guild in self.guilds}

    def __enter__(self) -> "Load":
        for channel in self.messages:
            self.repeat(partial(self.send, channel), 0.2)
        return self

    def __exit__(self, failure: object, *_: object) -> None:
        self.stopped.set()
        self.pool.shutdown()
        for worker in () if failure else self.progress:
            worker.result()

    def ask(self, method: str, path: str, body: object = None, token: str | None = None) -> tuple[int, Any]:
        """Retries while no node answers, or one is unavailable."""
        def attempt() -> tuple[int, Any] | None:
            addresses = self.addresses
            answer = request(addresses[next(self.turns) % len(addresses)], method, API + path, self.token if token is None else token, body)
            return None if answer[0] in (0, 503) else answer

        return wait_for(f"{method} {path}", attempt, 180, interval=0.2)

    def call(self, method: str, path: str, body: object = None, token: str | None = None) -> Any:
        status, content = self.ask(method, path, body, token)
        assert status < 300, f"{method} {path}: {status} {content}"
        return content

    def register(self) -> Any:
        # A retry is refused if the first try has taken the name.
        for _ in range(3):
            status, session = self.ask("POST", "/auth/register", {"username": f"p{secrets.token_hex(6)}", "password": secrets.token_hex(), "return_token": True}, "")
            if status < 300:
                return session
        raise RuntimeError(f"cannot register: {status} {session}")

    def refresh(self) -> None:
        """An access token lasts only 15 minutes."""
        self.owner = self.call("POST", "/auth/refresh", {"refresh_token": self.owner["refresh_token"]}, "")
        self.token = self.owner["token"]

    def new_channel(self, guild: str) -> str:
        return self.call("POST", f"/guilds/{guild}/channels", {"name": "talk"})["id"]

    def send(self, channel: str) -> None:
        text = str(len(self.messages[channel]))
        self.messages[channel].append(self.call("POST", f"/channels/{channel}/messages", {"content": text, "nonce": text, "enforce_nonce": True})["id"])

    def repeat(self, step: Callable[[], None], pause: float) -> None:
        times: list[float] = []

        def work() -> None:
            while not self.stopped.wait(pause):
                step()
                times.append(time.monotonic())

        self.progress[self.pool.submit(work)] = times

    def wait_for_progress(self) -> None:
        """Waits until every worker has finished three more steps."""
        for worker, count in [(worker, len(times)) for worker, times in self.progress.items()]:
            wait_for("the load to go on", lambda: worker.result() if worker.done() else len(self.progress[worker]) >= count + 3, 180)
        self.refresh()
