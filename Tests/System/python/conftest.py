"""Fixtures: `cluster` is shared by all tests, `own_cluster` starts another, `person` registers somebody, `club` is a guild of two.
`standalone` is one node with the default settings.

Python and browser tests copy their database from a migrated template, which is made once for each binary and holds no cluster, so each
gets its own identity and keys. For a real first start, use `Machine`, or add the nodes to a `Cluster(0)`. The tests set
`FLUX_TEST_CHEAP_HASHES=1`, with which a debug build hashes passwords cheaply. A release build ignores it.
"""
import itertools
import os
from types import SimpleNamespace

import pytest

# So that a failed assertion in a helper shows its values.
pytest.register_assert_rewrite("harness")

from harness import hosted
from harness.client import Client, Gateway
from harness.environments import make_importable
from harness.settings import OPTIONS
from mocks.discord_api import Discord, options
from nodes import Cluster, free_port, memory_directory

# Modules with fixtures of their own.
pytest_plugins = ["harness.bridge", "harness.mail", "harness.openid", "harness.push", "harness.remote"]
Cluster.place, Cluster.migrated = memory_directory(), os.environ.get("FLUX")
if os.environ.get("FLUX_TEST_HOSTED"):
    Cluster.other_postgres, os.environ["PGOPTIONS"] = hosted.start, hosted.PLAIN_SESSION


def pytest_addoption(parser):
    parser.addoption("--library", default="discord", choices=["discord", "disnake", "nextcord", "hikari"],
                     help="the bot library of test_everyday_bot.py")


def pytest_configure(config):
    # One library for each process, because their packages conflict.
    make_importable(config.getoption("library"))


def pytest_collection_modifyitems(items):
    """Tests share nodes, so files run in the order of their names: moving one to another folder changes nothing for the others."""
    items.sort(key=lambda item: item.path.name)


@pytest.fixture(scope="session")
def cluster():
    """Tests leave its nodes running and its settings as they were."""
    started = Cluster(int(os.environ.get("FLUX_TEST_NODES", "3")), OPTIONS, program=os.environ["FLUX"])
    yield started
    started.stop()


@pytest.fixture(scope="session")
def standalone():
    """It has rate limits and a private Postgres."""
    started = Cluster(1, [], program=os.environ["FLUX"], standalone=True, balanced=False)
    yield started
    log = started.nodes[0].log.read_text()
    started.stop()
    assert started.nodes[0].process.returncode == 0, log[-3000:]


@pytest.fixture
def own_cluster():
    """own_cluster(count, *options) starts nodes for one test."""
    started = []

    def start(count, *options, tls=False):
        started.append(Cluster(count, [*OPTIONS, *options], tls=tls, program=os.environ["FLUX"]))
        return started[-1]

    yield start
    for one in started:
        one.stop()


@pytest.fixture(scope="session")
def target():
    """One node that guilds move to. It looks for Discord on the port `discord_port`."""
    port = free_port()
    started = Cluster(1, [*OPTIONS, *options(f"http://127.0.0.1:{port}")], program=os.environ["FLUX"])
    started.discord_port = port
    yield started
    started.stop()


@pytest.fixture
def discord(target):
    """A new mock of Discord where `target` looks for it."""
    mock = Discord(port=target.discord_port)
    yield mock
    mock.stop()


@pytest.fixture(autouse=True)
def closed_gateways():
    yield
    while Gateway.opened:
        Gateway.opened.pop().socket.close()


@pytest.fixture
def person(cluster):
    """person() registers somebody, each on the next node."""
    nodes = itertools.cycle(cluster.nodes)
    return lambda: Client(next(nodes).url).register()


@pytest.fixture
def club(person):
    """An `owner` and a `member`, and the ids of their `guild` and `channel`."""
    owner, member = person(), person()
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    owner.invite(member, channel)
    return SimpleNamespace(owner=owner, member=member, guild=guild, channel=channel)
