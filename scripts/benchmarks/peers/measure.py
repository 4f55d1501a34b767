"""Flux beside uWebSockets, with one meter for both."""
import json
import socket
import statistics
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from benchmarks.peers.sockets import Line, frame
from benchmarks.results import Figures
from benchmarks.setup import Setup, read_people, require, server_processes
from nodes import ROOT, free_port, processor_seconds, wait_for

PROGRAMS = ROOT / ".build/venv-peers/bin"


class Room(NamedTuple):
    processes: list[int]
    lines: list[Line]
    # Each server delivers it as about 1,000 bytes.
    message: bytes


def text(length: int) -> str:
    return ("^^" + "0" * 12).ljust(length, "x")


def connect(stack: ExitStack, port: int) -> Line:
    def attempt() -> Line | None:
        try:
            return Line(stack.enter_context(socket.create_connection(("127.0.0.1", port), 60)))
        except ConnectionRefusedError:
            return None

    return wait_for(f"port {port}", attempt)


def flux(stack: ExitStack, setup: Setup, size: int, nodes: int) -> Room:
    cluster = stack.enter_context(setup.cluster(nodes))
    people = read_people(cluster.provision(size, 1, size))
    lines = [connect(stack, cluster.nodes[number % nodes].client).upgrade("/?v=10").identify(person["access_token"], lazy=True)
             for number, person in enumerate(people)]
    send = {"op": 100, "d": {"channel_id": people[0]["channel_ids"][0], "nonce": "$$" + "0" * 12, "content": text(200)}}
    return Room(server_processes(cluster), lines, frame(json.dumps(send)))


def uwebsockets(stack: ExitStack, size: int) -> Room:
    port = free_port()
    process = stack.enter_context(subprocess.Popen([PROGRAMS / "python", Path(__file__).with_name("uwebsockets.py"), str(port)]))
    stack.callback(process.kill)
    return Room([process.pid], [connect(stack, port).upgrade("/") for _ in range(size)], frame(text(1000)))


def step(room: Room, rate: int, seconds: int) -> tuple[float, float]:
    """The CPU seconds and the p99. The meter sends no heartbeats, so steps must be short."""
    descriptors = [line.socket.fileno() for line in room.lines]
    before = processor_seconds(room.processes)
    output = subprocess.check_output([PROGRAMS / "meter", *map(str, [rate, seconds, *descriptors])], input=room.message, pass_fds=descriptors)
    expected, delivered, _, p99 = map(float, output.split())
    require(delivered == expected, f"a server fell behind at {rate} messages a second")
    return processor_seconds(room.processes) - before, p99


def bare_send(size: int) -> float:
    """The CPU microseconds of a `send` to each of so many sockets in turn. Nobody waits for the bytes, so it wakes no reader."""
    with ExitStack() as stack:
        listener = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        writers, readers = [], []
        for _ in range(size):
            writers.append(Line(stack.enter_context(socket.create_connection(listener.getsockname()))).socket)
            readers.append(stack.enter_context(listener.accept()[0]))
        message, rounds = bytes(1000), []
        for _ in range(25):
            start = time.thread_time()
            for writer in writers:
                writer.send(message)
            rounds.append(time.thread_time() - start)
            for reader in readers:
                reader.recv(len(message), socket.MSG_WAITALL)
        return statistics.median(rounds) / size * 1e6


def fan_out(setup: Setup) -> list[Figures]:
    """One channel, 1,000 sessions

    One sender writes frames of about 1,000 bytes. Flux commits every message, and uWebSockets stores nothing.
    Flux [paces its writes](performance.md#a-delivery), which saves CPU and adds latency.
    The ratio depends on the cost of a `send`, because uWebSockets uses at most one core, and merges its writes too once that is full.
    So the last row times Python's `send` of 1,000 bytes to each of 1,000 loopback sockets, whose readers are not waiting.
    """
    seconds = 2
    results: dict[tuple[int, str], tuple[float, float]] = {}
    size = 100 if setup.is_small else 1000
    for name, nodes, rates in ("uWebSockets", 0, [200, 500]), ("Flux", 1, [200, 500]), ("Flux on three nodes", 3, [200]):
        with ExitStack() as stack:
            room = flux(stack, setup, size, nodes) if nodes else uwebsockets(stack, size)
            step(room, 5, 1)
            results |= {(rate, name): step(room, rate // 10 if setup.is_small else rate, seconds) for rate in rates}
    figures = {f"{name}, {rate} messages a second":
               {"CPU against uWebSockets": cpu / results[rate, "uWebSockets"][0], "cores": cpu / seconds, "p99 of a delivery, ms": p99}
               for (rate, name), (cpu, p99) in sorted(results.items())}
    return [figures | {"a bare `send`": {"CPU, µs": bare_send(size)}}]
