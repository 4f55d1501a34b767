"""Real nodes on this machine, for the Python tests and for scripts that measure. Everything is started on free ports of the loopback
in a directory of its own, and ends with `Cluster.stop`."""
import atexit, fcntl, json, os, random, re, shutil, signal, socket, subprocess, sys, tempfile, time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path
from typing import TypeVar

ROOT = Path(__file__).resolve().parent.parent
# Below the ports of outgoing connections, which could take that of a node before it listens.
PORTS = iter(random.sample(range(10_000, 20_000), 5000))
# Of the newest ports only, because each is an open file.
RESERVATIONS: list[socket.socket] = []
Value = TypeVar("Value")
# So that a link in a test's message calls no outside host. An option overrides it, and an earlier version ignores it.
NO_PREVIEWS = {"FLUX_PREVIEWS_ENABLED": "off"}
# Undoes what `flux node init` does after the migrations. It fails if a row is left that their transaction did not write.
FORGET_CLUSTER = """
TRUNCATE cluster, nodes, node_certificates, join_tokens, sealing CASCADE;
DO $$ DECLARE name regclass; is_left boolean; BEGIN
    FOR name IN SELECT relid FROM pg_stat_user_tables LOOP
        EXECUTE format('SELECT EXISTS (SELECT FROM %s t WHERE NOT t.xmin = ANY (SELECT xmin FROM schema_migrations))', name) INTO is_left;
        ASSERT NOT is_left, format('all test clusters would share the rows of %s', name);
    END LOOP;
END $$"""


def binary(name: str) -> str:
    path = ROOT / ".build" / "release" / name
    if not path.exists():
        sys.exit(f"{path} is not there: swift build -c release")
    return str(path)


def free_port() -> int:
    """No other process that uses this module gets the port, also while its node is stopped."""
    for port in PORTS:
        with socket.socket() as probe, socket.socket(socket.AF_UNIX) as reservation, suppress(OSError):
            probe.bind(("127.0.0.1", port))
            reservation.bind(f"\0flux-port-{port}")
            RESERVATIONS.append(reservation.dup())
            if len(RESERVATIONS) > 200:
                RESERVATIONS.pop(0).close()
            return port
    raise RuntimeError("no port is free")


def memory_directory() -> str | None:
    """Where tests keep their data, because a disk is slow to write and delete a database. A container's is often too small."""
    return "/dev/shm" if os.path.isdir("/dev/shm") and shutil.disk_usage("/dev/shm").free > 3e9 else None


def wait_for(what: str, condition: Callable[[], Value | None], seconds: float = 60, interval: float = 0.05) -> Value:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if result := condition():
            return result
        time.sleep(interval)
    raise RuntimeError(f"waited {seconds} s for {what}")


def process_tree(processes: Sequence[int]) -> dict[int, list[str]]:
    """These processes and all their descendants, each with the fields of its `stat` file after the name."""
    rows = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        # A process may end meanwhile.
        with suppress(OSError), open(f"/proc/{name}/stat", errors="replace") as file:
            rows[int(name)] = file.read().rpartition(")")[2].split()
    found = [process for process in processes if process in rows]
    for parent in found:
        found += [child for child, fields in rows.items() if fields[1:2] == [str(parent)]]
    return {process: rows[process] for process in found}


def processor_seconds(processes: Sequence[int]) -> float:
    """The processor time of these processes and of all their descendants."""
    return sum(int(ticks) for fields in process_tree(processes).values() for ticks in fields[11:15]) / os.sysconf("SC_CLK_TCK")


def megabytes(process: int) -> float:
    """The PSS of a process and its descendants."""
    total = 0.0
    for one in process_tree([process]):
        with suppress(OSError):
            total += sum(map(int, re.findall(r"^Pss: +(\d+)", Path(f"/proc/{one}/smaps_rollup").read_text(), re.M))) * 1024 / 1e6
    return total


@cache
def psql() -> str:
    """Debian's psql on the PATH is a Perl script, which costs twice as much as the program that it starts."""
    return str(max(Path("/usr/lib/postgresql").glob("*/bin/psql"), key=lambda path: float(path.parts[-3]), default=Path("psql")))


def start_postgres(program: str, home: Path) -> tuple["subprocess.Popen[str]", str]:
    """The process of a server in home/postgres, and its URL."""
    with open(home / "postgres.log", "a") as log:
        process = subprocess.Popen([program, "postgres", "run", "--data-dir", str(home / "postgres"), "--port", str(free_port())],
                                   stdout=subprocess.PIPE, stderr=log, text=True)
    assert process.stdout
    if not (url := process.stdout.readline().strip()):
        process.communicate(timeout=60)
        raise RuntimeError("Postgres did not start:\n" + (home / "postgres.log").read_text()[-2000:])
    return process, url


@cache
def postgres_template(program: str, place: str | None) -> Path:
    """A new data directory to copy, so that a process runs `initdb` once. Tests kill and inspect their server, so they share none."""
    home = Path(tempfile.mkdtemp(prefix="flux-template-", dir=place))
    atexit.register(shutil.rmtree, home, ignore_errors=True)
    home.chmod(0o755)
    process, _ = start_postgres(program, home)
    process.terminate()
    process.communicate(timeout=60)
    return home / "postgres"


@contextmanager
def templates_locked() -> Iterator[None]:
    (ROOT / ".build").mkdir(exist_ok=True)
    with open(ROOT / ".build/templates.lock", "a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@cache
def shared_templates() -> Path:
    """A directory for all processes of this checkout that run at the same time. The last one deletes it, or else the next first one."""
    # Each of them holds a shared lock on the file that names it.
    record = ROOT / ".build/templates.path"

    def delete_if_unused() -> bool:
        try:
            fcntl.flock(users, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return False
        if folder := record.read_text():
            shutil.rmtree(folder, ignore_errors=True)
        record.write_text("")
        return True

    def leave() -> None:
        with templates_locked(), users:
            delete_if_unused()

    with templates_locked():
        users = record.open("a")
        if delete_if_unused():
            record.write_text(tempfile.mkdtemp(prefix="flux-templates-", dir=memory_directory()))
            os.chmod(record.read_text(), 0o755)
        fcntl.flock(users, fcntl.LOCK_SH)
        atexit.register(leave)
        return Path(record.read_text())


@cache
def migrated_template(program: str) -> Path:
    """A data directory to copy, whose database has this program's schema and no cluster yet."""
    status = os.stat(program)
    template = shared_templates() / f"{status.st_dev}-{status.st_ino}-{status.st_mtime_ns}"
    with templates_locked():
        if not template.exists():
            home = Path(tempfile.mkdtemp(dir=template.parent))
            home.chmod(0o755)
            process, url = start_postgres(program, home)
            try:
                subprocess.run([program, "node", "init", "--data-dir", home / "node", "--database-url", url],
                               check=True, stdout=subprocess.DEVNULL)
                subprocess.run([psql(), "-Xqc", FORGET_CLUSTER, url], check=True)
            finally:
                process.terminate()
                process.communicate(timeout=60)
            (home / "postgres").rename(template)
    return template


class Node:
    """One `flux` process and the ports that it keeps."""

    def __init__(self, cluster: "Cluster", number: int) -> None:
        self.cluster, self.name = cluster, f"node{number}"
        self.data, self.log = cluster.data or cluster.home / self.name, cluster.home / f"{self.name}.log"
        self.client, self.link, self.admin = free_port(), free_port(), free_port()
        self.process: subprocess.Popen[bytes]
        self.program = cluster.program

    @property
    def url(self) -> str:
        return f"{'https' if self.cluster.certificate else 'http'}://127.0.0.1:{self.client}"

    @property
    def admin_url(self) -> str:
        return f"http://127.0.0.1:{self.admin}"

    @property
    def options(self) -> list[str]:
        """Its configuration without name and ports, which commands such as `flux import` need too."""
        options = ["--data-dir", str(self.data)]
        if not self.cluster.standalone:
            options += ["--set", f"storage.directory={self.cluster.home}/files"]
            if self.cluster.nodes[:1] in ([], [self]):
                options += ["--database-url", self.cluster.database]
        return options + self.cluster.options

    def start(self) -> None:
        self.launch()
        self.wait_until_ready()

    def wait_until_ready(self) -> None:
        wait_for(f"{self.name} to be ready", self.is_ready, 120)

    def launch(self) -> None:
        options = ["--listen", f"127.0.0.1:{self.client}",
                   "--cluster-listen", f"127.0.0.1:{self.link}", "--admin-listen", self.admin_url[7:], *self.options]
        # An existing node keeps its name.
        if not self.cluster.data:
            options += ["--name", self.name]
        first = self.cluster.nodes[0] if self.cluster.nodes else self
        if first is self or (self.data / "identity.json").exists():
            command = ["node", "run", *options]
        else:
            token = subprocess.run([first.program, "node", "token", "create", "--admin", first.admin_url],
                                   check=True, capture_output=True, text=True).stdout.split()[-1]
            command = ["node", "join", f"127.0.0.1:{first.link}", "--token", token, *options]
        with self.log.open("a") as log:
            media = {"FLUX_VOICE_LISTEN": self.cluster.media_listen} if self.cluster.media_listen else {}
            self.process = subprocess.Popen([self.program, *command], stdout=log, stderr=log, env=media | os.environ | NO_PREVIEWS)

    def get(self, path: str) -> str | None:
        try:
            with urllib.request.urlopen(urllib.request.Request(self.admin_url + path, headers={"X-Flux-Admin": "1"}), timeout=2) as answer:
                return answer.read().decode()
        except OSError:
            return None

    def is_ready(self) -> bool:
        if self.process.poll() is not None:
            raise RuntimeError(f"{self.name} ended with {self.process.returncode}:\n" + self.log.read_text()[-2000:])
        return self.get("/readyz") is not None

    def end(self, how: int) -> int:
        self.process.send_signal(how)
        return self.process.wait(60)


class Cluster:
    """Nodes on one Postgres, ready and, if `balanced`, each with its share of the slots.

    A `standalone` node runs its private Postgres instead, and may start from an existing `data` directory. Other clusters may start
    from an `original`: a directory with the `postgres` and `node1` of a stopped one, which is copied.
    """

    # Where the logs of the nodes are kept; nowhere if None.
    logs: str | None = None
    # The directory for the data; the system's temporary one if None.
    place: str | None = None
    # Where the media port is, unless an option says so. By itself a node would also open it on the machine's other addresses.
    media_listen: str | None = "127.0.0.1:0"
    # The program whose clusters start from a migrated template, unless their `count` is 0. Tests set it, and benchmarks do not.
    migrated: str | None = None
    # Starts another server than Flux's own in a cluster's directory, and returns its process and URL.
    other_postgres: Callable[[Path], tuple["subprocess.Popen[str]", str]] | None = None

    def __init__(self, count: int, options: Sequence[str] = ("--rate-limits", "off"), tls: bool = False, program: str | None = None,
                 standalone: bool = False, data: Path | None = None, balanced: bool = True, original: Path | None = None) -> None:
        self.program, self.standalone, self.data = program or binary("flux"), standalone, data
        self.home = Path(tempfile.mkdtemp(prefix="flux-measure-", dir=self.place))
        self.home.chmod(0o755)
        self.nodes: list[Node] = []
        self.certificate = self.make_certificate() if tls else None
        self.options = list(options)
        if tls:
            self.options += ["--set", f"tls.cert={self.certificate}", "--set", f"tls.key={self.home}/key.pem"]
        is_migrated = count > 0 and self.program == self.migrated
        if standalone:
            # For a continuous backup, `initdb` gets other options.
            if is_migrated and not data and not any("backup.target" in option for option in options):
                subprocess.run(["cp", "-a", migrated_template(self.program), self.home / "node1"], check=True)
        elif Cluster.other_postgres and not original:
            self.postgres, self.database = Cluster.other_postgres(self.home)
        else:
            if original:
                subprocess.run(["cp", "-a", *original.iterdir(), self.home], check=True)
            else:
                template = migrated_template(self.program) if is_migrated else postgres_template(self.program, self.place)
                subprocess.run(["cp", "-a", template, self.home / "postgres"], check=True)
            self.postgres, self.database = start_postgres(self.program, self.home)
        try:
            # The others join together, so that fewer slots move twice.
            for number in range(1, count + 1):
                self.nodes.append(Node(self, number))
                self.nodes[-1].launch()
                self.nodes[0].wait_until_ready()
            for node in self.nodes:
                node.wait_until_ready()
            if self.nodes and balanced:
                self.wait_until_whole()
        except BaseException:
            self.stop()
            raise

    def make_certificate(self) -> Path:
        path = self.home / "certificate.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                        "-days", "2", "-subj", "/CN=localhost", "-addext", "subjectAltName=IP:127.0.0.1",
                        "-keyout", str(self.home / "key.pem"), "-out", str(path)], check=True, capture_output=True)
        return path

    def slots(self) -> dict[str, int]:
        running = [node for node in self.nodes if node.process.poll() is None]
        rows = json.loads(running[0].get("/admin/v1/cluster/nodes") or "{}")
        return {row["name"]: row["slots"] for row in (rows["nodes"] if isinstance(rows, dict) and rows else rows)}

    def wait_until_whole(self, names: list[str] | None = None) -> None:
        """Waits until these nodes share all slots, and no more of them move."""
        names = names or [node.name for node in self.nodes]
        seen: list[list[int]] = []

        def whole() -> bool:
            slots = self.slots()
            seen.append(owned := [slots.get(name, 0) for name in names])
            return sum(owned) == 1024 and min(owned) * len(owned) > 800 and seen[-3:] == [owned] * 3

        wait_for("the slots to be owned", whole, 120, interval=0.25)

    def provision(self, users: int, guilds: int, members: int, channels: int = 1) -> str:
        """Makes people, or finds those of an earlier call again and gives them new tokens."""
        path, new = self.home / "people.jsonl", self.home / "people.new"
        subprocess.run([self.program, "admin", "provision", "--admin", self.nodes[0].admin_url, "--users", str(users),
                        "--guilds", str(guilds), "--members", str(members), "--channels", str(channels), "--out", str(new)],
                       check=True, capture_output=True)
        new.replace(path)
        return str(path)

    def postmaster(self) -> int | None:
        """The process id of the Postgres server, while it accepts connections."""
        folder = self.nodes[0].data if self.standalone else self.home / "postgres"
        with suppress(OSError, IndexError):
            lines = (folder / "postgres/data/postmaster.pid").read_text().split("\n")
            if lines[7].strip() == "ready":
                return int(lines[0])
        return None

    def kill_postgres(self, how: int = signal.SIGKILL) -> int:
        """Ends the server and returns its process id. `flux` starts it again."""
        process = wait_for("Postgres", self.postmaster)
        os.kill(process, how)
        return process

    def stop(self) -> None:
        for node in self.nodes:
            if hasattr(node, "process") and node.process.poll() is None:
                # A standalone node has its Postgres to end. The others would only hand over what nobody wants any more.
                node.end(signal.SIGTERM if self.standalone else signal.SIGKILL)
        if not self.standalone:
            self.postgres.terminate()
            self.postgres.wait(30)
        if self.logs:
            os.makedirs(self.logs, exist_ok=True)
            for log in self.home.glob("*.log"):
                shutil.copy(log, self.logs)
        shutil.rmtree(self.home, ignore_errors=True)
