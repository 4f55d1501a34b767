"""The guild and conversations of the access test, with one member for each way of losing access and one who keeps it."""
import contextlib
import itertools
import json
import re
import secrets
import socket
import threading
import time
from collections import defaultdict
from datetime import datetime, timedelta, timezone

import httpx
from entries.places import DM, FORUM, GROUP, GUILD, HISTORY, LOSSES, POST, PRIVATE_THREAD, STAFF, STAGE, TEXT, THREAD, VIEW, VOICE
from harness.client import TIMEOUT, Client, Gateway, until
from harness.conversations import befriend
from harness.dashboard import Dashboard
from harness.machine import sql
from harness.plugins import Plugin, install
from harness.scheduling import schedule
from harness.settling import settle
from harness.sounds import SILENCE
from harness.sponsors import wait_until_told
from harness.times import later
from harness.visitor import PUBLISH_CHANNELS
from mocks.klipy import gif
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

ADMINISTRATOR, VIEW_CHANNEL, READ_HISTORY, MANAGE_THREADS = 1 << 3, 1 << 10, 1 << 16, 1 << 34
STAFF_PERMISSIONS = (1 << 53) - 1 - ADMINISTRATOR + PUBLISH_CHANNELS
KEEPER = "no loss"
# A group holds ten people, and the other losses do not touch conversations.
IN_CONVERSATIONS = KEEPER, "kick", "block", "deleted account"
LOWEST_THRESHOLD = 50
POLL = {"question": {"text": "When?"}, "answers": [{"poll_media": {"text": "Now"}}, {"poll_media": {"text": "Later"}}]}


class Listener:
    """A session that keeps every frame, also as a line for patterns: the event's name or op:NUMBER, then the data."""

    def __init__(self, client, resumes=None, **identify):
        self.socket = connect(client.url.replace("http", "ws", 1) + "/?v=10&encoding=json", proxy=None, max_size=None,
                              open_timeout=TIMEOUT, close_timeout=1).__enter__()
        self.frames, self.lines, self.is_closed = [], [], False
        threading.Thread(target=self.read, daemon=True).start()
        token = client.token.removeprefix("Bot ")
        if resumes:
            self.send(6, {"token": token, "session_id": resumes.ready["session_id"], "seq": 1})
        else:
            self.send(2, {"token": token, "properties": {}, "intents": 0x0331FFFF, "large_threshold": 250, **identify})
        self.wait("READY|RESUMED")
        self.ready = next((frame["d"] for frame in self.frames if frame.get("t") == "READY"), None)

    def read(self):
        beaten = time.monotonic()
        with contextlib.suppress(ConnectionClosed):
            while True:
                with contextlib.suppress(TimeoutError):
                    frame = json.loads(self.socket.recv(5))
                    self.frames.append(frame)
                    self.lines.append(f"{frame.get('t') or 'op:%d' % frame['op']} {json.dumps(frame.get('d'))}")
                if time.monotonic() - beaten > 10:
                    beaten = time.monotonic()
                    self.send(1, None)
        self.is_closed = True

    def send(self, op, data):
        with contextlib.suppress(ConnectionClosed):
            Gateway.send(self, op, data)

    def has(self, pattern):
        return any(re.match(pattern, line) for line in self.lines)

    def wait(self, pattern):
        until(lambda: self.is_closed or self.has(pattern))

    def cut(self):
        self.socket.socket.shutdown(socket.SHUT_RDWR)


def per(*keys):
    """An attribute of Names that is made on first use: once, or once for each "place" or "member"."""

    def decorate(make):
        def get(names):
            # Each member has a DM of their own, so a place is known by its channel.
            key = make.__name__, *({"place": names.channel, "member": names.member}[one] for one in keys)
            if key not in names.scene.made:
                names.scene.made[key] = make(names)
            return names.scene.made[key]

        return property(get)

    return decorate


class Names:
    """What {name} stands for in an entry, for one member in one place. All of it is made before anybody loses access."""

    me, thumb, heart, answer = "@me", "👍", "💙", "1"
    tomorrow = later(days=1)
    picture = "data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg=="

    def __init__(self, scene, place, member):
        self.scene, self.place, self.member = scene, place, member
        self.boss, self.guild = scene.owner, scene.guild
        self.owner, self.owner_name, self.user, self.app = scene.owner.id, scene.owner.name, scene.user.id, scene.app.id
        self.application = member.bot.id
        self.channel = member.dm if place is DM else scene.channels.get(place)
        self.host = None if place in (DM, GROUP) else scene.guild
        self.secret, self.staff_secret = scene.secret(place, VIEW), scene.secret(GUILD, STAFF)

    def fill(self, value):
        if isinstance(value, str):
            whole = re.fullmatch(r"\{(\w+)\}", value)
            return getattr(self, whole[1]) if whole else re.sub(r"\{(\w+)\}", lambda name: getattr(self, name[1]), value)
        if isinstance(value, dict):
            return {key: self.fill(one) for key, one in value.items()}
        return [self.fill(one) for one in value] if isinstance(value, list) else value

    def create(self, path, body):
        return self.boss.post(self.fill(path), self.fill(body))["id"]

    @per("place")
    def message(self):
        """It is pinned, has reactions and mentions everybody."""
        made = self.boss.send(self.channel, f"@everyone old {self.scene.secret(self.place, HISTORY)}")["id"]
        self.boss.put(f"/channels/{self.channel}/pins/{made}")
        for emoji in self.thumb, self.heart, "🎉":
            self.boss.put(f"/channels/{self.channel}/messages/{made}/reactions/{emoji}/@me")
        return made

    @per("place")
    def file_url(self):
        """The address of a file, without its signature."""
        files = {"files[0]": ("a.txt", self.scene.secret(self.place, HISTORY).encode())}
        return self.boss.post(f"/channels/{self.channel}/messages", files=files)["attachments"][0]["url"].partition("?")[0]

    @per("place")
    def spare_message(self):
        return self.boss.send(self.channel, "spare")["id"]

    @per("place")
    def question(self):
        return self.boss.send(self.channel, self.scene.secret(self.place, HISTORY))["id"]

    @per("place")
    def poll(self):
        return self.boss.send(self.channel, "", poll=POLL)["id"]

    @per("place", "member")
    def own_message(self):
        return self.member.send(self.channel, "mine", message_reference={"message_id": self.message})["id"]

    @per("place", "member")
    def scheduled(self):
        return schedule(self.member, self.channel, "later")["scheduled_message_id"]

    @per("place", "member")
    def own_poll(self):
        return self.member.send(self.channel, "", poll=POLL)["id"]

    @per("member")
    def own_channel(self):
        """A channel that the member cannot lose."""
        guild = self.member.post("/guilds", {"name": "Own"})["id"]
        self.member.own_guild = guild
        return self.member.get(f"/guilds/{guild}/channels")[0]["id"]

    @per()
    def news(self):
        """An announcement channel that is lost together with the text channel."""
        rules = self.boss.get(f"/channels/{self.scene.channels[TEXT]}")["permission_overwrites"]
        return self.create("/guilds/{guild}/channels", {"name": "{secret}", "type": 5, "permission_overwrites": rules})

    @per()
    def open_news(self):
        return self.create("/guilds/{guild}/channels", {"name": "news", "type": 5})

    @per()
    def announcement(self):
        return self.boss.send(self.news, self.scene.secret(TEXT, HISTORY))["id"]

    @per("member")
    def own_announcement(self):
        return self.member.send(self.news, "mine")["id"]

    @per("place")
    def webhook(self):
        return self.create("/channels/{channel}/webhooks", {"name": self.scene.secret(self.place, STAFF)})

    @per("place")
    def report(self):
        message = self.scene.user.send(self.channel, self.scene.secret(self.place, HISTORY))["id"]
        return self.create(f"/channels/{self.channel}/messages/{message}/reports", {"category": "spam", "comment": "{staff_secret}"})

    @per()
    def code(self):
        return self.boss.post(f"/channels/{self.scene.channels[TEXT]}/invites", {"unique": True})["code"]

    @per("place")
    def spare_thread(self):
        return self.create("/channels/{channel}/threads", {"name": "{secret}", "type": 11})

    @property
    def thread(self):
        return self.scene.channels[THREAD]

    @property
    def forum(self):
        return self.scene.channels[FORUM]

    @per()
    def category(self):
        return self.create("/guilds/{guild}/channels", {"name": "more", "type": 4})

    @per()
    def role(self):
        return self.create("/guilds/{guild}/roles", {"name": self.scene.secret(GUILD, VIEW), "permissions": "0"})

    def deleted_channel(self):
        made = self.create("/guilds/{guild}/channels", {"name": self.scene.secret(TEXT, VIEW), "permission_overwrites": [
            {"id": self.guild, "type": 0, "deny": str(VIEW_CHANNEL)}]})
        self.boss.delete(f"/channels/{made}")
        return made

    @per()
    def item(self):
        return self.deleted_channel()

    @per()
    def restorable(self):
        return self.deleted_channel()

    @per()
    def purgeable(self):
        return self.deleted_channel()

    def suspended_invite(self):
        inviter = self.scene.person()
        self.boss.invite(inviter, self.scene.channels[TEXT])
        self.boss.put(f"{self.scene.path}/members/{inviter.id}/roles/{self.scene.insider}")
        code = inviter.post(f"/channels/{self.scene.channels[TEXT]}/invites", {})["code"]
        self.boss.delete(f"{self.scene.path}/members/{inviter.id}")
        return code

    type = "invite"

    @per()
    def adoptable(self):
        return self.suspended_invite()

    @per()
    def deletable(self):
        return self.suspended_invite()

    @per()
    def emoji(self):
        return self.create("/guilds/{guild}/emojis", {"name": self.scene.secret(GUILD, VIEW), "image": self.picture})

    @per()
    def sticker(self):
        return self.create("/guilds/{guild}/stickers", {"name": self.scene.secret(GUILD, VIEW), "tags": "a", "file": self.picture})

    sound_file = SILENCE

    @per()
    def sound(self):
        body = {"name": self.scene.secret(GUILD, VIEW), "sound": SILENCE}
        return self.boss.post(f"{self.scene.path}/soundboard-sounds", body)["sound_id"]

    @property
    def new_event(self):
        """The body of a daily event in the voice channel, or else an external one."""
        return {"name": self.secret, "entity_type": 2 if self.channel else 3, "channel_id": self.channel,
                "entity_metadata": {"location": "Here"}, "scheduled_start_time": self.tomorrow, "scheduled_end_time": later(days=1, hours=1),
                "recurrence_rule": {"frequency": 3}}

    @per("place")
    def event(self):
        return self.create("/guilds/{guild}/scheduled-events", self.new_event)

    @per("place")
    def exception(self):
        path = self.fill("/guilds/{guild}/scheduled-events/{event}/exceptions")
        return self.boss.post(path, {"original_scheduled_start_time": self.tomorrow})["event_exception_id"]

    @per("member")
    def feed(self):
        return self.member.post("/users/@me/calendar")["url"].split("/")[-2]

    @per("place")
    def gif(self):
        """The name of a GIF in the place."""
        name = self.scene.secret(self.place, HISTORY)
        self.boss.post(f"/channels/{self.channel}/messages", files={"files[0]": (f"{name}.gif", gif())})
        return name

    @per()
    def rule(self):
        return self.create("/guilds/{guild}/auto-moderation/rules", {
            "name": "{staff_secret}", "event_type": 1, "trigger_type": 1, "enabled": True, "actions": [{"type": 1}],
            "trigger_metadata": {"keyword_filter": ["lottery"]}})

    @per()
    def request(self):
        return self.scene.apply(self.scene.person())

    @per()
    def option(self):
        """Of onboarding. The welcome screen is turned on with it."""
        self.boss.patch(f"{self.scene.path}/welcome-screen", {"enabled": True, "description": self.scene.secret(GUILD, VIEW)})
        asked = {"title": self.scene.secret(GUILD, VIEW), "options": [{"title": "Yes"}]}
        return self.boss.put(f"{self.scene.path}/onboarding", {"enabled": True, "prompts": [asked]})["prompts"][0]["options"][0]["id"]

    @per()
    def banned(self):
        stranger = self.scene.person()
        self.boss.put(f"/guilds/{self.guild}/bans/{stranger.id}", {}, headers={"X-Audit-Log-Reason": self.staff_secret})
        return stranger.id

    @per()
    def undo(self):
        return self.create("/guilds/{guild}/undos", {"user_id": "{user}", "since": "2020-01-01T00:00:00Z", "until": "1"})

    @per()
    def friend(self):
        """Of everybody in the group, but not in it."""
        friend = self.scene.person()
        for loss in IN_CONVERSATIONS:
            befriend(self.scene.members[loss], friend)
        return friend.id

    @per()
    def author(self):
        """An imported one, whom `user` has claimed."""
        author = self.scene.person().id
        sql(self.scene.cluster.database, "INSERT INTO imported_authors (guild_id, user_id, message_count, name, roles) "
                                         f"VALUES ({self.guild}, {author}, 0, '{self.scene.secret(GUILD, VIEW)}', '{{}}')")
        self.scene.user.put(f"/guilds/{self.guild}/imported-authors/{author}/claims/@me")
        return author

    @per()
    def imported(self):
        """The guild, as if it had come by an import."""
        sql(self.scene.cluster.database, f"INSERT INTO imports (guild_id, fingerprint, run, channels) VALUES ({self.guild}, 1, 1, '{{}}')")
        return self.guild

    @per()
    def template(self):
        return self.boss.post(f"/guilds/{self.guild}/templates", {"name": self.scene.secret(GUILD, STAFF)})["code"]

    @per("member")
    def command(self):
        path = self.fill("/applications/{application}/guilds/{guild}/commands")
        return self.member.bot.post(path, {"name": "own", "description": "Text"})["id"]

    @per()
    def app_command(self):
        path = self.fill("/applications/{app}/guilds/{guild}/commands")
        made = self.create(path, {"name": "ping", "description": self.scene.secret(GUILD, VIEW)})
        self.boss.put(f"{path}/{made}/permissions", {"permissions": [{"id": self.guild, "type": 1, "permission": True}]})
        return made

    @per()
    def plugin(self):
        """It can read the text channel, and has a secret in its settings and its log."""
        secret = self.scene.secret(TEXT, STAFF | HISTORY)
        made = install(self.scene.cluster.nodes[0], 'flux.on("CONFIGURE", function() print(flux.settings.text) end)', events=["INCOMING_REQUEST"],
                       imports=[{"key": "score", "into": "member_storage", "label": "Scores"}],
                       settings=[{"key": kind, "type": kind, "label": kind} for kind in ("channel", "text")])
        Plugin(self.boss, self.guild, made).enable(channel=self.scene.channels[TEXT], text=secret).logged(secret)
        return made

    @per()
    def spare_app(self):
        return self.create("/applications", {"name": "Spare"})

    @per()
    def dashboard(self):
        return Dashboard(self.boss).id

    @per()
    def stranger(self):
        return self.scene.person()

    newcomer = property(lambda self: self.stranger.id)

    @per("member")
    def join_token(self):
        """It lets the member's bot add `newcomer`."""
        return Dashboard(self.member.developer, self.application).sign_in(self.stranger, "guilds.join").tokens["access_token"]

    @per()
    def spare_bot(self):
        return self.boss.make_bot(self.guild, 0).id

    @per()
    def spare_guild(self):
        return self.create("/guilds", {"name": "Spare"})


class Scene:
    """Every member has a bot and two roles: `insider` shows the channels, and `staff` has every permission but ADMINISTRATOR."""

    def __init__(self, cluster):
        self.cluster, self.nodes, self.made, self.listeners = cluster, itertools.cycle(cluster.nodes), {}, []
        self.secrets = defaultdict(lambda: "s" + secrets.token_hex(6))
        owner = self.owner = self.person()
        self.guild = owner.post("/guilds", {"name": self.secret(GUILD, VIEW)})["id"]
        self.path = f"/guilds/{self.guild}"
        self.staff = owner.post(f"{self.path}/roles", {"name": "staff", "permissions": str(STAFF_PERMISSIONS)})["id"]
        self.insider = owner.post(f"{self.path}/roles", {"name": "insider", "permissions": "0"})["id"]
        self.app, self.user = owner.make_bot(self.guild), self.person()
        self.channels = self.make_channels()
        self.members = {loss: self.person() for loss in (KEEPER, *sorted(LOSSES))}
        owner.invite(self.user, self.channels[TEXT])
        owner.patch(f"{self.path}/members/{self.user.id}", {"roles": [self.insider], "nick": self.secret(GUILD, VIEW)})
        for loss, member in self.members.items():
            member.loss = loss
            owner.invite(member, self.channels[TEXT])
            owner.patch(f"{self.path}/members/{member.id}", {"roles": [self.staff, self.insider]})
            # A member's own bot would be suspended before it could meet its own loss. test_access_sponsors.py tries that.
            member.developer = member if loss in (KEEPER, "deleted account") else owner
            member.bot = member.developer.make_bot(self.guild, 0)
            owner.patch(f"{self.path}/members/{member.bot.id}", {"roles": [self.staff, self.insider]})
        close = [self.members[loss] for loss in IN_CONVERSATIONS]
        for member in close:
            befriend(owner, member)
            member.dm = member.post("/users/@me/channels", {"recipient_id": owner.id})["id"]
        self.channels[GROUP] = owner.post("/users/@me/channels", {"recipients": [one.id for one in close]})["id"]
        owner.patch(f"/channels/{self.channels[GROUP]}", {"name": self.secret(GROUP, VIEW)})

    def make_channels(self):
        private = [{"id": self.guild, "type": 0, "deny": str(VIEW_CHANNEL)}, {"id": self.insider, "type": 0, "allow": str(VIEW_CHANNEL)}]
        made = {}
        for place, kind in (TEXT, 0), (VOICE, 2), (STAGE, 13), (FORUM, 15), (THREAD, 11), (PRIVATE_THREAD, 12):
            path = f"/channels/{made[TEXT]}/threads" if kind in (11, 12) else f"{self.path}/channels"
            made[place] = self.owner.post(path, {"name": self.secret(place, VIEW), "type": kind, "permission_overwrites": private})["id"]
        made[POST] = self.owner.post(f"/channels/{made[FORUM]}/threads", {
            "name": f"old {self.secret(POST, VIEW)}", "message": {"content": f"old {self.secret(POST, HISTORY)}"}})["id"]
        self.owner.patch(f"/channels/{made[POST]}", {"archived": True})
        self.owner.post("/stage-instances", {"channel_id": made[STAGE], "topic": self.secret(STAGE, VIEW)})
        self.owner.put(f"/channels/{made[VOICE]}/voice-status", {"status": self.secret(VOICE, VIEW)})
        return made

    def person(self):
        return Client(next(self.nodes).url).register()

    def apply(self, stranger):
        """Leaves a join request in the queue. The form is turned off again, so that others can still join."""
        self.owner.patch(f"{self.path}/member-verification", {"enabled": True, "form_fields": [{"field_type": "PARAGRAPH", "label": "Why?"}]})
        self.owner.invite(stranger, self.channels[TEXT])
        made = stranger.put(f"{self.path}/requests/@me", {"form_fields": [{"response": self.secret(GUILD, STAFF)}]})
        self.owner.patch(f"{self.path}/member-verification", {"enabled": False})
        return made["id"]

    def secret(self, place, need):
        """A word that nobody may see who has lost this in this place."""
        return self.secrets[place, frozenset(need)]

    def members_of(self, place):
        return [one for loss, one in self.members.items() if place not in (DM, GROUP) or loss in IN_CONVERSATIONS]

    def listen(self, client, resumes=None, **identify):
        self.listeners.append(Listener(client, resumes, **identify))
        return self.listeners[-1]

    def watch(self, member):
        """Two sessions with `watch`: one looks at every channel and at a member list, and one at nothing."""
        looking, hidden = self.listen(member, watch=[]), self.listen(member, watch=[])
        looking.send(14, {"guild_id": self.guild, "channel_id": self.channels[TEXT], "range": [0, 99]})
        looking.send(102, {"channels": list(self.channels.values())})
        looking.wait("WATCH_ACK")
        return looking, hidden

    def add_crowd(self):
        """Gives every member a `lazy` session. Only to these is the guild large."""
        self.crowd = [self.person() for _ in range(LOWEST_THRESHOLD + 1 - len(self.owner.get(f"{self.path}/members?limit=100")))]
        for person in self.crowd:
            self.owner.invite(person, self.channels[TEXT])
        for member in self.members.values():
            member.lazy = self.listen(member, watch=[], large_threshold=LOWEST_THRESHOLD)

    def connect(self):
        """Gives everybody a `session`. `user` is on the stage, and those who have a DM are in its call."""
        for client in self.owner, self.user, self.app, *(one for member in self.members.values() for one in (member, member.bot)):
            client.session = self.listen(client)
        for client, host, channel in (self.user, self.guild, self.channels[STAGE]), *((one, None, one.dm) for one in self.members_of(DM)):
            client.session.send(4, {"guild_id": host, "channel_id": channel, "self_mute": False, "self_deaf": False})
            client.session.wait("VOICE_SERVER_UPDATE")
        for member in self.members.values():
            self.owner.delete(f"/channels/{self.channels[PRIVATE_THREAD]}/thread-members/{member.id}")
            member.watching = self.watch(member)

    def take_access(self):
        owner, members = self.owner, self.members
        tomorrow = (datetime.now(timezone.utc) + timedelta(days=1)).isoformat()

        def both(loss):
            return members[loss].id, members[loss].bot.id

        owner.delete(f"/channels/{self.channels[GROUP]}/recipients/{members['kick'].id}")
        owner.put(f"/users/@me/relationships/{members['block'].id}", {"type": 2})
        leaver = members["deleted account"]
        leaver.delete(f"/guilds/{leaver.own_guild}")
        leaver.post("/users/@me/delete", {"password": leaver.password})
        for loss, method, path, body in (
            ("kick", "DELETE", "members", None),
            ("ban", "PUT", "bans", {}),
            ("time-out", "PATCH", "members", {"communication_disabled_until": tomorrow}),
            ("lost role", "PATCH", "members", {"roles": []}),
            ("demoted", "PATCH", "members", {"roles": [self.insider]}),
        ):
            for one in both(loss):
                owner.call(method, f"{self.path}/{path}/{one}", body)
        for loss, denied in ("hidden channel", VIEW_CHANNEL), ("no history", READ_HISTORY):
            for one, place in itertools.product(both(loss), (TEXT, VOICE, STAGE, FORUM)):
                owner.put(f"/channels/{self.channels[place]}/permissions/{one}", {"type": 1, "deny": str(denied)})
            for one in both(loss):
                owner.put(f"/channels/{Names(self, TEXT, members[loss]).news}/permissions/{one}", {"type": 1, "deny": str(denied)})
        settle(self.cluster)
        wait_until_told(self.cluster, self.guild)
        # These follow through the outbox.
        owner.session.wait(f"GUILD_MEMBER_REMOVE.*{leaver.id}")
        members["kick"].session.wait(f"CHANNEL_DELETE.*{self.channels[GROUP]}")
        members["block"].session.wait("RELATIONSHIP_REMOVE")

    def cause_events(self):
        """Those that no entry causes, or not where a member has lost access."""
        self.user.session.send(3, {"status": "idle", "activities": [], "since": None, "afk": False})
        self.user.refusal("POST", f"/channels/{self.channels[TEXT]}/messages", {"content": "lottery"})
        self.apply(applicant := self.person())
        applicant.delete(f"{self.path}/requests/@me")
        for permissions in STAFF_PERMISSIONS - MANAGE_THREADS, STAFF_PERMISSIONS:
            self.owner.patch(f"{self.path}/roles/{self.staff}", {"permissions": str(permissions)})
        for member in self.members_of(DM):
            self.owner.post(f"/channels/{member.dm}/messages/{Names(self, DM, member).own_message}/ack", {})
        self.owner.post(f"{self.path}/bulk-ban", {"user_ids": [person.id for person in self.crowd]})
        self.members[KEEPER].lazy.wait("GUILD_MEMBERS_REFRESH")
        question = self.owner.post(f"/channels/{self.channels[FORUM]}/threads", {
            "name": "Question", "message": {"content": "Who knows?"}})["id"]
        self.members[KEEPER].send(question, "I do")
        looking, hidden = self.members[KEEPER].watching
        for channel in (self.channels[place] for place in (TEXT, THREAD)):
            self.owner.delete(f"/channels/{channel}/messages/{self.owner.send(channel, '@everyone')['id']}")
            # As `flux import` does.
            httpx.post(f"{self.cluster.nodes[0].admin_url}/admin/v1/imports/channels/{channel}/1", headers={"X-Flux-Admin": "1"},
                       trust_env=False).raise_for_status()
        hidden.wait(f"MENTIONS_UPDATE.*{self.channels[TEXT]}")
        looking.wait("MEMBER_LIST_UPDATE")

    def drain(self):
        """Returns when the sessions have got the events so far: it marks the guild's stream and each person's own."""
        mark = secrets.token_hex(6)
        self.owner.patch(f"{self.path}/members/@me", {"nick": mark})
        for client in self.owner, *(one for loss, one in self.members.items() if loss != "deleted account"):
            client.put(f"/users/@me/notes/{self.user.id}", {"note": mark})
            client.session.wait(f"USER_NOTE_UPDATE.*{mark}")
        self.owner.session.wait(f"GUILD_MEMBER_UPDATE.*{mark}")
        for member in self.members.values():
            for session in member.session, member.bot.session, *member.watching:
                session.wait(f"GUILD_DELETE.*{self.guild}|GUILD_MEMBER_UPDATE.*{mark}")

    def close(self):
        for listener in self.listeners:
            listener.socket.close()
