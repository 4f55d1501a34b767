"""What the rows need of a server, be it Flux or NATS."""
import random
import socket
from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Callable, Sequence
from typing import NamedTuple

from benchmarks.scaling.clients import Clients, Request
from benchmarks.scaling.meter import Reading, Usage, per_request
from benchmarks.scaling.text import sentences

MEMBERS = 10


class Member(NamedTuple):
    connection: socket.socket
    channel: str


class Server(ABC):
    """A cluster and its clients. Each channel has ten members, who are spread over all nodes."""

    heartbeat: bytes

    def __init__(self, nodes: int, clients: Clients) -> None:
        self.nodes, self.clients = nodes, clients
        self.members: list[Member] = []
        # Messages so far, which also numbers their nonces.
        self.sent = 0
        self.idle: Usage = defaultdict(float, seconds=1)
        self.chance, self.sentences = random.Random(0), sentences()

    @abstractmethod
    def connect(self, sessions: int) -> None:
        """Makes the `members`."""

    @abstractmethod
    def message(self, sender: Member, readers: int) -> Request:
        """Its results are the deliveries and the sender's acknowledgement."""

    @abstractmethod
    def reading(self) -> Reading: ...

    @abstractmethod
    def wait_until_stored(self) -> None:
        """Returns when the background work for all messages is done, and fails if any is missing."""

    def content(self, sender: Member) -> dict[str, str]:
        self.sent += 1
        return {"channel_id": sender.channel, "nonce": str(self.sent), "content": next(self.sentences)}

    def pick(self, count: int, among: Sequence[Member] = ()) -> list[Member]:
        """So many for each node."""
        return self.chance.choices(among or self.members, k=count * self.nodes)

    def messages(self, count: int) -> list[Request]:
        return [self.message(sender, MEMBERS) for sender in self.pick(count)]

    def cost(self, requests: Sequence[Request], send: Callable[[Sequence[Request]], None]) -> Usage:
        """Of one request, with its background work."""
        before = self.reading()
        send(requests)
        self.wait_until_stored()
        return per_request(self.reading().since(before), self.idle, len(requests))

    def cost_at_rate(self, requests: Sequence[Request], rate: int) -> Usage:
        """The rate is for each node."""
        return self.cost(requests, lambda all_: self.clients.at_rate(all_, rate * self.nodes))

    def cost_in_bursts(self, requests: Sequence[Request], size: int) -> Usage:
        """The size is for each node."""
        return self.cost(requests, lambda all_: self.clients.in_bursts(all_, size * self.nodes))
