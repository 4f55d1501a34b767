"""A node on a copy of the large demo, and what one action costs there."""
import json
import os
import resource
import statistics
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.setup import Setup, fingerprint, server_processes, wait_until_idle
from harness.client import Client
from harness.machine import run
from harness.operating import admin
from large_demo import LOGINS, PASSWORD, Workshop, wait_until_indexed
from mocks.discord_api import Discord
from nodes import Cluster, process_tree
from stalls import Probe
from websockets.exceptions import ConnectionClosed

# Seconds: between two looks at a server, and the most that is waited for the work after an action.
STEP, PATIENCE = 0.02, 10


@dataclass
class Cost:
    """Milliseconds, and the events that the tab got."""
    cpu: float
    postgres: float
    loop: float
    events: int


class Tab(threading.Thread):
    """A member's session as the web client opens it, on the busiest channel and its member list."""

    def __init__(self, workshop: Workshop, person: Client) -> None:
        super().__init__(daemon=True)
        self.events, general = 0, workshop.channels["general"]
        self.session = person.connect(lazy_members=True, watch=[general])
        self.session.send(14, {"guild_id": workshop.id, "channel_id": general, "range": [0, 99]})
        self.session.expect("MEMBER_LIST_UPDATE")
        self.start()

    def run(self) -> None:
        with suppress(ConnectionClosed):
            while True:
                self.session.keep_alive()
                with suppress(TimeoutError):
                    self.events += json.loads(self.session.socket.recv(5))["op"] == 0


def milliseconds(process: int) -> float:
    """The CPU time of a process, or 0 if it has ended."""
    with suppress(OSError):
        # The id of its clock, as clock_getcpuclockid makes it.
        return time.clock_gettime(~process << 3 | 2) * 1e3
    return 0


class Meter:
    def __init__(self, workshop: Workshop) -> None:
        self.cluster = workshop.cluster
        self.tab, self.probe = Tab(workshop, workshop.member), Probe(self.cluster.nodes[0], pause=0.005)
        self.totals()
        # The milliseconds of CPU in a second that the timers and the probe take. Jobs that run meanwhile do not count.
        self.idle = statistics.median(self.usage(0.2) for _ in range(9))

    def totals(self) -> tuple[float, float]:
        """The CPU time so far, of the server and of its Postgres. That of ended processes has steps of 10 ms."""
        node, postmaster = server_processes(self.cluster)
        self.processes, self.listed = process_tree([node]), time.monotonic()
        spent = {process: milliseconds(process) + sum(map(int, fields[13:15])) * 1e3 / os.sysconf("SC_CLK_TCK")
                 for process, fields in self.processes.items()}
        return sum(spent.values()), sum(spent[process] for process, fields in self.processes.items() if postmaster in (process, int(fields[1])))

    def usage(self, seconds: float) -> float:
        if time.monotonic() - self.listed > 0.25:
            self.totals()
        before, start = {process: milliseconds(process) for process in self.processes}, time.monotonic()
        time.sleep(seconds)
        return sum(max(0, milliseconds(process) - spent) for process, spent in before.items()) / (time.monotonic() - start)

    def rest(self, after: float = 0) -> None:
        """Waits for a pause. Long jobs rest between their steps, so it has to be as long as the work before it, up to a second."""
        start = busy = time.monotonic()
        while (now := time.monotonic()) - busy < min(1, max(STEP, after)) and now - start < PATIENCE:
            if (usage := self.usage(STEP)) > 2 * self.idle + 40:
                busy = time.monotonic()
                after += usage / 1e3 * (busy - now)

    def cost(self, action: Callable[[], object]) -> Cost:
        """It includes the programs that the action runs, and the work that follows its end."""
        def children() -> float:
            return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) * 1e3

        self.rest()
        (server, postgres), start, events, programs = self.totals(), time.monotonic(), self.tab.events, children()
        running = sum(map(milliseconds, self.processes))
        self.probe.begin()
        action()
        self.rest((sum(map(milliseconds, self.processes)) - running) / 1e3)
        totals = self.totals()
        cpu = totals[0] - server - self.idle * (time.monotonic() - start) + children() - programs
        postgres = max(0, totals[1] - postgres)
        return Cost(max(cpu, postgres), postgres, self.probe.longest * 1e3, self.tab.events - events)


def demos(setup: Setup) -> list[Path]:
    """The data directories of the tenth and of the whole."""
    def make(*flags: str) -> Path:
        folder = setup.demos / "".join([fingerprint(setup.flux), "-data", *flags])
        if not folder.exists():
            setup.demos.mkdir(parents=True, exist_ok=True)
            with temporary() as data:
                run(setup.flux, "demo", "--large", *flags, "--data-dir", data)
                run("mv", data, unfinished := folder.with_name(f"{folder.name}.{os.getpid()}"))
                unfinished.rename(folder)
        return folder

    return list(setup.data) or ([make("--tenth", "--young"), make("--tenth")] if setup.is_small else [make("--tenth"), make()])


@contextmanager
def temporary() -> Iterator[Path]:
    """A path at which nothing is yet, and that Postgres's user can reach."""
    with TemporaryDirectory(prefix="flux-measure-") as home:
        Path(home).chmod(0o755)
        yield Path(home, "data")


@contextmanager
def serve(setup: Setup, original: Path) -> Iterator[tuple[Workshop, Meter]]:
    with ExitStack() as stack:
        data, discord = stack.enter_context(temporary()), Discord()
        stack.callback(discord.stop)
        run("cp", "-a", original.resolve(), data)
        run("sync", "--file-system", data)
        cluster = Cluster(1, ["--rate-limits", "off", "--set", "loops=1", *discord.options], program=setup.flux, standalone=True, data=data,
                          balanced=False)
        stack.callback(cluster.stop)
        cluster.database = f"host={data}/postgres/run user=flux dbname=flux"
        for login in LOGINS:
            admin(cluster.nodes[0], "user", "password", login, "--yes", "--password-file", "-", input=PASSWORD)
        admin(cluster.nodes[0], "user", "promote", LOGINS[0])
        workshop = Workshop(cluster)
        workshop.owner.get(workshop.path)
        wait_until_indexed(cluster)
        wait_until_idle(cluster)
        meter = Meter(workshop)
        stack.callback(meter.probe.stop)
        yield workshop, meter
