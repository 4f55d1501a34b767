"""The memory of three plugins in each of 1,000 guilds."""
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

from benchmarks.chat import client_of
from benchmarks.plugins.common import COMMANDS, Pairs, count, require_no_errors, wait_until_running
from benchmarks.setup import Setup, cores, memory, read_people, require, restart, server_processes
from harness.plugins import Plugin
from nodes import Cluster, megabytes, process_tree, wait_for

MEMBERS = 10
# A visit leaves one row for each plugin: a greeting, a response, and the visitor's XP.
SERVED = """SELECT count(*) FROM (
    SELECT guild_id, plugin_id FROM plugin_data WHERE key = 'xp'
    UNION ALL SELECT p.guild_id, plugin_id FROM guild_plugins p JOIN messages m ON m.author_id = p.bot_id AND m.content <> '') work"""


def is_image_worker(process: int) -> bool:
    with suppress(OSError):
        return Path(f"/proc/{process}/cmdline").read_bytes().startswith(b"flux-images")
    return False


class Guilds:
    def __init__(self, cluster: Cluster, size: int) -> None:
        self.cluster, self.size, self.visits = cluster, size, 0
        self.people = read_people(cluster.provision(size * MEMBERS, size, MEMBERS))
        self.owners = [client_of(cluster, owner) for owner in self.people[::MEMBERS]]
        self.channels = [owner["channel_ids"][0] for owner in self.people[::MEMBERS]]
        self.invites = self.each(lambda guild: self.owners[guild].post(f"/channels/{self.channels[guild]}/invites", {})["code"])

    def each(self, action: Callable[[int], Any]) -> list[Any]:
        with ThreadPoolExecutor(4) as pool:
            return list(pool.map(action, range(self.size)))

    def turn_on(self, guild: int) -> None:
        settings: dict[str, dict[str, Any]] = {"greeting": {"channel": self.channels[guild]}, "custom-commands": {"commands": COMMANDS}, "levels": {}}
        for name, values in settings.items():
            Plugin(self.owners[guild], self.people[guild * MEMBERS]["guild_ids"][0], name).enable(**values)

    def visit(self, guild: int) -> None:
        """The next member of a later guild joins, and sends a command."""
        visitor = client_of(self.cluster, self.people[((guild + 1) * MEMBERS + self.visits) % len(self.people)])
        visitor.post(f"/invites/{self.invites[guild]}", {})
        visitor.send(self.channels[guild], COMMANDS[-1]["trigger"])

    def measure(self, plugins: int) -> tuple[float, float]:
        """The megabytes right after all visits, and the cores from then on."""
        cluster, running = self.cluster, plugins * self.size
        restart(cluster)
        wait_until_running(cluster, running)
        wanted = count(cluster, SERVED) + running
        self.each(self.visit)
        self.visits += 1
        wait_for("every plugin to serve its visitor once", lambda: count(cluster, SERVED) == wanted, 120, interval=0.5)
        node, postgres = server_processes(cluster)
        children = {process: megabytes(process) for process in process_tree([node]) if process != node}
        # The image worker ends a minute after the start, so it would count in some runs only.
        workers = [size for process, size in children.items() if size and not is_image_worker(process)]
        total = memory(cluster) - sum(children.values()) + sum(workers)
        require(len(workers) >= plugins, "the workers' memory cannot be read; run this as root")
        print(f"plugins: {running} run in {total:.0f} MB, of which workers {sum(workers):.0f} and Postgres {megabytes(postgres):.0f}", file=sys.stderr)
        require_no_errors(cluster)
        time.sleep(2)
        return total, cores(cluster, 3)


def measure(setup: Setup) -> list[Pairs]:
    with setup.cluster() as cluster:
        guilds = Guilds(cluster, setup.size(1000))
        without = [guilds.measure(0) for _ in range(setup.runs)]
        guilds.each(guilds.turn_on)
        with_them = [guilds.measure(3) for _ in range(setup.runs)]
    return [dict(zip(["memory of the 1,000 guilds, MB", "cores once they are quiet"], zip(*run))) for run in zip(without, with_them)]
