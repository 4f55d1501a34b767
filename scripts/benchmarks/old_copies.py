"""Makes the large demo once, and starts nodes on copies of it, because every measurement changes it."""
import os
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from harness.machine import run, sql
from large_costs import cost_of
from large_demo import PASSWORD
from nodes import Cluster, Node, wait_for


def wait_until_calm(cluster: Cluster) -> None:
    wait_for("the first node and Postgres to be idle", lambda: cost_of(cluster, time.sleep, 1) < 100, 600)


@contextmanager
def fresh_copy(flux: str, original: Path | None, count: int, tls: bool = False) -> Iterator[Cluster]:
    cluster = Cluster(count, program=flux, tls=tls, original=original)
    try:
        # Otherwise the disk would write the copy during the measurement.
        run("sync", "--file-system", cluster.home)
        yield cluster
    finally:
        cluster.stop()


def make(flux: str, folder: Path, is_tenth: bool, earlier: Path | None) -> None:
    """Leaves a stopped server in `folder`. Its migrations and first jobs are done, so that no copy repeats them."""
    with fresh_copy(flux, earlier, 0) as cluster:
        cluster.nodes.append(node := Node(cluster, 1))
        if not earlier:
            # On a busy machine Postgres reads the demo's statements so slowly that the connection would count as dead.
            options = [f"{word}?tcp_user_timeout=0" if word == cluster.database else word for word in node.options]
            run(flux, "demo", "--large", *["--tenth"] * is_tenth, "--password", PASSWORD, "--name", node.name, *options)
        node.start()
        wait_until_calm(cluster)
        node.end(signal.SIGTERM)
        sql(cluster.database, "VACUUM ANALYZE")
        cluster.postgres.terminate()
        cluster.postgres.wait()
        unfinished = folder.with_name(f"{folder.name}.{os.getpid()}")
        unfinished.mkdir(parents=True)
        run("mv", *(path for path in cluster.home.iterdir() if path.is_dir()), unfinished)
        unfinished.rename(folder)
