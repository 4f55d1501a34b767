"""Runs flux-bench against a cluster."""
import json
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from benchmarks.setup import Setup, require
from nodes import Cluster, wait_for

Report = dict[str, Any]


class Generator:
    """A process of flux-bench in the background. It takes marks on standard input."""

    def __init__(self, command: Sequence[str], name: Path) -> None:
        self.output, self.notices = name.with_suffix(".report.log"), name.with_suffix(".log")
        with self.output.open("w") as output, self.notices.open("w") as notices:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=notices, text=True)

    def has_said(self, text: str) -> bool:
        require(self.process.poll() is None, f"the generator ended early: {self.notices.read_text()[-500:]}")
        return text in self.notices.read_text()

    def wait_until_sending(self) -> None:
        wait_for("the sessions to open", lambda: self.has_said("messages a second"), 540, interval=0.2)

    def mark(self, text: str) -> None:
        print(text, file=self.process.stdin, flush=True)

    def report(self) -> Report:
        """Waits for the end, and fails unless the audit is clean."""
        require(self.process.wait() in (0, 2), f"the generator failed: {self.notices.read_text()[-500:]}")
        report = json.loads(self.output.read_text())
        require(not report["violations"], f"the audit found {report['violations']}")
        return report

    def end(self) -> Report:
        self.mark("end")
        return self.report()


@contextmanager
def start_load(setup: Setup, cluster: Cluster, people: str, arguments: str) -> Iterator[Generator]:
    number = len(list(cluster.home.glob("generator*.report.log"))) + 1
    command = [setup.generator, *arguments.split(), "--people", people, "--source", f"127.0.1.{number}", "--json", "--children"]
    for node in cluster.nodes:
        if node.process.poll() is None:
            command += ["--url", node.url, "--pid", f"{node.process.pid}:{node.name}"]
    command += ["--pid", f"{cluster.postgres.pid}:postgres"]
    if cluster.certificate:
        command += ["--authority", str(cluster.certificate)]
    generator = Generator(command, cluster.home / f"generator{number}")
    with generator.process:
        try:
            yield generator
        finally:
            generator.process.kill()


def run_load(setup: Setup, cluster: Cluster, people: str, arguments: str) -> Report:
    with start_load(setup, cluster, people, arguments) as generator:
        return generator.report()
