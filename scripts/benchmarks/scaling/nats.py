"""A cluster of NATS, whose JetStream stores every message on every node."""
import json
import os
import subprocess
import tempfile
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks.scaling.clients import Clients, Request
from benchmarks.scaling.meter import Reading
from benchmarks.scaling.server import MEMBERS, Member, Server
from benchmarks.setup import require
from nodes import free_port, wait_for

# Debian puts it outside a user's PATH.
PROGRAM = "/usr/sbin/nats-server"
CONNECT = b'CONNECT {"verbose":false,"headers":true}\r\n'


class Node(NamedTuple):
    process: int
    client: int
    monitor: int

    def jetstream(self) -> dict[str, Any]:
        with suppress(OSError), urllib.request.urlopen(f"http://127.0.0.1:{self.monitor}/jsz", timeout=5) as response:
            return json.load(response)
        return {}


class Nats(Server):
    heartbeat = b"PONG\r\n"

    def __init__(self, cluster: list[Node], clients: Clients) -> None:
        super().__init__(len(cluster), clients)
        self.cluster = cluster

    def connect(self, sessions: int) -> None:
        requests = []
        for number in range(sessions):
            member = Member(self.clients.connect(self.cluster[number % self.nodes].client), f"chat.{number // MEMBERS}")
            subscriptions = f"SUB {member.channel} 1\r\nSUB inbox.{member.connection.fileno()} 2\r\nPING\r\n"
            requests.append(Request(member.connection, CONNECT + subscriptions.encode(), {b"PONG\r\n": 1}))
            self.members.append(member)
        self.clients.in_bursts(requests, 100)
        stream = json.dumps({"name": "chat", "subjects": ["chat.*"], "storage": "file", "num_replicas": self.nodes})
        connection = self.members[0].connection
        creation = f"PUB $JS.API.STREAM.CREATE.chat inbox.{connection.fileno()} {len(stream)}\r\n{stream}\r\n"
        self.clients.in_bursts([Request(connection, creation.encode(), {b'"created"': 1})], 1)

    def message(self, sender: Member, readers: int) -> Request:
        content = self.content(sender)
        headers, body = f"NATS/1.0\r\nNats-Msg-Id: {content['nonce']}\r\n\r\n", json.dumps(content)
        command = f"HPUB {sender.channel} inbox.{sender.connection.fileno()} {len(headers)} {len(headers + body)}\r\n{headers}{body}\r\n"
        return Request(sender.connection, command.encode(), {b'"content":': readers, b'"seq":': 1})

    def reading(self) -> Reading:
        return Reading({node.process: "nodes" for node in self.cluster})

    def wait_until_stored(self) -> None:
        wait_for("every copy", lambda: all(node.jetstream().get("messages") == self.sent for node in self.cluster), interval=0.1)


@contextmanager
def start_nats(nodes: int) -> Iterator[Nats]:
    require(os.environ.get("BENCH_IS_ISOLATED"), "NATS runs only in a network namespace")
    with ExitStack() as stack:
        home = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="flux-nats-")))
        routes, cluster = [f"nats://127.0.0.1:{free_port()}" for _ in range(nodes)], []
        for number, route in enumerate(routes):
            client, monitor = free_port(), free_port()
            command = [PROGRAM, "--jetstream", "--store_dir", f"{home}/{number}", "--name", f"node{number}", "--log", f"{home}/{number}.log",
                       "--addr", "127.0.0.1", "--port", str(client), "--http_port", str(monitor)]
            if nodes > 1:
                command += ["--cluster_name", "bench", "--cluster", route, "--routes", ",".join(routes)]
            process = stack.enter_context(subprocess.Popen(command))
            stack.callback(process.kill)
            cluster.append(Node(process.pid, client, monitor))

        def is_ready() -> bool:
            states = [node.jetstream() for node in cluster]
            peers = [peer for state in states for peer in state.get("meta_cluster", {}).get("replicas", []) if peer["current"]]
            return all(states) and len(peers) == nodes - 1

        wait_for("JetStream", is_ready, interval=0.5)
        yield Nats(cluster, stack.enter_context(closing(Clients())))
