"""A cluster of Flux, with people in guilds of ten."""
import json
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager

from benchmarks.peers.sockets import Line, frame
from benchmarks.scaling.clients import Clients, Request
from benchmarks.scaling.database import Database, counting_statements
from benchmarks.scaling.meter import Reading
from benchmarks.scaling.server import MEMBERS, Member, Server
from benchmarks.setup import Setup, read_people
from harness.client import Client
from nodes import Cluster, process_tree, wait_for

PAGE = 50


def payload(op: int, data: object) -> bytes:
    return frame(json.dumps({"op": op, "d": data}))


class Flux(Server):
    heartbeat = payload(1, None)

    def __init__(self, cluster: Cluster, database: Database, clients: Clients) -> None:
        super().__init__(len(cluster.nodes), clients)
        self.cluster, self.database = cluster, database
        # Two people of each guild, with their DM as the channel.
        self.partners: list[Member] = []

    def connect(self, sessions: int) -> None:
        people = read_people(self.cluster.provision(sessions, sessions // MEMBERS, MEMBERS))
        requests = []
        for number, person in enumerate(people):
            line = Line(self.clients.connect(self.cluster.nodes[number % self.nodes].client)).upgrade("/?v=10&requests=1")
            self.members.append(Member(line.socket, person["channel_ids"][0]))
            identify = {"token": person["access_token"], "lazy_members": True, "watch": person["channel_ids"]}
            requests.append(Request(line.socket, payload(2, identify), {b'"t":"READY"': 1}))
            if len(requests) == 100 or person is people[-1]:
                self.clients.in_bursts(requests, len(requests))
                requests.clear()
        for first in range(0, sessions, MEMBERS):
            opener = Client(self.cluster.nodes[0].url, people[first]["access_token"])
            channel = opener.post("/users/@me/channels", {"recipient_id": people[first + 1]["user_id"]})["id"]
            self.partners += [Member(member.connection, channel) for member in self.members[first:first + 2]]
        # A DM's first message opens it for the other person, which is no part of the steady cost.
        self.clients.in_bursts([self.message(sender, 2) for sender in self.partners], 100)

    def message(self, sender: Member, readers: int) -> Request:
        return Request(sender.connection, payload(100, self.content(sender)), {b'"t":"MESSAGE_CREATE"': readers, b'"op":101': 1})

    def direct_messages(self, count: int) -> list[Request]:
        return [self.message(sender, 2) for sender in self.pick(count, self.partners)]

    def pages(self, readers: Sequence[Member]) -> list[Request]:
        return [Request(reader.connection, payload(103, {"nonce": "1", "type": "messages", "channel_id": reader.channel, "limit": PAGE}),
                        {b'"status":200': 1, b'"content":': PAGE}) for reader in readers]

    def reading(self) -> Reading:
        nodes = dict.fromkeys(process_tree([node.process.pid for node in self.cluster.nodes]), "nodes")
        return Reading(nodes | self.database.processes(), self.database.statements())

    def wait_until_stored(self) -> None:
        wait_for("the search index", lambda: self.database.indexed() == self.sent, 60, interval=0.1)


@contextmanager
def start_flux(setup: Setup, nodes: int, settings: Sequence[str] = ()) -> Iterator[Flux]:
    with (counting_statements(setup.flux) as original, setup.cluster(nodes, settings, original=original) as cluster,
          closing(Database(cluster.database)) as database, closing(Clients()) as clients):
        yield Flux(cluster, database, clients)
