"""`flux backup` and `flux restore`."""
import json
import os
import shutil
import socket
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

import httpx
import pytest
from harness.backups import sign_again
from harness.client import Client, until
from harness.machine import Machine, log_in, new_channel, run, sql, upload
from harness.messages import file_of
from harness.pictures import PICTURE
from nodes import free_port, process_tree


def back_up_under_load(cluster, backup, count):
    """Returns a person, and that person's messages with their files that were acknowledged before the backup began."""
    person = Client(cluster.nodes[0].url).register()
    channel, sent, over = new_channel(person), [], threading.Event()

    def write(node):
        while not over.wait(0.02):
            content = os.urandom(3000)
            sent.append((upload(Client(node.url, person.token), channel, content), content))

    with ThreadPoolExecutor() as pool:
        writers = [pool.submit(write, node) for node in cluster.nodes]
        try:
            until(lambda: len(sent) >= count)
            before, data = list(sent), cluster.nodes[-1].data
            files = data / "files" if (data / "files").exists() else cluster.home / "files"
            run(cluster.program, "backup", backup, "--data-dir", data, "--database-url", cluster.database, "--rate-limits", "off",
                "--set", f"storage.directory={files}")
        finally:
            over.set()
    for writer in writers:
        writer.result()
    assert len(sent) > len(before)
    return person, before


@pytest.fixture(scope="module")
def taken(cluster, tmp_path_factory):
    backup = tmp_path_factory.mktemp("backup") / "monday"
    return backup, *back_up_under_load(cluster, backup, 12)


@pytest.mark.quick
def test_an_empty_machine_becomes_the_same_server(taken):
    backup, person, before = taken
    run("sha256sum", "--check", "SHA256SUMS", cwd=backup)
    assert backup.stat().st_mode & 0o077 == 0
    with Machine() as machine:
        assert "not stranger" in machine.flux("restore", backup, "--name", "stranger", status=78).stderr
        machine.flux("restore", backup)
        same = Client(machine.start().url, person.token)
        assert all(file_of(same, message) == content for message, content in before)
        channel = before[0][0]["channel_id"]
        log_in(machine.url, person.name, person.password).send(channel, "in the copy")
        assert person.get(f"/channels/{channel}/messages")[0]["content"] != "in the copy"
        assert "running" in machine.flux("restore", backup, status=69).stderr


def test_a_backup_that_would_miss_the_files_is_refused(cluster, tmp_path):
    done = run(cluster.program, "backup", tmp_path / "empty", "--data-dir", cluster.nodes[0].data, "--database-url", cluster.database, status=78)
    assert f"{cluster.home}/files" in done.stderr and not list(tmp_path.iterdir())


def test_files_that_the_storage_lacks_are_reported(tmp_path, capfd):
    with Machine() as machine:
        person = Client(machine.configure().start().url).register()
        channel = new_channel(person)
        guild = person.get(f"/channels/{channel}")["guild_id"]
        person.patch("/users/@me", {"avatar": f"data:image/png;base64,{PICTURE}"})
        person.post(f"/guilds/{guild}/emojis", {"name": "dot", "image": f"data:image/png;base64,{PICTURE}"})
        _, forwarded, deleted = (upload(person, channel, b"a file")["id"] for _ in range(3))
        person.send(channel, "", message_reference={"type": 1, "channel_id": channel, "message_id": forwarded})
        for message in forwarded, deleted:
            person.delete(f"/channels/{channel}/messages/{message}")
        assert "none of 4 is missing" in machine.doctor("ok")["files"]
        machine.stop()

        shutil.move(machine.data / "files", tmp_path / "unmounted")
        log = []
        machine.start()
        until(lambda: log.extend(capfd.readouterr()) or "4 of 4 checked files are missing" in "".join(log))
        assert "4 of 4 files are missing" in machine.doctor("problem")["files"]
        assert "--skip-missing-files" in machine.flux("backup", tmp_path / "part", status=69).stderr
        assert "missing 4 files" in machine.flux("backup", tmp_path / "accepted", "--skip-missing-files").stderr
        assert "missing 4 files" in machine.flux("restore", tmp_path / "part", "--check", status=78).stderr

        # Earlier builds did not count.
        manifest = json.loads((tmp_path / "part/backup.json").read_text())
        del manifest["missing_files"]
        (tmp_path / "part/backup.json").write_text(json.dumps(manifest))
        sign_again(tmp_path / "part")
        assert "missing 4 files" in machine.flux("restore", tmp_path / "part", "--check", status=78).stderr

        shutil.copytree(tmp_path / "unmounted", machine.data / "files", dirs_exist_ok=True)
        machine.flux("backup", tmp_path / "whole")
        assert "is intact" in machine.flux("restore", tmp_path / "whole", "--check").stdout


@pytest.mark.parametrize("name, change, reason", [
    ("database.dump", lambda old: old[:-1], "checksum"),
    ("files/attachments/*/*/*", lambda old: old + b"x", "checksum"),
    ("identity.json", None, "missing"),
    ("backup.json", None, "not a Flux backup"),
    ("backup.json", lambda old: old.replace(b'"format":1', b'"format":3'), "newer"),
    ("backup.json", lambda old: old.replace(b'"schema":', b'"schema":9'), "newer"),
    ("SHA256SUMS", lambda old: b"".join(old.splitlines(True)[:-1]), "lists"),
    ("SHA256SUMS", lambda old: old.replace(b"files/", b"files/../"), "invalid"),
])
def test_a_bad_backup_changes_nothing(taken, tmp_path, name, change, reason):
    backup = shutil.copytree(taken[0], tmp_path / "copy")
    part = next(backup.glob(name))
    part.write_bytes(change(part.read_bytes())) if change else part.unlink()
    with Machine() as machine:
        assert reason in machine.flux("restore", backup, "--replace", status=78).stderr
        assert not list(machine.home.iterdir())


@pytest.mark.long
def test_a_failed_restore_names_the_files_that_it_cannot_remove(taken):
    stored = []

    class Bucket(BaseHTTPRequestHandler):
        """It takes three files, and deletes none."""

        def answer(self, status, body=b""):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def do_GET(self):
            self.answer(404, b"<Error><Code>NoSuchKey</Code></Error>")

        def do_PUT(self):
            if len(stored) < 3:
                stored.append(self.path)
            self.answer(200 if self.path in stored else 403)

        def do_DELETE(self):
            self.answer(403)

    with HTTPServer(("127.0.0.1", 0), Bucket) as server, Machine() as machine:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        bucket = {"endpoint": f"http://127.0.0.1:{server.server_port}", "bucket": "files", "access_key": "key", "secret_key": "secret"}
        result = machine.configure(storage={"kind": "s3", "s3": bucket}).flux("restore", taken[0], status=None)
        server.shutdown()
    text = result.stdout + result.stderr
    assert result.returncode != 0, text
    advice = text.partition("The failed restore could not remove")[2]
    assert [path.removeprefix("/files/") in advice for path in stored] == [True] * 3, text


@pytest.mark.long
def test_a_server_goes_back_only_when_told_and_only_to_its_own_past(taken, tmp_path):
    with Machine() as machine:
        person = Client(machine.configure().start().url).register()
        channel = new_channel(person)
        message = upload(person, channel, b"kept")
        machine.stop()
        machine.configure(auth={"registration": "closed"}).start().stop()
        machine.flux("backup", tmp_path / "own")
        machine.flux("backup", tmp_path / "own", status=73)
        machine.flux("restore", taken[0], "--replace", status=13)
        machine.start()
        person.delete(f"/channels/{channel}/messages/{message['id']}")
        until(lambda: not list(machine.data.glob("files/attachments/*/*/*")))
        machine.stop()
        assert "--replace" in machine.configure().flux("restore", tmp_path / "own", status=78).stderr
        machine.flux("restore", tmp_path / "own", "--replace", "--undo-revocations")
        machine.start()
        assert file_of(person, message) == b"kept"
        assert Client(machine.url).refusal("POST", "/auth/register", {"username": "late", "password": "seven purple walnuts"})[0] == 403


@pytest.mark.long
def test_a_file_deleted_during_the_dump_is_in_the_backup(tmp_path):
    with Machine() as machine, ThreadPoolExecutor() as pool:
        person = Client(machine.configure().start().url).register()
        message = upload(person, new_channel(person), b"kept")
        locks = "SELECT count(*) FROM pg_locks WHERE relation = 'join_tokens'::regclass"
        # The dump takes its snapshot and then waits for this table.
        with subprocess.Popen(["psql", "-X", machine.database], stdin=subprocess.PIPE, bufsize=0) as holder:
            holder.stdin.write(b"BEGIN; LOCK join_tokens;\n")
            until(lambda: sql(machine.database, locks) == "1")
            backup = pool.submit(machine.flux, "backup", tmp_path / "own", "--json")
            until(lambda: sql(machine.database, locks) == "2")
            person.delete(f"/channels/{message['channel_id']}/messages/{message['id']}")
            assert "another backup" in machine.flux("backup", tmp_path / "second", status=69).stderr
            until(lambda: sql(machine.database, "SELECT removal FROM files WHERE due < now() - interval '3 s'") == "0")
        assert json.loads(backup.result().stdout)["files"] == 1
        until(lambda: not list(machine.data.glob("files/attachments/*/*/*")))


@pytest.mark.long
def test_a_frozen_first_server_and_an_idle_timeout_stop_no_backup(own_cluster, tmp_path):
    cluster = own_cluster(1)
    sql(cluster.database, "CREATE DATABASE flux_copy")
    with socket.create_server(("127.0.0.1", 0)) as frozen, ThreadPoolExecutor() as pool, Machine() as machine:
        url = cluster.database.replace("@", f"@127.0.0.1:{frozen.getsockname()[1]},")
        sql(cluster.database, "ALTER DATABASE flux SET idle_session_timeout = '2s'")
        with subprocess.Popen(["psql", "-X", cluster.database], stdin=subprocess.PIPE, bufsize=0) as holder:
            holder.stdin.write(b"BEGIN; LOCK join_tokens;\n")
            until(lambda: sql(cluster.database, "SELECT 1 FROM pg_locks WHERE relation = 'join_tokens'::regclass"))
            backup = pool.submit(run, cluster.program, "backup", tmp_path / "backup", *cluster.nodes[0].options, "--database-url", url)
            waiting = "SELECT 1 FROM pg_stat_activity WHERE application_name = 'pg_dump' AND xact_start < now() - interval '4 s'"
            until(lambda: backup.done() or sql(cluster.database, waiting))
        backup.result()
        machine.flux("restore", tmp_path / "backup", "--database-url", url + "_copy")


@pytest.mark.long
def test_a_server_that_freezes_during_the_dump_fails_the_backup(tmp_path):
    with Machine() as machine, ThreadPoolExecutor() as pool:
        machine.configure().start()
        server = int(sql(machine.database, "SELECT pg_read_file('postmaster.pid')").split()[0])
        with subprocess.Popen(["psql", "-X", machine.database], stdin=subprocess.PIPE, bufsize=0) as holder:
            holder.stdin.write(b"BEGIN; LOCK join_tokens;\n")
            until(lambda: sql(machine.database, "SELECT 1 FROM pg_locks WHERE relation = 'join_tokens'::regclass"))
            backup = pool.submit(machine.flux, "backup", tmp_path / "backup", status=None)
            until(lambda: sql(machine.database, "SELECT 1 FROM pg_stat_activity WHERE application_name = 'pg_dump' AND wait_event_type = 'Lock'"))
            processes = process_tree([server])
            run("sh", "-c", 'kill -STOP "$@"', "sh", *processes, status=None)
            try:
                failed = backup.result(timeout=300)
            finally:
                run("sh", "-c", 'kill -CONT "$@"', "sh", *processes, status=None)
        assert failed.returncode != 0 and "Postgres has stopped answering" in failed.stderr
        assert not list(tmp_path.iterdir())
        machine.flux("backup", tmp_path / "backup")


@pytest.mark.long
def test_nodes_with_their_own_directories_into_an_own_postgres(own_cluster, tmp_path):
    cluster = own_cluster(3, "--set", "storage.directory=")
    person, before = back_up_under_load(cluster, tmp_path / "backup", 200)
    sql(cluster.database, "CREATE DATABASE flux_copy")
    with Machine() as machine:
        assert "not empty" in machine.flux("restore", tmp_path / "backup", "--replace", "--database-url", cluster.database, status=78).stderr
        assert "node1, node2" in machine.flux("restore", tmp_path / "backup", "--database-url", cluster.database + "_copy").stderr
        same = Client(machine.start().url, person.token)
        assert all(file_of(same, message) == content for message, content in before)
        assert "node2" in machine.doctor("warning")["peer"]
        run(machine.program, "node", "remove", "node1", "--admin", json.loads((machine.data / "node.json").read_text())["admin"])
    assert all(node.is_ready() for node in cluster.nodes)


@pytest.mark.long
@pytest.mark.skipif(not shutil.which("moto_server"), reason="needs moto[server]")
def test_from_one_bucket_into_another(tmp_path):
    port = free_port()
    endpoint = f"http://127.0.0.1:{port}"
    server = subprocess.Popen(["moto_server", "-p", str(port)], env={**os.environ, "MOTO_S3_DEFAULT_MAX_KEYS": "2"})

    def bucket(name):
        httpx.Client(transport=httpx.HTTPTransport(retries=8), timeout=60).put(f"{endpoint}/{name}").raise_for_status()
        return {"kind": "s3", "s3": {"endpoint": endpoint, "bucket": name, "access_key": "key", "secret_key": "secret"}}

    try:
        with Machine() as first, Machine() as second:
            person = Client(first.configure(storage=bucket("first")).start().url).register()
            channel = new_channel(person)
            messages = [upload(person, channel, b"%d" % number) for number in range(5)]
            assert "bucket" in first.doctor("ok")
            first.flux("backup", tmp_path / "backup")
            second.configure(storage=bucket("second")).flux("restore", tmp_path / "backup")
            same = Client(second.start().url, person.token)
            assert b"".join(file_of(same, message) for message in messages) == b"01234"
    finally:
        server.kill()
        server.wait()


@pytest.mark.long
def test_files_that_are_given_up_are_no_longer_reported(tmp_path):
    with Machine() as machine:
        person = Client(machine.configure().start().url).register()
        upload(person, new_channel(person), b"a file")
        shutil.rmtree(machine.data / "files/attachments")
        machine.flux("backup", tmp_path / "first", status=69)
        assert "given up: 1" in machine.flux("backup", tmp_path / "second", "--lose-files").stderr
        machine.flux("backup", tmp_path / "third")
        assert "files" in machine.doctor("ok")
