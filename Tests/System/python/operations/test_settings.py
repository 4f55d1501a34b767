"""Every allowed setting works, or is refused with its cause (docs/operating/configuration.md)."""
import json
import os
import re
import signal
from pathlib import Path

import pytest
from harness.client import Client, until
from harness.machine import run, sql
from nodes import NO_PREVIEWS, Cluster, Node

pytestmark = pytest.mark.standalone
FLUX = os.environ["FLUX"]
# The ranges that the table words in another way than "from A to B".
OTHER_RANGES = {"tokens/seconds": ("1/1000000", "1000000/1"), "a size of at least 1 MiB": ("1 MiB", "90%")}


def ranges():
    """Both ends of every number, by key, from the binary's own table."""
    found = {}
    for key, allowed in re.findall(r"^\| `(.+?)` \| .+? \| (.+?) \|", run(FLUX, "config", "print", "--table").stdout, re.M):
        if ends := re.search(r" from (\d.*?) to (\d.*?)(?: \(|,|$)", allowed):
            found[key] = ends.groups()
        elif other := [ends for words, ends in OTHER_RANGES.items() if allowed.startswith(words)]:
            found[key] = other[0]
        else:
            assert not re.match("a (whole number|number|size|duration)", allowed), f"the range of {key} is not understood"
    return found


def configurations():
    """Each number alone, and all together. The rate limits size nothing, so they come only together."""
    every = ranges()
    for end, name in enumerate(["least", "most"]):
        for key, ends in every.items():
            if not key.startswith("rate_limits."):
                yield pytest.param({key: ends[end]}, id=f"{key}-{name}")
        together = {key: ends[end] for key, ends in every.items()}
        yield pytest.param(together, id=f"all-{name}")
        yield pytest.param(together | {"limits.message_length": every["limits.message_length"][1 - end]}, id=f"all-{name}-but-length")


def options(settings):
    return [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]


def check_everybody_gets_a_message(cluster, count, text="a"):
    url = cluster.nodes[0].url
    people = [json.loads(line) for line in Path(cluster.provision(count, 1, count)).read_text().splitlines()]
    sessions = []
    for one in people:
        sessions.append(Client(url, one["access_token"]).connect())
        for session in sessions:
            session.keep_alive()
    Client(url, people[0]["access_token"]).send(people[0]["channel_ids"][0], text)
    for session in sessions:
        session.expect("MESSAGE_CREATE", content=text)
    for session in sessions:
        session.socket.close()


@pytest.mark.long
@pytest.mark.parametrize("settings", list(configurations()))
def test_both_ends_of_every_number_work(settings):
    cluster = Cluster(1, options(settings), program=FLUX, standalone=True, balanced=False)
    try:
        node = cluster.nodes[0]
        # Connections go to the loops in turn.
        check_everybody_gets_a_message(cluster, 2 + int(settings.get("loops", 2)), "😀" * int(settings.get("limits.message_length", 1)))
        run(FLUX, "backup", cluster.home / "backup", *node.options)
        findings = json.loads(run(FLUX, "doctor", "--json", *node.options, status=None).stdout)["findings"]
        assert {one["level"] for one in findings if one["check"] == "postgres"} == {"ok"}, findings
        assert node.end(signal.SIGTERM) == 0, node.log.read_text()
    finally:
        cluster.stop()


@pytest.mark.long
def test_a_private_postgres_that_outlived_its_node_grows_with_the_pool():
    cluster = Cluster(1, [], program=FLUX, standalone=True, balanced=False)
    try:
        cluster.nodes[0].end(signal.SIGKILL)
        cluster.options += options({"database.connections": 256})
        cluster.nodes[0].start()
        check_everybody_gets_a_message(cluster, 2)
    finally:
        cluster.stop()


def refusal(cluster, status, *settings, prefix=(), database=None):
    ports = [word for name in ("--listen", "--cluster-listen", "--admin-listen") for word in (name, "127.0.0.1:0")]
    return run(*prefix, FLUX, "node", "run", "--data-dir", cluster.home / "refused", "--database-url", database or cluster.database,
               *ports, *settings, status=status, env=os.environ | NO_PREVIEWS).stderr


@pytest.mark.long
def test_too_few_connections_are_named(own_cluster):
    cluster = own_cluster(0)
    sql(cluster.database, "CREATE USER small PASSWORD 'small' CONNECTION LIMIT 13")
    sql(cluster.database, "CREATE DATABASE small OWNER small")
    url = re.sub(r"//.*@(.*)/flux", r"//small:small@\1/small", cluster.database)
    for settings, needed in ({"loops": 2}, 14), ({"loops": 3}, 15), ({"loops": 32}, 17), ({"loops": 32, "database.lanes": 3}, 16):
        said = refusal(cluster, 78, *options(settings | {"database.connections": 4}), database=url)
        assert re.search(f"needs {needed} .* raise the CONNECTION LIMIT of user small", said)
    sql(cluster.database, "ALTER USER small CONNECTION LIMIT 0")
    assert "raise max_connections, or the CONNECTION LIMIT" in refusal(cluster, 69, database=url)


@pytest.mark.long
def test_a_node_that_finds_the_connections_taken_says_so_and_harms_nobody(own_cluster):
    cluster = own_cluster(1, *options({"database.connections": 256, "database.lanes": 64}))
    until(lambda: int(sql(cluster.database, "SELECT count(*) FROM pg_stat_activity WHERE datname = 'flux'")) > 320)
    cluster.nodes.append(second := Node(cluster, 2))
    second.launch()
    assert second.process.wait(60) == 69 and re.search("needs 329 .* raise max_connections", second.log.read_text())
    check_everybody_gets_a_message(cluster, 2)


@pytest.mark.long
def test_the_limit_of_open_files_is_raised_or_named(own_cluster, tmp_path):
    cluster = own_cluster(0, "--set", "loops=256")
    assert "raise LimitNOFILE" in refusal(cluster, 78, "--set", "loops=256", prefix=["prlimit", "--nofile=512"])
    cluster.nodes.append(node := Node(cluster, 1))
    node.program = tmp_path / "flux"
    node.program.write_text(f'#!/bin/sh\nulimit -Sn 512\nexec {FLUX} "$@"\n')
    node.program.chmod(0o755)
    node.start()
    check_everybody_gets_a_message(cluster, 2)


def test_a_default_that_is_written_applies_and_a_deleted_line_undoes_no_command(own_cluster):
    cluster = own_cluster(1, "--set", "auth.registration=invitation")
    [node] = cluster.nodes
    for key, value in ("auth.registration", "closed"), ("public_pages.enabled", "on"):
        run(FLUX, "config", "set", key, value, "--admin", node.admin_url)
    node.end(signal.SIGTERM)
    cluster.options[-1] = "public_pages.enabled=off"
    node.start()
    shown = run(FLUX, "config", "shared", "--admin", node.admin_url).stdout
    assert re.search("auth.registration +closed", shown) and re.search("public_pages.enabled +off", shown)
    assert re.search("a key was deleted.*auth.registration", node.log.read_text())
