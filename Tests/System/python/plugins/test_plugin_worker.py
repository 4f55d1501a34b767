"""The worker process of a real node, and the reference's example."""
import os
import re
import shutil
import signal
from pathlib import Path
from types import SimpleNamespace

import pytest
from harness.client import Client, until
from harness.owners import guild_on
from harness.plugins import Operator, Plugin, start, wait_until_configured
from nodes import process_tree


def test_the_example_of_the_reference(cluster, club):
    reference = (Path(__file__).parents[4] / "docs/plugins/reference.md").read_text()
    blocks = {language: re.search(rf"(?s)```{language}\n(.*?)```", reference)[1] for language in ("yaml", "lua")}
    Operator(cluster.nodes[0]).put("/admin/plugins/pins", {"files": {"plugin.yaml": blocks["yaml"], "main.lua": blocks["lua"]}})
    wait_until_configured(cluster, Plugin(club.owner, club.guild, "pins").enable(votes=2))
    one, two = (f"/channels/{club.channel}/messages/{club.member.send(club.channel, text)['id']}" for text in ("one", "two"))
    for person, message in (club.owner, one), (club.owner, two), (club.member, two):
        person.put(f"{message}/reactions/📌/@me")
    until(lambda: club.owner.get(two)["pinned"])
    assert not club.owner.get(one)["pinned"]


@pytest.mark.long
def test_a_worker_starts_after_an_upgrade_and_ends_with_its_node(own_cluster, tmp_path, monkeypatch):
    cluster = own_cluster(1)
    node = cluster.nodes[0]
    node.end(signal.SIGTERM)
    monkeypatch.setenv("SOME_SECRET", "hunter2")
    node.program = shutil.copy(node.program, tmp_path)
    node.start()
    os.remove(node.program)
    Path(node.program).write_text("another version")

    owner = Client(node.url).register()
    club = SimpleNamespace(owner=owner, guild=guild_on(node, owner)[0])
    plugin = start(cluster, club, 'flux.on("CONFIGURE", function() print(flux.server_url) end)')
    plugin.logged("http://")
    [worker] = [each for each in process_tree([node.process.pid]) if Path(f"/proc/{each}/cmdline").read_text().startswith("flux-plugin")]
    folder = Path(f"/proc/{worker}")
    # Only root may look into a worker.
    if os.geteuid() == 0:
        assert b"hunter2" not in (folder / "environ").read_bytes()
        assert sorted(os.readlink(each).partition(":")[0] for each in (folder / "fd").iterdir()) == ["/dev/null", "/dev/null", "socket"]

    # A stopped worker cannot notice that its socket has ended.
    os.kill(worker, signal.SIGSTOP)
    node.end(signal.SIGKILL)
    until(lambda: all(fields[0] == "Z" for fields in process_tree([worker]).values()))
