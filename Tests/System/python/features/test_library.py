"""The library products, used from outside the checkout by a git address and a tag. The last commit is what is built."""
import os
import shutil
import signal
import subprocess

import pytest
from client import Client, until
from machine import run
from nodes import ROOT

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def examples(tmp_path_factory):
    """The directory of the built examples. FLUX_EXAMPLES names a place where the build is kept between runs."""
    home = os.environ.get("FLUX_EXAMPLES") or tmp_path_factory.mktemp("outside")
    if not os.path.exists(f"{home}/flux.git"):
        run("git", "clone", "--bare", "--no-tags", ROOT, f"{home}/flux.git")
        run("git", "-C", f"{home}/flux.git", "tag", "0.1.0")
    package = shutil.copytree(ROOT / "examples/swift", f"{home}/examples", dirs_exist_ok=True)
    run("swift", "build", "-debug-info-format", "none", "--disable-index-store", cwd=package,
        env={**os.environ, "FLUX_REPOSITORY": f"file://{home}/flux.git"})
    return f"{package}/.build/debug"


def test_a_counter_is_shared_and_moves_when_its_node_fails(examples):
    values, owners = zip(*(line.split(" on ") for line in run("timeout", 120, f"{examples}/Counters").stdout.splitlines()))
    assert values == ("1", "2", "3", "1", "2")
    assert owners[0] == owners[1] == owners[2] != owners[3] == owners[4]


def test_a_bot_answers_and_resumes_after_its_node_restarts(examples, own_cluster, tmp_path):
    first, second = own_cluster(2).nodes
    person = Client(first.url).register()
    guild = person.post("/guilds", {"name": "Club"})["id"]
    channel = person.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    environment = {"FLUX_URL": second.url, "BOT_TOKEN": person.make_bot(guild).token}
    for wrong, reason in ({"BOT_TOKEN": "wrong"}, "4004"), ({"FLUX_URL": "nowhere"}, "invalidURL"), ({"FLUX_URL": first.admin_url}, "unreachable"):
        assert reason in run("timeout", 60, f"{examples}/PingBot", env=environment | wrong, status=1).stderr
    log = tmp_path / "log"
    bot = subprocess.Popen([f"{examples}/PingBot"], env=environment, stderr=log.open("w"))

    def texts():
        return [message["content"] for message in person.get(f"/channels/{channel}/messages")]

    try:
        until(lambda: "READY" in log.read_text())
        person.send(channel, "!ping")
        until(lambda: texts() == ["pong", "!ping"])
        second.end(signal.SIGTERM)
        person.send(channel, "!ping")
        second.start()
        until(lambda: texts() == ["pong", "!ping"] * 2 and "RESUMED" in log.read_text())
    finally:
        bot.kill()
        bot.wait()
