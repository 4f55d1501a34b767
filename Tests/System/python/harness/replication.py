"""Real Postgres servers on the loopback that replicate, and nodes that use them."""
import os
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

from harness.client import until
from harness.machine import run, sql
from nodes import Node, free_port, process_tree

NOT_ROOT = {"user": "nobody", "cwd": "/"} if os.geteuid() == 0 else {}


class Server:
    """A new primary, or a standby of another server. Flux gets an ordinary user."""

    def __init__(self, folder, primary=None, sockets=""):
        self.programs = max(Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent
        self.data, self.port, self.sockets = folder, free_port(), sockets
        self.url = f"postgres://postgres@127.0.0.1:{self.port}/postgres"
        run("install", "-d", "-m", "700", *(["-o", "nobody"] if NOT_ROOT else []), folder)
        if primary:
            run(self.programs / "pg_basebackup", "-R", "-N", "-c", "fast", "-d", primary.url, "-D", folder, **NOT_ROOT)
        else:
            run(self.programs / "initdb", "-N", "-E", "UTF8", "--locale=C.UTF-8", "-A", "trust", "-U", "postgres", folder, **NOT_ROOT)
        self.start()
        if not primary:
            self.sql("CREATE USER flux; ALTER DATABASE postgres OWNER TO flux")

    def start(self):
        self.process = subprocess.Popen([self.programs / "postgres", "-D", self.data, "-p", str(self.port), "-k", self.sockets, "-B", "32MB"], **NOT_ROOT)
        until(lambda: run("psql", "-Xc", "", self.url, status=None).returncode == 0, 120)

    def signal(self, number):
        for process in process_tree([self.process.pid]):
            with suppress(ProcessLookupError):
                os.kill(process, number)

    def crash(self):
        if self.process.poll() is None:
            self.signal(signal.SIGCONT)
            self.process.send_signal(signal.SIGQUIT)
            self.process.wait(60)

    def sql(self, text):
        return sql(self.url, text)

    def set(self, name, value):
        self.sql(f"ALTER SYSTEM SET {name} = '{value}'")
        self.sql("SELECT pg_reload_conf()")
        until(lambda: self.sql(f"SHOW {name}") == value)

    def fall_behind(self, primary):
        """It has all that the primary has now, and gets nothing later."""
        position = primary.sql("SELECT pg_current_wal_flush_lsn()")
        until(lambda: self.sql(f"SELECT pg_last_wal_replay_lsn() >= '{position}'") == "t")
        self.set("primary_conninfo", "")
        until(lambda: not primary.sql("SELECT 1 FROM pg_stat_replication"))

    def promote(self):
        assert self.sql("SELECT pg_promote()") == "t"


def url_of(*servers):
    return "postgres://flux@" + ",".join(f"127.0.0.1:{server.port}" for server in servers) + "/postgres"


def start_nodes(cluster, count, *servers):
    """Adds nodes on these servers to an empty cluster."""
    cluster.database = url_of(*servers)
    for number in range(1, count + 1):
        cluster.nodes.append(Node(cluster, number))
        cluster.nodes[-1].start()
    cluster.wait_until_whole()
    return cluster.nodes
