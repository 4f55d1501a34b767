"""Real nodes on free ports, with a throw-away data directory: one alone, or a cluster with a Postgres in common."""

import random
import signal
import socket
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

PROJECT = Path(__file__).parents[3]
# All nodes are one server to a browser, however many there are: as behind a load balancer.
ORIGIN = "http://flux.localhost"
# Ports below those that the system gives to outgoing connections, which could take the one of a node that is not listening yet, or killed.
PORTS = iter(random.sample(range(10_000, 32_000), 1000))


def free_port() -> int:
    for port in PORTS:
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
            return port
    raise RuntimeError("no port is free")


class Node:
    """One `flux node run`. Killed and started again, it keeps its ports and its data."""

    def __init__(self, flux: Path, home: Path, command: list[str], options: list[str]):
        self.flux, self.home, self.command, self.options = flux, home, command, options
        self.port, self.admin, self.cluster = free_port(), free_port(), free_port()
        self.process: subprocess.Popen | None = None

    def start(self) -> None:
        self.home.mkdir(exist_ok=True)
        (self.home / "node.json").unlink(missing_ok=True)
        joined = (self.home / "identity.json").exists()
        arguments = [
            *(["node", "run"] if joined else self.command),
            *("--data-dir", self.home, "--listen", f"127.0.0.1:{self.port}"),
            *("--admin-listen", f"127.0.0.1:{self.admin}", "--cluster-listen", f"127.0.0.1:{self.cluster}"),
            *("--set", f"public_url={ORIGIN}", *self.options),
        ]
        with open(f"{self.home}.log", "ab") as log:
            self.process = subprocess.Popen([self.flux, *arguments], cwd=PROJECT, stderr=log, stdout=log)
        self.wait_until_ready()

    def wait_until_ready(self) -> None:
        deadline = time.monotonic() + 120
        while time.monotonic() < deadline:
            if self.process.poll() is not None:
                break
            try:
                urllib.request.urlopen(f"http://127.0.0.1:{self.admin}/readyz", timeout=5)
                return
            except OSError:
                time.sleep(0.1)
        raise RuntimeError(f"a node did not start:\n{Path(f'{self.home}.log').read_text()[-3000:]}")

    def kill(self) -> None:
        """Ends it as a power cut would."""
        self.process.kill()
        self.process.wait()

    def stop(self) -> None:
        if self.process and self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            self.process.wait(60)


class Server:
    """One node, or several."""

    def __init__(self, flux: Path, count: int, options: list[str] | None = None):
        self._folder = tempfile.TemporaryDirectory(prefix="flux-web-", ignore_cleanup_errors=True)
        folder = Path(self._folder.name)
        # Postgres runs as another user when this is root.
        folder.chmod(0o755)
        self.postgres: subprocess.Popen | None = None
        self.nodes: list[Node] = []
        try:
            if count == 1:
                self._add(Node(flux, folder / "node1", ["node", "run"], options or []))
            else:
                self._start_cluster(flux, folder, count, options or [])
        except BaseException:
            self.stop()
            raise

    def _add(self, node: Node) -> None:
        self.nodes.append(node)
        node.start()

    def _start_cluster(self, flux: Path, folder: Path, count: int, options: list[str]) -> None:
        url = folder / "postgres.url"
        with open(url, "wb") as out, open(folder / "postgres.log", "wb") as log:
            command = [flux, "postgres", "run", "--data-dir", folder / "postgres", "--port", str(free_port())]
            self.postgres = subprocess.Popen(command, stdout=out, stderr=log)
        while not url.stat().st_size:
            if self.postgres.poll() is not None:
                raise RuntimeError((folder / "postgres.log").read_text())
            time.sleep(0.1)
        common = ["--set", f"storage.directory={folder / 'files'}", *options]
        self._add(Node(flux, folder / "node1", ["node", "run"], [*common, "--set", f"database.url_file={url}", "--name", "node1"]))
        first = self.nodes[0]
        for number in range(2, count + 1):
            admin = f"http://127.0.0.1:{first.admin}"
            made = subprocess.run([flux, "node", "token", "create", "--ttl", "10m", "--admin", admin], capture_output=True, text=True, check=True)
            token = folder / f"node{number}.token"
            token.touch(0o600)
            token.write_text(made.stdout.split()[-1] + "\n")
            join = ["node", "join", f"127.0.0.1:{first.cluster}", "--token-file", str(token)]
            self._add(Node(flux, folder / f"node{number}", join, [*common, "--name", f"node{number}"]))

    def logs(self) -> str:
        return "\n".join(f"--- {node.home.name}\n{Path(f'{node.home}.log').read_text()[-3000:]}" for node in self.nodes)

    def stop(self) -> None:
        for node in self.nodes:
            # Nodes that leave one after the other hand over what nobody wants any more. One alone has a Postgres of its own to end.
            if self.postgres and node.process:
                node.kill()
            else:
                node.stop()
        if self.postgres:
            self.postgres.send_signal(signal.SIGTERM)
            self.postgres.wait(60)
        self._folder.cleanup()

