"""The CPU that all bundled plugins add to the large demo's chat."""
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from benchmarks.chat import CHANNELS, evening
from benchmarks.old_server import copy_of_demo, roster
from benchmarks.plugins.common import COMMANDS, Pairs, count, handlers, require_no_errors, wait_until_running
from benchmarks.setup import Setup, cores, metric, require
from harness.plugins import Plugin
from large_demo import Workshop
from nodes import wait_for

# A member earns XP once in this time, so a shorter period would see too many of those messages, or too few.
XP_SECONDS = 60


class Feed(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = b"<rss><channel><title>News</title><item><title>Open day</title><link>https://example.org/1</link></item></channel></rss>"
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@contextmanager
def feed_address() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Feed) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/feed.xml"
        finally:
            server.shutdown()


class Bundled:
    """All seven in one guild of the demo's owner. They post in a channel of their own, except for new levels."""

    def __init__(self, workshop: Workshop, guild: str, feed: str) -> None:
        self.workshop, self.guild = workshop, guild
        self.channel = channel = workshop.owner.post(f"/guilds/{guild}/channels", {"name": "plugins"})["id"]
        role = workshop.owner.post(f"/guilds/{guild}/roles", {"name": "Newcomer", "permissions": "0"})["id"]
        self.settings: dict[str, dict[str, Any]] = {
            "feeds": {"feeds": [{"url": feed, "channel": channel}]},
            "role-menus": {"menus": [{"channel": channel, "roles": [{"role": role}]}]},
            "tickets": {"channel": channel},
            "greeting": {"channel": channel, "roles": [role]},
            "warnings": {"channel": channel},
            "custom-commands": {"commands": COMMANDS},
            "levels": {},
        }
        self.plugins = {name: Plugin(workshop.owner, guild, name) for name in self.settings}

    def give_xp(self) -> None:
        """Spreads the members over the first ten levels, so that some reach a new one all the time."""
        self.plugins["levels"].change(settings={})
        self.workshop.column(f"""INSERT INTO plugin_data (guild_id, plugin_id, user_id, key, value, number)
            SELECT guild_id, 'levels', user_id, 'xp', to_json(user_id % 4673), user_id % 4673 FROM members WHERE guild_id = {self.guild};
            ANALYZE plugin_data""")

    def xp(self) -> int:
        return count(self.workshop.cluster, f"SELECT sum(number)::bigint FROM plugin_data WHERE guild_id = {self.guild} AND key = 'xp'")

    def posts(self, name: str) -> int:
        return len(self.plugins[name].messages(self.channel))

    @contextmanager
    def turned_on(self) -> Iterator[None]:
        for name, plugin in self.plugins.items():
            plugin.enable(**self.settings[name])
        wait_until_running(self.workshop.cluster, len(self.plugins))
        for name in "feeds", "role-menus", "tickets":
            wait_for(f"the post of {name}", lambda: self.posts(name), interval=0.2)
        yield
        require_no_errors(self.workshop.cluster)
        for plugin in self.plugins.values():
            plugin.change(enabled=False)
        wait_until_running(self.workshop.cluster, 0)

    def require_responses(self) -> None:
        """To a kick, a join and a command."""
        workshop, before = self.workshop, {name: self.posts(name) for name in ("warnings", "greeting", "custom-commands")}
        workshop.owner.delete(f"{workshop.path}/members/{workshop.member.id}")
        workshop.member.post("/invites/workshop", {})
        workshop.owner.send(self.channel, COMMANDS[-1]["trigger"])
        for name, posts in before.items():
            wait_for(f"the response of {name}", lambda: self.posts(name) > posts, interval=0.2)


def take_turns(setup: Setup, here: Bundled, elsewhere: Bundled, rate: float) -> Iterator[Pairs]:
    """Each run is compared with the mean of the periods before and after it, because the machine's speed drifts."""
    cluster = here.workshop.cluster

    def is_on_schedule() -> bool:
        before = metric(cluster.nodes[0], "flux_messages_total")
        time.sleep(1)
        return abs(metric(cluster.nodes[0], "flux_messages_total") - before - rate) <= rate / 4

    def cost(name: str, seconds: int, handlers_of_a_message: int = 0) -> float:
        """The CPU milliseconds for each message that a person sends."""
        # The load stalls while its sessions hear of the bots' roles, and its backlog must not count towards this period.
        wait_for("the chat to be steady", lambda: all(is_on_schedule() for _ in range(3)), 120)
        seconds, sent, handled = setup.seconds(seconds), metric(cluster.nodes[0], "flux_messages_total"), handlers(cluster)
        milliseconds = cores(cluster, seconds) * 1e3 / rate
        sent, handled = metric(cluster.nodes[0], "flux_messages_total") - sent, handlers(cluster) - handled
        print(f"plugins: {name}: {milliseconds:.2f} ms for each of {sent:.0f} messages, {handled:.0f} handlers", file=sys.stderr)
        least = rate * (seconds - 1)
        require(sent >= least and handled >= least * handlers_of_a_message, "the chat or the plugins fell behind")
        require(handlers_of_a_message or sent <= rate * (seconds + 1), "a backlog fell into a period without plugins")
        require(handlers_of_a_message or not handled, "handlers ran for a guild without plugins")
        return milliseconds

    after = cost("none", 30)
    for _ in range(setup.runs):
        with elsewhere.turned_on():
            beside = cost("in another guild", 15)
        xp = here.xp()
        with here.turned_on():
            with_them = cost("in this guild", XP_SECONDS, handlers_of_a_message=2)
            require(here.xp() > xp, "nobody earned XP")
            here.require_responses()
        before, after = after, cost("none", 30)
        without = (before + after) / 2
        yield {"CPU of a message, ms": (without, with_them), "the same if only another guild has them, ms": (without, beside)}


def measure(setup: Setup) -> list[Pairs]:
    with feed_address() as feed, copy_of_demo(setup, settings=["outgoing.allowed_networks=127.0.0.1"]) as workshop:
        workshop.turn_off_plugins()
        wait_until_running(workshop.cluster, 0)
        here, elsewhere = (Bundled(workshop, guild, feed) for guild in (workshop.id, workshop.owner.post("/guilds", {"name": "Annex"})["id"]))
        here.give_xp()
        with evening(setup, workshop.cluster, roster(workshop, setup.size(5000), CHANNELS)) as chat:
            runs = list(take_turns(setup, here, elsewhere, chat.rate))
    require(not chat.failed_requests, f"{chat.failed_requests} requests of the chat failed")
    return runs
