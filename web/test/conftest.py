"""Fixtures of the tests in a browser: `server` (one node, or FLUX_TEST_NODES), `cluster` (three), and `people`, who come to either."""

import itertools
import os
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserType, expect, sync_playwright

sys.path.insert(0, str(Path(__file__).parent))

from support.nodes import Cluster, Node, start  # noqa: E402
from support.people import CHROMIUM, TIMEOUT, Person  # noqa: E402

expect.set_options(timeout=TIMEOUT)
Cluster.migrated = os.environ.get("FLUX")
number = itertools.count(1)
BARE = Path(__file__).parents[1] / ".cache/bare.js"


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "gate: runs in the gate, which has at least one test for each main screen")
    config.addinivalue_line("markers", "quick: runs in plain scripts/test too")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    if reason := os.environ.get("FLUX_TEST_SKIP"):
        for item in items:
            item.add_marker(pytest.mark.skip(reason))


@pytest.fixture(scope="session")
def server() -> Iterator[Cluster]:
    """One node, or as many as FLUX_TEST_NODES says, for tests that kill none. They write more in a minute than people do."""
    database = ["--database-url", url] if (url := os.environ.get("FLUX_TEST_DATABASE_URL")) else []
    yield from start(int(os.environ.get("FLUX_TEST_NODES", "1")), ["--set", "rate_limits.enabled=off", *database])


@pytest.fixture(scope="session")
def three_nodes() -> Iterator[Cluster]:
    yield from start(3)


@pytest.fixture
def cluster(three_nodes: Cluster) -> Cluster:
    """Three running nodes, whichever of them an earlier test has killed."""
    for node in three_nodes.nodes:
        if node.process.poll() is not None:
            node.start()
    for node in three_nodes.nodes:
        node.wait_until_ready()
    return three_nodes


@pytest.fixture(scope="session")
def chromium_type() -> Iterator[BrowserType]:
    with sync_playwright() as playwright:
        yield playwright.chromium


@pytest.fixture(scope="session")
def chromium(chromium_type: BrowserType) -> Iterator[Browser]:
    """One browser, in which people share nothing."""
    browser = chromium_type.launch(**CHROMIUM)
    yield browser
    browser.close()


@pytest.fixture
def people(chromium: Browser, chromium_type: BrowserType, request: pytest.FixtureRequest) -> Iterator[Callable[..., Person]]:
    """
    Brings somebody to a node: `ada = people("ada", server.nodes[0])`. Names are unique in a run. `bare`: without the views. `keeps`: with a
    browser that remembers them when it is opened again. At the end nobody's console may have an error in it; after a failure there is a
    picture of every tab in screenshots/.
    """
    here: list[Person] = []

    def come(name: str, node: Node, *, bare: bool = False, keeps: bool = False, browser: Browser = chromium, **options) -> Person:
        unique = f"{name}.{os.getpid()}.{next(number)}"
        own = chromium_type if keeps else None
        person = Person(unique, node.client, browser, bare=BARE if bare else None, keeps=own, **options)
        here.append(person)
        return person

    yield come
    failed = getattr(request.node, "failed", False)
    problems = [problem for person in here for problem in person.problems]
    for person in here:
        if failed or problems:
            person.picture(request.node.name)
            print(f"{person.name}'s console:", *person.problems, sep="\n")
        person.leave()
    if not failed:
        assert not problems, "\n".join(problems)


@pytest.fixture
def visitors(request):
    """Like `people`: `ada = visitors("ada", server.nodes[0], Firefox)`."""
    # Only these tests need the drivers' libraries, which load slowly.
    from support.webdriver import Visitor

    assert len(Path("/proc/net/route").read_text().splitlines()) <= 1, "there is a network: start this with test/run"
    here: list[Visitor] = []
    with ExitStack() as cleanup:

        def come(name, node, engine) -> Visitor:
            visitor = Visitor(f"{name}.{next(number)}", node.client, engine)
            cleanup.callback(visitor.leave)
            visitor.page.start()
            here.append(visitor)
            return visitor

        yield come
        for visitor in here:
            if getattr(request.node, "failed", False):
                visitor.picture(request.node.name)
            assert not visitor.problems


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo):
    report = (yield).get_result()
    if report.when == "call" and report.failed:
        item.failed = True
        for name in ("server", "cluster"):
            if name in item.funcargs:
                report.sections += [(f"log of {node.name}", node.log.read_text()[-3000:]) for node in item.funcargs[name].nodes]
