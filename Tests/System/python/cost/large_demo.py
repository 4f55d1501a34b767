"""Nodes on the server of `flux demo --large`, and what people do there."""
import contextlib
import json
import signal
import ssl
from pathlib import Path

import httpx
from harness.client import Client
from harness.machine import run, sql
from harness.plugins import Plugin
from harness.settling import settle
from harness.undo import ended, since_now, start
from nodes import Cluster, Node, wait_for

PASSWORD = "correct horse"
LOGINS = ["nia", "jonas", "bea", "ravi", "maren"]
VIEW, SEND = 1 << 10, 1 << 11


@contextlib.contextmanager
def large_demo(program, *flags, count=1, options=()):
    """A cluster whose Postgres keeps `pg_stat_statements`."""
    cluster = Cluster(0, ["--rate-limits", "off", *options], program=program)
    try:
        cluster.nodes.append(Node(cluster, 1))
        run(program, "demo", "--large", *flags, "--password", PASSWORD, "--name", "node1", *cluster.nodes[0].options)
        sql(cluster.database, "ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'")
        former = cluster.kill_postgres(signal.SIGINT)
        wait_for("Postgres to restart", lambda: cluster.postmaster() not in (None, former))
        sql(cluster.database, "CREATE EXTENSION pg_stat_statements")
        cluster.nodes += [Node(cluster, number) for number in range(2, count + 1)]
        for node in cluster.nodes:
            node.start()
        cluster.wait_until_whole()
        wait_until_indexed(cluster)
        yield cluster
    finally:
        cluster.stop()


def wait_until_indexed(cluster):
    """The demo leaves its gallery and its imported guild to the node."""
    wait_for("the search index", lambda: sql(cluster.database, "SELECT (SELECT count(*) FROM search_entries) >= count(*) FROM messages") == "t",
             300, interval=0.5)


class Workshop:
    """The main guild. Its ids come from Postgres, so that reading them loads nothing."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.owner, self.moderator, self.member, self.regular, self.returning = map(self.log_in, LOGINS)
        self.id, = self.column("SELECT min(id) FROM guilds")
        self.path = f"/guilds/{self.id}"
        self.channels = dict(row.split("|") for row in self.column(f"SELECT name, id FROM channels WHERE guild_id = {self.id} AND kind <> 11"))
        self.roles = dict(row.split("|") for row in self.column(f"SELECT name, id FROM roles WHERE guild_id = {self.id}"))

    def column(self, query):
        return sql(self.cluster.database, query).splitlines()

    def log_in(self, name):
        client = Client(self.cluster.nodes[0].url)
        if self.cluster.certificate:
            client.transport = httpx.HTTPTransport(verify=ssl.create_default_context(cafile=self.cluster.certificate))
        session = client.post("/auth/login", {"login": name, "password": PASSWORD, "return_token": True})
        client.token, client.id, client.name, client.password = session["token"], session["user"]["id"], name, PASSWORD
        return client

    def turn_off_plugins(self):
        for row in self.column("SELECT guild_id, plugin_id FROM enabled_plugins"):
            Plugin(self.owner, *row.split("|")).change(enabled=False)

    def unload(self):
        """Restarts the nodes without plugins, which would load the guild at once."""
        self.turn_off_plugins()
        # So would a message to the owner about what a ban has suspended, and a notice that is still in the outbox.
        wait_for("the owner to be told", lambda: not self.column("SELECT guild_id FROM suspension_notices"))
        settle(self.cluster)
        for node in self.cluster.nodes:
            node.end(signal.SIGTERM)
        for node in self.cluster.nodes:
            node.start()
        self.cluster.wait_until_whole()

    def everyday(self):
        """Yields the name of each action and a function that does it, in an order in which they work."""
        guild, general, member, moderator = self.path, self.channels["general"], self.member, self.moderator
        room = f"/channels/{general}"
        thread, = self.column(f"SELECT min(id) FROM channels WHERE parent_id = {general}")
        old, = self.column(f"SELECT id FROM messages WHERE channel_id = {general} AND seq = 1000")
        yield "load the guild", lambda: moderator.get(guild)
        for name, person in ("a member", member), ("a member of every guild", self.regular), ("a member who was away", self.returning):
            yield f"READY of {name}", lambda: person.connect(lazy_members=True, watch=[general])
        for name, path in {
            "open a channel": f"{room}/messages",
            "scroll back": f"{room}/messages?before={old}",
            "open a channel with many reactions": f"/channels/{self.channels['notices']}/messages",
            "open an old thread": f"/channels/{thread}/messages",
            "list archived threads": f"{room}/threads/archived/public?limit=10",
            "list archived posts": f"/channels/{self.channels['help']}/threads/archived/public?limit=25",
            "list pins": f"{room}/pins",
            "open the inbox": "/users/@me/mentions?limit=25",
            "search for a common word": f"{guild}/messages/search?content=plywood&exact_total=false",
            "search for a missing word": f"{guild}/messages/search?content=zeppelin&exact_total=false",
            "find a member": f"{guild}/members/search?query=zoe&limit=10",
            "list bans": f"{guild}/bans?limit=25",
            "read the audit log": f"{guild}/audit-logs",
        }.items():
            yield name, lambda: moderator.get(path)
        sent = []
        yield "send", lambda: sent.append(member.send(general, f"Hello <@{moderator.id}>"))
        message = f"{room}/messages/{sent[0]['id']}"
        yield "edit", lambda: member.patch(message, {"content": "Good morning"})
        yield "react", lambda: moderator.put(f"{message}/reactions/👍/@me")
        yield "delete a message", lambda: member.delete(message)
        yield "create an invite", lambda: member.post(f"{room}/invites", {"unique": True})
        yield "leave", lambda: member.delete(f"/users/@me{guild}")
        yield "join", lambda: member.post("/invites/workshop", {})
        yield "create a channel", lambda: self.owner.post(f"{guild}/channels", {"name": "new"})
        yield "hide a channel", lambda: self.owner.put(f"/channels/{self.channels['meetups']}/permissions/{self.id}", {"type": 0, "deny": str(VIEW)})
        yield "edit a common role", lambda: self.owner.patch(f"{guild}/roles/{self.roles['Verified']}", {"permissions": str(SEND)})
        yield "ban, with a week's messages", lambda: moderator.put(f"{guild}/bans/{member.id}", {"delete_message_seconds": 604_800})

    def removals(self):
        """The same for actions whose effect grows with the guild."""
        verified = self.roles["Verified"]
        category, = self.column(f"SELECT parent_id FROM channels WHERE id = {self.channels['general']}")
        yield "change a category's overwrites", lambda: self.owner.put(f"/channels/{category}/permissions/{verified}", {"type": 0, "deny": str(SEND)})
        banned = self.column(f"SELECT user_id FROM members WHERE guild_id = {self.id} AND roles = ARRAY[{verified}] ORDER BY user_id DESC LIMIT 200")
        selection = since_now(self.owner)
        yield "ban 200 members", lambda: self.owner.post(f"{self.path}/bulk-ban", {"user_ids": banned})
        yield "prune", lambda: self.owner.post(f"{self.path}/prune", {"days": 30})
        yield "delete a common role", lambda: self.owner.delete(f"{self.path}/roles/{verified}")
        yield "restore that role", lambda: self.owner.post(f"{self.path}/deleted/{verified}/restore")
        yield "delete it again", lambda: self.owner.delete(f"{self.path}/roles/{verified}")
        yield "undo the bans, the prune and the deletion", lambda: ended(self.owner, self.id, start(self.owner, self.id, **selection)["id"], 600)
        yield "delete the busiest channel", lambda: self.owner.delete(f"/channels/{self.channels['general']}")
        yield "delete the guild", lambda: self.owner.delete(self.path)


def sign_in_members(workshop, total=None):
    """Tokens for a tenth of the members, or for `total`, those with the most read states first. Provisioning finds people by their names."""
    total = total or int(*workshop.column(f"SELECT count(*) / 10 FROM members WHERE guild_id = {workshop.id}"))
    count, = workshop.column(f"""WITH chosen AS (
            SELECT user_id, row_number() OVER (ORDER BY (SELECT count(*) FROM read_states WHERE user_id = m.user_id) DESC, user_id) - 1 AS n
            FROM members m WHERE guild_id = {workshop.id} AND roles <> '{{}}' AND {workshop.roles["Muted"]} <> ALL (roles)
                AND user_id NOT IN (SELECT user_id FROM passwords UNION ALL SELECT id FROM users WHERE is_bot)),
        renamed AS (UPDATE users SET username = 'user' || n FROM chosen
            WHERE id = user_id AND n < {total} RETURNING 1)
        SELECT count(*) FROM renamed""")
    return [json.loads(line) for line in Path(workshop.cluster.provision(int(count), 0, 1)).read_text().splitlines()]
