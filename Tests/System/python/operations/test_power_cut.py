"""A node starts whatever a power cut has left in its lock files."""
import json
import os
import subprocess

from harness.client import Client
from harness.machine import Machine, log_in, sql


def test_lock_files_that_name_other_processes(cluster):
    with Machine() as machine:
        person = Client(machine.configure().start().url).register()
        owner = (machine.data / "postgres/data").stat()
        locks = [machine.data / "postgres/data/postmaster.pid", *machine.data.glob("postgres/run/*.lock")]
        rests = [path.read_text().split("\n", 1)[1] for path in locks]
        card = json.loads((machine.data / "node.json").read_text())
        machine.stop()
        other_server = int(open(sql(cluster.database, "SHOW data_directory") + "/postmaster.pid").readline())
        # Postgres itself takes any process of its own user for a running server.
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE, user=owner.st_uid if os.geteuid() == 0 else None, cwd="/") as other:
            (machine.data / "node.json").write_text(json.dumps(card | {"pid": other.pid}))
            try:
                assert "no node is running" in machine.doctor("problem")["node"]
            finally:
                (machine.data / "node.json").unlink()
            for process in other.pid, other_server, None:
                for path, rest in zip(locks, rests):
                    path.write_text(f"{process}\n{rest}" if process else "")
                    os.chown(path, owner.st_uid, owner.st_gid)
                assert log_in(machine.start().url, person.name, person.password).get("/users/@me")["id"] == person.id
                machine.stop()
            assert other.poll() is None
        assert sql(cluster.database, "SELECT 1") == "1"
