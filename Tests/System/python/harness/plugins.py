"""Installing plugins, and using them in a guild."""
import json
import secrets
import textwrap

import httpx

from harness.client import TIMEOUT, TRANSPORT, Client, until
from harness.database import sql
from harness.invoker import Invoker


class Operator(Client):
    """The routes below /admin on a node's admin port."""

    def __init__(self, node):
        super().__init__(node.admin_url)

    def request(self, method, path, body=None, **options):
        return httpx.Client(transport=TRANSPORT, timeout=TIMEOUT).request(
            method, self.url + path.replace("/admin", "/admin/v1", 1), json=body, headers={"X-Flux-Admin": "1"}, **options)


def files(id, source="", **manifest):
    """A plugin's folder. JSON is YAML too."""
    manifest = {"api": 1, "id": id, "name": "Trial", "version": "1.0.0", "description": "For a test.",
                "permissions": ["VIEW_CHANNEL", "SEND_MESSAGES"], **manifest}
    return {"plugin.yaml": json.dumps(manifest, indent=1, ensure_ascii=False), "main.lua": textwrap.dedent(source)}


def install(node, source="", id=None, **manifest):
    """Installs a new plugin, or updates the one with `id`. Returns its id."""
    id = id or f"trial-{secrets.token_hex(5)}"
    Operator(node).put(f"/admin/plugins/{id}", {"files": files(id, source, **manifest)})
    return id


class Plugin:
    """A plugin in a guild, as one person manages it."""

    def __init__(self, person, guild, id):
        self.person, self.guild, self.id, self.path = person, guild, id, f"/guilds/{guild}/plugins/{id}"

    def enable(self, **settings):
        """Turns it on, or saves new settings. From then on `bot` is the id of its account."""
        self.bot = self.application = self.change(enabled=True, settings=settings)["bot_id"]
        return self

    def change(self, **body):
        return self.person.patch(self.path, body)

    def state(self):
        return next(one for one in self.person.get(f"/guilds/{self.guild}/plugins") if one["id"] == self.id)

    def log(self, level=None):
        return [entry["message"] for entry in self.person.get(f"{self.path}/log") if level in (None, entry["level"])]

    def logged(self, text):
        """Waits for a line of the log that contains a text, and returns it."""
        return until(lambda: next((line for line in self.log() if text in line), None))

    def messages(self, channel):
        """Its messages among a channel's last 100, the oldest first."""
        return [one for one in reversed(self.person.get(f"/channels/{channel}/messages?limit=100")) if one["author"]["id"] == self.bot]

    def invoker(self, person, channel):
        return Invoker(person, self, channel)


def start(cluster, club, source, events=("MESSAGE_CREATE",), **manifest):
    """Installs a plugin and turns it on in a club. Returns when it runs."""
    plugin = Plugin(club.owner, club.guild, install(cluster.nodes[0], source, events=events, **manifest)).enable()
    wait_until_configured(cluster, plugin)
    return plugin


def wait_until_configured(cluster, plugin):
    until(lambda: sql(cluster, f"SELECT configured LIKE revision || ' %' FROM guild_plugins WHERE bot_id = {plugin.bot}") == "t")
