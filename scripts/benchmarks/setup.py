"""What every benchmark is given, and how it starts and observes a server."""
import hashlib
import json
import os
import re
import signal
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Any

from nodes import Cluster, Node, megabytes, process_tree, processor_seconds, wait_for

Person = dict[str, Any]
THIS, FORMER = "this build", "the earlier build"


@dataclass(frozen=True)
class Setup:
    flux: str
    former: str | None
    # It has a folder for each build's large demo, and one for the tenth of it.
    demos: Path
    is_small: bool
    # How many are still wanted. A benchmark that returns fewer is called again.
    runs: int
    # How long an idle server is observed.
    minutes: int = 60
    generator: str = "flux-bench"
    # A file with one message on each line.
    chat: Path | None = None
    # The names of the rows to measure; all if there are none.
    rows: tuple[str, ...] = ()
    # Data directories of the large demo's tenth and of the whole, to be copied instead of making them.
    data: tuple[Path, ...] = ()

    def builds(self) -> dict[str, "Setup"]:
        """This setup, and one whose servers are of the earlier build."""
        return {THIS: self} | ({FORMER: replace(self, flux=self.former)} if self.former else {})

    def size(self, full: int) -> int:
        return max(10, full // 100) if self.is_small else full

    def seconds(self, full: int) -> int:
        return max(1, full // 20) if self.is_small else full

    @contextmanager
    def cluster(self, count: int = 1, settings: Sequence[str] = (), tls: bool = False, original: Path | None = None,
                program: str | None = None) -> Iterator[Cluster]:
        options = ["--rate-limits", "off", *(word for setting in settings for word in ("--set", setting))]
        cluster = Cluster(count, options, tls=tls, original=original, program=program or self.flux)
        try:
            if original:
                # Otherwise the disk would write the copy during the measurement.
                subprocess.run(["sync", "--file-system", cluster.home], check=True)
            yield cluster
        finally:
            cluster.stop()


@cache
def fingerprint(path: str | Path) -> str:
    return hashlib.sha256(Path(path).read_bytes()).hexdigest()[:12]


def require(condition: object, problem: str) -> None:
    if not condition:
        raise RuntimeError(problem)


def read_people(path: str) -> list[Person]:
    return [json.loads(line) for line in Path(path).read_text().splitlines()]


def metric(node: Node, name: str) -> float:
    """The sum over its labels."""
    text = wait_for("the metrics", lambda: node.get("/metrics"))
    return sum(map(float, re.findall(rf"^{re.escape(name)}(?:\{{.*\}})? (\S+)$", text, re.M)))


def server_processes(cluster: Cluster) -> list[int]:
    """With their descendants, these are the nodes, their workers and Postgres."""
    return [*(node.process.pid for node in cluster.nodes), wait_for("Postgres", cluster.postmaster)]


def memory(cluster: Cluster) -> float:
    return sum(map(megabytes, server_processes(cluster)))


def cores(cluster: Cluster, seconds: float) -> float:
    """How many the server uses during the next seconds."""
    processes = server_processes(cluster)
    before, start = processor_seconds(processes), time.monotonic()
    time.sleep(seconds)
    return (processor_seconds(processes) - before) / (time.monotonic() - start)


class Stopwatch:
    """The CPU time of a server, thread by thread, because a process's own count has steps of 10 ms."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.nanoseconds: dict[Path, int] = {}
        self.lap()

    def lap(self) -> float:
        """The milliseconds since the last call."""
        before, self.nanoseconds = self.nanoseconds, {}
        for process, fields in process_tree(server_processes(self.cluster)).items():
            # Children that have ended, such as Postgres's parallel workers, can be counted only in those steps.
            self.nanoseconds[Path(f"/proc/{process}")] = sum(map(int, fields[13:15])) * 10**9 // os.sysconf("SC_CLK_TCK")
            # A thread or a process may end meanwhile, and the other threads must still be read.
            with suppress(OSError):
                for path in list(Path(f"/proc/{process}/task").glob("*/schedstat")):
                    with suppress(OSError):
                        self.nanoseconds[path] = int(path.read_text().split()[0])
        return sum(spent - before.get(thread, 0) for thread, spent in self.nanoseconds.items()) / 1e6


def wait_until_idle(cluster: Cluster) -> None:
    wait_for("the server to be idle", lambda: cores(cluster, 1) < 0.2, 600)


def restart(cluster: Cluster) -> None:
    """Gives a single node and its Postgres new processes with empty caches."""
    node, = cluster.nodes
    node.end(signal.SIGTERM)
    former = cluster.kill_postgres(signal.SIGINT)
    wait_for("Postgres to restart", lambda: cluster.postmaster() not in (None, former))
    node.start()
    cluster.wait_until_whole()
