"""What a single server costs while nobody uses it."""
import json
import os
import re
import shutil
import ssl
import threading
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

import httpx
from benchmarks.results import Figures
from benchmarks.setup import Setup, require
from harness.backups import Bucket, Directory, Server
from harness.client import Client
from harness.machine import run, sql
from nodes import process_tree, processor_seconds, wait_for

DAY = 86_400
MESSAGES = 2_000
SESSIONS = 20
USES = IDLE, BUCKET, ONLINE, WRITING = "nobody is online", "the same with a bucket", f"{SESSIONS} idle sessions", f"{MESSAGES:,} messages a day"


@contextmanager
def disk(folder: Path) -> Iterator[Path]:
    """Mounts a new ext4, so that its journal counts too. Yields the device's statistics."""
    image = Path(f"/var/tmp/{folder.name}.img")
    with ExitStack() as stack:
        stack.callback(image.unlink, missing_ok=True)
        run("mkfs.ext4", "-q", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "8G")
        run("mount", "-o", "loop", image, folder)
        stack.callback(run, "umount", "--lazy", folder)
        device = folder.stat().st_dev
        yield Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat")


@dataclass
class Watched:
    server: Server
    statistics: Path
    # The last count of every thread that was seen, because a thread takes its count along when it ends.
    switches: dict[Path, int] = field(default_factory=dict)

    def totals(self) -> Counter[str]:
        node = [json.loads((self.server.data / "node.json").read_text())["pid"]]
        for process in process_tree(node):
            with suppress(OSError):
                for status in Path(f"/proc/{process}/task").glob("*/status"):
                    self.switches[status] = int(re.findall(r"^voluntary_ctxt_switches:\s+(\d+)", status.read_text(), re.M)[0])
        return Counter(bytes=int(self.statistics.read_text().split()[6]) * 512, wakeups=sum(self.switches.values()),
                       microseconds=round(processor_seconds(node) * 1e6))

    def flush(self) -> None:
        run("sync", "--file-system", self.server.home)


def start(stack: ExitStack, program: str, bucket: Bucket | None = None) -> Watched:
    """Without a bucket, the backup goes to the server's own disk."""
    server = stack.enter_context(Server(program))
    statistics = stack.enter_context(disk(server.home))
    stack.callback(server.stop)
    target = bucket or stack.enter_context(closing(Directory()))
    if bucket:
        os.environ["SSL_CERT_FILE"] = str(bucket.certificate)
        stack.callback(os.environ.pop, "SSL_CERT_FILE", None)
    else:
        target.location = str(server.home / "backup")
    server.begin(target).say("hello")
    return Watched(server, statistics)


@contextmanager
def idle_sessions(server: Server) -> Iterator[None]:
    """Members of the server's guild, who only send heartbeats."""
    sessions = []
    for _ in range(SESSIONS):
        person = Client(server.url).register()
        server.person.invite(person, server.channel)
        sessions.append(person.connect())
    ended = threading.Event()

    def keep_alive() -> None:
        while not ended.wait(sessions[0].hello["d"]["heartbeat_interval"] / 1000 / SESSIONS):
            sessions[0].send(1, None)
            sessions.append(sessions.pop(0))

    with ThreadPoolExecutor(1) as pool:
        heartbeats = pool.submit(keep_alive)
        try:
            yield
        finally:
            ended.set()
            heartbeats.result()
            for session in sessions:
                session.socket.close()


def requests(bucket: Bucket) -> float:
    text = httpx.get(f"https://localhost:{bucket.port}/minio/v2/metrics/cluster", verify=ssl.create_default_context(cafile=bucket.certificate)).text
    counts = re.findall(r"^minio_s3_requests_total\{.*\} (\S+)$", text, re.M)
    require(counts, "MinIO does not count its requests")
    return sum(map(float, counts))


def unattended(setup: Setup) -> list[Figures]:
    """An idle server

    Each row is a single node with its private Postgres and a continuous backup, on an ext4 of its own. The backup goes to that disk, or to MinIO.
    All rows and runs are observed side by side, after their first full backup. Evenly spread messages are the worst case for the backup.
    Wake-ups are the threads' voluntary context switches, without those of programs that live for less than two seconds.
    """
    require(os.geteuid() == 0 and shutil.which("minio"), "this needs root, to mount its disks, and minio in the PATH")
    seconds, runs = setup.seconds(setup.minutes * 60), range(setup.runs)
    os.environ["MINIO_PROMETHEUS_AUTH_TYPE"] = "public"
    with ExitStack() as stack:
        buckets = [stack.enter_context(closing(Bucket())) for _ in runs]
        servers = {(number, use): start(stack, setup.flux, buckets[number] if use == BUCKET else None) for number in runs for use in USES}
        for number in runs:
            stack.enter_context(idle_sessions(servers[number, ONLINE].server))
            # A bot writes, because a person's access token lasts only 15 minutes.
            server = servers[number, WRITING].server
            server.person = server.person.make_bot(server.person.get(f"/channels/{server.channel}")["guild_id"])
        wait_for("the first backups", lambda: all(one.server.status()["newest"] for one in servers.values()), 600, interval=0.5)
        # What the start has changed is vacuumed, written and backed up before the count begins.
        for _ in range(2):
            for one in servers.values():
                sql(one.server.database, "CHECKPOINT")
            time.sleep(setup.seconds(90))
        for one in servers.values():
            one.flush()
        before = {key: one.totals() for key, one in servers.items()}
        asked = [requests(bucket) for bucket in buckets]
        begun, sent = time.monotonic(), 0
        while (passed := time.monotonic() - begun) < seconds:
            if sent <= passed * MESSAGES / DAY:
                sent += 1
                for number in runs:
                    servers[number, WRITING].server.say(f"Message {sent} is about as long as most that people write.")
            for one in servers.values():
                one.totals()
            time.sleep(2)
        for one in servers.values():
            one.flush()
        figures: list[Figures] = [{} for _ in runs]
        for (number, use), one in servers.items():
            used = one.totals() - before[number, use]
            figures[number][use] = {"written to disk in a day, MiB": used["bytes"] * DAY / 2**20 / passed,
                                    "CPU, % of a core": used["microseconds"] * 1e-4 / passed, "wake-ups a second": used["wakeups"] / passed}
        for number, bucket in enumerate(buckets):
            figures[number][BUCKET]["requests to the bucket in an hour"] = (requests(bucket) - asked[number]) * 3600 / passed
        return figures
