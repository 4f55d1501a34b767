"""A hijacked moderator wrecks a guild, and its owner undoes that while a node is killed. A test and `scripts/bench undo` run it."""
import json
import signal
import threading
import time
from contextlib import suppress

from harness.client import until
from harness.holds import Hold
from harness.machine import sql
from harness.owners import guild_on, owns
from harness.search import search
from harness.settling import settle
from harness.undo import comparable, ended, members_of, preview, settings_of, since_now, start
from websockets.exceptions import ConnectionClosed

CHANNELS, ROLES, BANS = 50, 20, 200
ADMINISTRATOR = 8
# The held item may still commit after its node has died. It then has no events, so the sessions are ended with this code (I6).
START_AGAIN = 4000
# The undo waits for a killed node's slots, and then for its row to come due.
PATIENCE = 180


def differences(old, new, path=""):
    """Where two values differ, because the whole of a large guild is too long to read."""
    if isinstance(old, list | tuple) and isinstance(new, list | tuple):
        old, new = dict(enumerate(old)), dict(enumerate(new))
    if isinstance(old, dict) and isinstance(new, dict):
        return [line for key in old | new for line in differences(old.get(key), new.get(key), f"{path}/{key}")]
    return [] if old == new else [f"{path}: {old!r:.200} became {new!r:.200}"]


class Chat(threading.Thread):
    """Somebody who keeps writing in another guild. `times` has the seconds of each send."""

    def __init__(self, node, person):
        super().__init__(daemon=True)
        self.person, (_, self.channel) = person, guild_on(node, person)
        self.times, self.failure, self.ending = [], None, threading.Event()
        self.start()

    def run(self):
        while not self.ending.wait(0.02):
            begun = time.monotonic()
            try:
                self.person.send(self.channel, "still here")
            except Exception as error:
                self.failure = error
                return
            self.times.append(time.monotonic() - begun)

    def wait_for(self, count):
        goal = len(self.times) + count
        until(lambda: self.failure or len(self.times) >= goal)
        assert not self.failure

    def end(self):
        self.ending.set()
        self.join()
        assert not self.failure


class Cache(threading.Thread):
    """A client that follows a guild's channels and roles, and its own roles."""

    def __init__(self, person, guild):
        super().__init__(daemon=True)
        self.person, self.guild = person, guild
        self.session, self.state = self.open()
        self.start()

    def open(self):
        session = self.person.connect(lazy_members=True)
        listed = [one for one in session.ready["guilds"] if one["id"] == self.guild and "channels" in one]
        guild = listed[0] if listed else session.expect("GUILD_CREATE", id=self.guild)
        own, = (one for one in guild["members"] if one["user"]["id"] == self.person.id)
        return session, {"channels": {one["id"]: self.channel(one) for one in guild["channels"]},
                         "roles": {one["id"]: one for one in guild["roles"]}, "own": set(own["roles"])}

    @staticmethod
    def channel(data):
        return {key: value for key, value in comparable(data).items() if key not in ("guild_id", "last_message_id")}

    def run(self):
        while True:
            try:
                self.session.keep_alive()
                frame = json.loads(self.session.socket.recv(1))
            except TimeoutError:
                continue
            except ConnectionClosed as closed:
                if not closed.rcvd or closed.rcvd.code != START_AGAIN:
                    return
                frame = {"op": 9}
            if frame["op"] in (7, 9):
                self.session, self.state = self.open()
            elif frame["op"] == 0 and isinstance(frame["d"], dict) and frame["d"].get("guild_id") == self.guild:
                self.take(frame["t"], frame["d"])

    def take(self, name, data):
        if name in ("CHANNEL_CREATE", "CHANNEL_UPDATE"):
            self.state["channels"][data["id"]] = self.channel(data)
        elif name == "CHANNEL_DELETE":
            del self.state["channels"][data["id"]]
        elif name in ("GUILD_ROLE_CREATE", "GUILD_ROLE_UPDATE"):
            self.state["roles"][data["role"]["id"]] = data["role"]
        elif name == "GUILD_ROLE_DELETE":
            del self.state["roles"][data["role_id"]]
            self.state["own"].discard(data["role_id"])
        elif name == "GUILD_MEMBER_UPDATE" and data["user"]["id"] == self.person.id:
            self.state["own"] = set(data["roles"])

    def check(self):
        _, new = self.open()
        with suppress(AssertionError):
            until(lambda: self.state == new)
        assert self.is_alive(), "the client has lost its connection"
        assert self.state == new, differences(self.state, new)


class Takeover:
    """`victims` are banned, and `onlookers` stay connected. The moderator gets the highest role."""

    def __init__(self, cluster, guild, owner, moderator, victims, onlookers, words):
        self.cluster, self.guild, self.path, self.words = cluster, guild, f"/guilds/{guild}", words
        self.owner, self.moderator, self.victims, self.onlookers = owner, moderator, victims, onlookers
        assert len(victims) == BANS
        self.dying, = (node for node in cluster.nodes if owns(node, guild))
        self.staying = next(node for node in cluster.nodes if node is not self.dying)
        for person in owner, moderator, *victims, *onlookers:
            person.url = self.staying.url
        roles = owner.get(f"{self.path}/roles")
        head = owner.post(f"{self.path}/roles", {"name": "Head", "permissions": str(ADMINISTRATOR)})["id"]
        owner.patch(f"{self.path}/roles", [{"id": head, "position": len(roles)}])
        owner.put(f"{self.path}/members/{moderator.id}/roles/{head}")
        # The roles with the most holders, and the first channels, which have the most messages.
        counts = owner.get(f"{self.path}/roles/member-counts")
        self.roles = sorted((one["id"] for one in roles if one["id"] != guild and not one["managed"]), key=counts.get)[-ROLES:]
        self.channels = sorted(owner.get(f"{self.path}/channels"), key=lambda one: int(one["id"]))[:CHANNELS]
        assert (len(self.channels), len(self.roles)) == (CHANNELS, ROLES)

    def history(self):
        ids = ",".join(one["id"] for one in self.channels)
        found = {"rows": sql(self.cluster.database, f"""SELECT count(*), sum(hashtext(concat(m.id, author_id, content, extras, pinned_at)))
            FROM messages m JOIN channels c ON c.id = channel_id
            WHERE (c.id IN ({ids}) OR c.parent_id IN ({ids})) AND m.deleted_at IS NULL AND c.deleted_at IS NULL""")}
        reads = [f"/channels/{one['id']}/{read}" for one in self.channels if one["type"] == 0 for read in ("messages", "messages?after=0", "pins")]
        return found | {path: self.owner.get(path) for path in reads}

    def threads(self):
        lists = [f"/channels/{one['id']}/threads/archived/public" for one in self.channels if one["type"] in (0, 15)]
        return {one["id"]: comparable(one) for path in (f"{self.path}/threads/active", *lists) for one in self.owner.get(path)["threads"]}

    def searches(self):
        answers = [search(person, self.path, word) for person in (self.owner, self.onlookers[0]) for word in self.words]
        return [(one.get("total_results"), [hit["id"] for hit, in one.get("messages", [])]) for one in answers]

    def sights(self):
        """The permissions that the guild itself computes for those who are banned."""
        return [({one["id"] for one in person.get(f"{self.path}/channels")},
                 next(one["permissions"] for one in person.get("/users/@me/guilds") if one["id"] == self.guild)) for person in self.victims]

    def attack(self):
        """In turns, so that every order of a role, a channel and a ban occurs."""
        for turn in range(10):
            for channel in self.channels[turn::10]:
                self.moderator.delete(f"/channels/{channel['id']}")
            for role in self.roles[turn::10]:
                self.moderator.delete(f"{self.path}/roles/{role}")
            single, *others = self.victims[turn::10]
            self.moderator.put(f"{self.path}/bans/{single.id}", {})
            self.moderator.post(f"{self.path}/bulk-ban", {"user_ids": [one.id for one in others]})

    def run(self):
        """Fails unless all is as before. Returns some times, in seconds."""
        owner, guild = self.owner, self.guild
        until(lambda: all(total for total, _ in self.searches()[:len(self.words)]), PATIENCE)
        settings, members, history, sights = settings_of(owner, guild), members_of(owner, guild), self.history(), self.sights()
        searches, threads = self.searches(), self.threads()
        caches = [Cache(person, guild) for person in (owner, *self.onlookers)]
        near, far = Chat(self.dying, self.onlookers[0]), Chat(self.staying, self.onlookers[1])
        near.wait_for(20)
        quiet = len(near.times)

        selection = since_now(self.moderator)
        self.attack()
        assert len(settings_of(owner, guild)["channels"]) == len(settings["channels"]) - CHANNELS and self.searches() != searches
        attacked, begun = len(near.times), time.monotonic()
        shown = preview(owner, guild, **selection)
        times = {"preview": time.monotonic() - begun}
        actions = [item["action"] for item in shown["items"] if item["outcome"] == "undone"]
        assert (actions.count("restore"), actions.count("unban")) == (CHANNELS + ROLES, BANS), shown["counts"]

        # The node dies in the transaction of an item among the channels.
        hold = Hold(self.cluster, "INSERT ON undo_results", when=f"new.position = {ROLES + CHANNELS // 2}")
        begun, id = time.monotonic(), start(owner, guild, **selection)["id"]
        # The hold stops a lane, which the guild on the same node may share. A request would wait behind the held item, so this asks Postgres.
        until(lambda: int(sql(self.cluster.database, f"SELECT finished FROM undos WHERE id = {id}")) >= ROLES + CHANNELS // 2, PATIENCE)
        hold.until_reached()
        near.ending.set()
        beside = near.times[attacked:]
        assert not near.failure
        far.wait_for(5)
        self.dying.end(signal.SIGKILL)
        hold.release()
        done = ended(owner, guild, id, PATIENCE)
        times["undo, with the kill"] = time.monotonic() - begun
        far.end()
        assert (done["status"], done["counts"]) == ("finished", shown["counts"])

        def own_entries():
            return sql(self.cluster.database, f"""SELECT action, count(*) FROM audit_entries
                WHERE guild_id = {guild} AND action IN (10, 23, 30) AND body ->> 'undo_id' IS NOT NULL GROUP BY 1 ORDER BY 1""").split()

        assert own_entries() == [f"10|{CHANNELS}", f"23|{BANS}", f"30|{ROLES}"]
        assert owner.post(f"{self.path}/undos", selection | {"until": shown["until"]})["total"] == 0
        # Before the returns, whose notices are messages too.
        faults = differences(history, self.history())
        until(lambda: self.searches() == searches, PATIENCE)
        code = owner.post(f"/channels/{next(one['id'] for one in self.channels if one['type'] == 0)}/invites", {"max_uses": 0})["code"]
        for person in self.victims:
            person.post(f"/invites/{code}", {})
        settle(self.cluster, PATIENCE)
        for cache in caches:
            cache.check()

        def changes():
            """Threads count the banned again only after their return."""
            now = settings_of(owner, guild)
            for state in now, settings:
                state["channels"] = {id: Cache.channel(one) for id, one in state["channels"].items()}
            return differences([settings, members, sights, threads], [now, members_of(owner, guild), self.sights(), self.threads()])

        faults += changes()
        # Once more from what is stored.
        self.dying.start()
        self.cluster.wait_until_whole()
        present, = (node for node in self.cluster.nodes if owns(node, guild))
        present.end(signal.SIGTERM)
        for person in owner, *self.victims:
            person.url = next(node.url for node in self.cluster.nodes if node is not present)
        faults += changes()
        assert not faults, "\n".join(faults[:40])
        return times | {"longest send on the same node, before": max(near.times[:quiet]),
                        "longest send on the same node, during the preview and the undo": max(beside, default=0),
                        "longest send on another node": max(far.times)}
