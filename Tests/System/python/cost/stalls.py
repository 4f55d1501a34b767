"""Measures how long one request or frame holds an event loop. `scripts/bench stalls` runs it."""
import contextlib
import sys
import threading
import time
from pathlib import Path

import largest
from costly import BODIES, OPCODES, Opcode, Route
from costly_world import World
from harness.client import TIMEOUT, Client
from websockets.sync.client import connect

AIM = 0.050


class Probe(threading.Thread):
    """Pings the one loop of a node without a pause. The loop was held for as long as a ping waited, but for no longer than the loop's
    thread ran meanwhile: the rest was the machine's doing. The media thread answers no ping, so all of its time counts."""

    def __init__(self, node, pause=0.001):
        super().__init__(daemon=True)
        self.node, self.pause, self.longest, self.pings, self.is_stopped = node, pause, 0.0, 0, False
        self.open()
        tasks = [task for task in Path(f"/proc/{node.process.pid}/task").iterdir() if (task / "comm").read_text().startswith("NIO-ELT")]
        before = {task: self.ran(task) for task in tasks}
        for _ in range(1000):
            self.ping()
        self.loop = max(tasks, key=lambda task: self.ran(task) - before[task])
        self.others = [task for task in tasks if task != self.loop]
        self.start()

    @staticmethod
    def ran(task):
        return int((task / "schedstat").read_text().split()[0]) / 1e9

    def open(self):
        self.opened = time.monotonic()
        self.socket = connect(self.node.url.replace("http", "ws", 1) + "/?v=10&encoding=json", proxy=None).__enter__()

    def ping(self):
        assert self.socket.ping().wait(TIMEOUT), "the node does not answer"

    def run(self):
        ran = self.ran(self.loop)
        while self.node.process.poll() is None and not self.is_stopped:
            # A connection that has not identified ends after 30 s.
            if time.monotonic() - self.opened > 20:
                self.socket.close()
                self.open()
            start = time.monotonic()
            self.ping()
            waited, before, ran = time.monotonic() - start, ran, self.ran(self.loop)
            self.longest = max(self.longest, min(waited, ran - before))
            self.pings += 1
            time.sleep(self.pause)

    def stop(self):
        self.is_stopped = True
        self.join()

    def begin(self):
        self.longest, self.before = 0.0, [self.ran(task) for task in self.others]

    def held(self):
        return max(self.longest, *(self.ran(task) - before for task, before in zip(self.others, self.before)))


class Meter:
    def __init__(self, nodes):
        self.nodes, self.probes, self.results = nodes, [Probe(node) for node in nodes], []
        self.failures = 0

    @contextlib.contextmanager
    def attempt(self, name):
        """A request that fails also fails the run, but the others are still measured."""
        try:
            yield
        except Exception as error:
            self.failures += 1
            print(f"   failed  {name}: {error!r:.200}", flush=True)

    def settle(self):
        """Waits until each probe has the answer to a ping that began after this call."""
        for probe, wanted in [(probe, probe.pings + 2) for probe in self.probes]:
            while probe.pings < wanted:
                assert probe.is_alive()
                time.sleep(0.0005)

    def once(self, send, held=Probe.held):
        self.settle()
        for probe in self.probes:
            probe.begin()
        send()
        self.settle()
        return max(map(held, self.probes))

    def measure(self, name, prepare, nodes):
        """`prepare(node)` returns the sending. A time near the aim is taken three times, and the middle one counts."""
        with self.attempt(name):
            held = max(self.middle(prepare, node, not name.endswith("once")) for node in nodes)
            self.results.append((held, name))
            if held > AIM or name.startswith("largest"):
                print(f"{held * 1000:6.1f} ms  {name}", file=sys.stderr, flush=True)

    def middle(self, prepare, node, is_repeatable):
        times = [self.once(prepare(node))]
        if is_repeatable and times[0] > AIM / 2:
            times += [self.once(prepare(node)) for _ in range(2)]
        return sorted(times)[len(times) // 2]


def measure_all(meter, wanted):
    nodes, first = meter.nodes, meter.nodes[0]
    for kind in largest.KINDS:
        if wanted(f"largest {kind.__name__}"):
            with meter.attempt(kind.__name__):
                world = World(first)
                for name, send in kind(world):
                    meter.measure(f"largest: {name}", lambda node: lambda: send(Client(node.url, world.owner.token)), nodes)
    document = Client(first.url).get("/openapi.json")
    for name in filter(wanted, [*BODIES, *OPCODES]):
        with meter.attempt(name):
            measure_target(meter, name, Route(World(first), name, document) if name in BODIES else Opcode(World(first), name))


def measure_target(meter, name, target):
    nodes = meter.nodes
    for one in target.whole_inputs():
        meter.measure(f"{name}: {one.name}", lambda node: target.prepare(one.body("costly"), node), nodes)
        meter.measure(f"{name}: {one.name}, beyond the limit", lambda node: target.prepare(one.body("beyond"), node), nodes[:1])
    for turn, one in enumerate(target.field_inputs()):
        meter.measure(f"{name}: {one.name}", lambda node: target.prepare(one.body("costly"), node), [nodes[turn % len(nodes)]])


def measure_actions(meter, actions):
    """Each action builds on those before it. The second after it counts too, because events and cleanup follow the response.

    Only the loop counts. These actions send no media, and the sum of another thread's turns would grow with their duration."""
    for name, action in actions:
        with meter.attempt(name):
            meter.results.append((meter.once(lambda: (action(), time.sleep(1)), lambda probe: probe.longest), name))


def measure(cluster, send):
    """The seconds and the name of each input that `send` gives to a meter, longest first, and how many inputs failed."""
    meter = Meter(cluster.nodes)
    try:
        send(meter)
    finally:
        # The probes fail when their nodes stop.
        threading.excepthook = lambda _: None
    return sorted(meter.results, reverse=True), meter.failures
