"""One request for every route on the large demo, from the routes' entries. `scripts/bench routes` times them."""
import re
from fnmatch import fnmatchcase
from functools import cached_property

from costly_world import World, made
from entries import Form, Read, Valid
from entries.samples import fresh
from entries.table import ENTRIES
from harness.client import Client
from harness.dashboard import Dashboard
from harness.plugins import Plugin, install

LONG_AGO = "since=2020-01-01T00:00:00Z"
# What the entries do not say: who asks, the query, and other attributes for the path. A later pattern overrides an earlier one.
CHOICES = {
    "GET /users/@me*": {"by": "regular"},
    **{f"GET /users/@me/{part}*": {"by": "owner"} for part in ("saved", "scheduled", "reminders", "uploads", "calendar", "notes")},
    "GET /users/@me/mentions": {"by": "returning"},
    "GET /users/{user}/profile": {"query": "with_mutual_guilds=true&guild_id={guild}"},
    "GET /users/{user}/plugin": {"user": "{plugin_bot}"},
    "GET /channels/last-messages": {"query": "channel_id={channel}"},
    "GET */messages/search": {"query": "content=plywood"},
    "GET */messages/authors": {"query": "query=zo"},
    "GET */members[/-]search": {"query": "query=zoe"},
    "GET */bans/search": {"query": "query=scam"},
    "GET */threads/search": {"channel": "{forum}", "query": "name=plywood"},
    "GET */threads/counts": {"channel": "{forum}"},
    "GET */threads/similar": {"channel": "{forum}", "query": "name=How to glue plywood"},
    "GET */gifs": {"query": "q=swatch"},
    "GET */sponsored": {"query": "user_ids={user}"},
    "GET */undos/preview": {"query": f"user_id={{owner_id}}&{LONG_AGO}"},
    "GET */retention/preview": {"query": "message_seconds=31536000&file_seconds=2592000"},
    "GET /admin/bulk/users": {"query": LONG_AGO},
    "GET /oauth2/authorize": {"query": "client_id={application}&scope=bot"},
    "GET /oauth2/@me": {"by": "bearer"},
    "GET /gateway/bot": {"by": "bot"},
    "* */applications/@me": {"by": "bot"},
    "* /admin/messages": {"query": "user={writer}&guild_id={guild}&older_than_seconds=1"},
    "DELETE /admin/files": {"query": "user={writer}&older_than_seconds=1"},
    "DELETE /admin/registrations": {"query": "through=1"},
    "DELETE /admin/guilds/{guild}/allowed": {"guild": "{foreign_guild}"},
    "DELETE /admin/address-bans": {"query": "address=192.0.2.1"},
    "DELETE /admin/users/{user}": {"user": "{writer}"},
    "POST /admin/users/{user}/logout": {"user": "{writer}"},
    "* /admin/plugins/{plugin}": {"plugin": "costly"},
    "POST /auth/logout": {"by": "stranger"},
    "POST /auth/clear-cache": {"by": "stranger"},
    "POST /applications/{application}/bot": {"application": "{spare_application}"},
    "POST /applications/{application}/bot/reset": {"application": "{spare_bot}"},
    "POST /applications/{application}/secret": {"application": "{spare_application}"},
    "DELETE /applications/{application}": {"application": "{spare_bot}"},
    "* /applications/{application}/emojis/{emoji}": {"emoji": "{application_emoji}"},
    "* /applications/{application}/guilds/{guild}/commands/{command}*": {"command": "{guild_command}"},
    "DELETE /oauth2/tokens/{application}": {"by": "member"},
    "DELETE */integrations/{integration}": {"integration": "{spare_bot}"},
    "* */reactions*": {"channel": "{notices}", "message": "{rules}", "emoji": "✅", "user": "@me"},
    "* */polls/{message}/*": {"message": "{poll}"},
    "POST */crosspost": {"channel": "{news}", "message": "{announcement}"},
    "POST */uploads": {"headers": {"Upload-Length": "1"}},
    "PATCH */uploads/{upload}": {"headers": {"Upload-Offset": "0", "Content-Type": "application/offset+octet-stream"}, "content": b"a"},
    "DELETE */publication": {"channel": "{publishable}"},
    "DELETE */answer": {"channel": "{post}"},
    "* */thread-members*": {"channel": "{post}"},
    "POST */thread-members/{user}": {"user": "@me"},
    "GET */receipts": {"channel": "{direct}"},
    "DELETE */recipients/{user}": {"channel": "{group}", "user": "{friend}"},
    "DELETE /channels/{channel}/permissions/{overwrite}": {"overwrite": "{role}"},
    "DELETE /channels/{channel}/encoder": {"channel": "{call_room}"},
    "GET */stream-previews/{user}": {"channel": "{room}", "user": "{owner_id}"},
    "* /stage-instances/{channel}": {"channel": "{live_stage}"},
    "GET */voice-states/{user}": {"user": "{speaker}"},
    "* /webhooks/*/messages/{message}": {"message": "{hooked}"},
    "* */templates/{code}": {"code": "{template}"},
    "POST /invites/{code}": {"by": "stranger", "code": "workshop"},
    "GET /invites/{code}": {"code": "workshop"},
    "* */bans/{user}": {"user": "{banned}"},
    "PUT */bans/{user}": {"user": "{writer}", "body": {"delete_message_seconds": 604_800}},
    "POST */bulk-ban": {"body": lambda w: {"user_ids": [w.writer for _ in range(200)], "delete_message_seconds": 604_800}},
    "DELETE /guilds/{guild}/members/{user}": {"user": "{writer}"},
    "* /guilds/{guild}/members/{user}/roles/{role}": {"role": "{rare_role}"},
    "POST */deleted/{item}/restore": {"item": "{deleted_role}"},
    "* /guilds/{guild}/import*": {"guild": "{imported}"},
    "* /guilds/{guild}/author-claims": {"guild": "{imported}"},
    "GET /guilds/{guild}/proof": {"guild": "{imported}"},
    "* */imported-authors/{author}/claims/{user}*": {"user": "{claimant}"},
    "DELETE */imported-authors/{author}/claim": {"author": "{confirmed}"},
    "PUT */imported-authors/{author}/claims/{user}": {"by": "member", "user": "{claimant}", "author": "{unclaimed}"},
    "* /guilds/{guild}/suspensions/{type}/{item}*": {"guild": "{open_guild}", "item": "{suspended}"},
    "* /plugin-requests/*": {"plugin": "{reachable}", "token": "{plugin_token}"},
    "* */plugins/{plugin}/address": {"plugin": "{reachable}"},
    "DELETE /guilds/{guild}/requests/@me": {"by": "applicant", "guild": "{applied}"},
    "DELETE /users/@me/guilds/{guild}": {"by": "returning"},
    "POST /users/@me/delete": {"by": "regular", "body": lambda w: {"password": w.regular.password}},
    "POST /users/@me/archive": {"by": "member", "body": lambda w: {"password": w.member.password}},
    "POST /guilds/{guild}/confirmation": {"body": lambda w: {"password": w.owner.password}},
    "POST /guilds/{guild}/purge": {"guild": "{deleted_guild}", "body": lambda w: {"password": w.owner.password}},
    "DELETE /admin/guilds/{guild}": {"guild": "{imported}"},
}
# These leave work behind, or destroy what others need.
LAST = ["DELETE /channels/{channel}/messages/{message}/reactions/{emoji}", "DELETE /channels/{channel}/messages/{message}/reactions",
        "POST /users/@me/archive", "DELETE /users/@me/guilds/{guild}", "DELETE /admin/users/{user}", "DELETE /admin/files",
        "POST /guilds/{guild}/imported-authors/{author}/claims/{user}/confirm", "DELETE /guilds/{guild}/imported-authors/{author}/claim",
        "POST /guilds/{guild}/deleted/{item}/restore", "DELETE /admin/messages", "POST /users/@me/delete", "POST /guilds/{guild}/bulk-ban",
        "POST /guilds/{guild}/prune", "DELETE /guilds/{guild}/roles/{role}", "DELETE /channels/{channel}", "DELETE /admin/guilds/{guild}",
        "DELETE /guilds/{guild}", "POST /guilds/{guild}/restore", "POST /guilds/{guild}/purge"]
# What goes with something that is deleted.
WITHIN = {"event": ["exception"], "webhook": ["hook", "hooked"], "token": ["hook", "hooked"]}


def in_order(routes):
    """Each path's routes stand together, and its deletion comes after the others."""
    def place(name):
        method, path = name.split()
        return LAST.index(name) if name in LAST else -1, path, ["POST", "PUT", "PATCH", "GET", "DELETE"].index(method)

    return sorted(routes, key=place)


class DemoWorld(World):
    """Its guild, channel, role and people are the demo's largest. The owner must be an administrator."""

    def __init__(self, workshop, operations):
        self.operations, self.ended = operations, []
        self.node, self.caller = workshop.cluster.nodes[0], None
        self.anyone, self.owner, self.member = Client(self.node.url), workshop.owner, workshop.moderator
        self.regular, self.returning = workshop.regular, workshop.returning
        self.guild = self.overwrite = workshop.id
        self.owner_id, self.user, self.answer = self.owner.id, self.member.id, 1
        self.channel, self.forum, self.notices = (workshop.channels[name] for name in ("general", "help", "notices"))
        self.role, self.rare_role = workshop.roles["Verified"], workshop.roles["Mentors"]
        self.rules, = workshop.column(f"SELECT max(id) FROM messages WHERE channel_id = {self.notices}")
        self.imported, = workshop.column("SELECT guild_id FROM imports")
        self.authors = iter(workshop.column("SELECT user_id FROM imported_authors ORDER BY message_count DESC"))
        self.writers = iter(workshop.column(f"""SELECT user_id FROM members WHERE guild_id = {self.guild}
            AND user_id NOT IN (SELECT user_id FROM passwords UNION SELECT owner_id FROM guilds) ORDER BY joined_at, user_id LIMIT 300"""))
        self.banned, = workshop.column(f"SELECT min(user_id) FROM bans WHERE guild_id = {self.guild}")

    # The demo has no such thing, and the route is asked for one that does not exist.
    pack = registration = notice = login = remote = stream = passkey = "1"
    foreign_guild = made("/guilds", {"name": "Other"}, by="member")
    call_room = property(World.joined_room)
    writer = property(lambda self: next(self.writers))
    unclaimed = property(lambda self: next(self.authors))
    stranger = property(World.person)
    spare_application = property(lambda self: self.owner.post("/applications", {"name": fresh()})["id"])
    spare_bot = property(lambda self: self.owner.make_bot(self.guild, 0).id)
    announcement = made("/channels/{news}/messages", {"content": "News"})
    code = cached_property(lambda self: self.owner.post(f"/channels/{self.channel}/invites", {"unique": True})["code"])
    plugin_bot = property(lambda self: Plugin(self.owner, self.guild, "greeting").state()["bot_id"])
    plugin_token = property(lambda self: self.owner.get(self.fill("/guilds/{guild}/plugins/{reachable}/address"))["url"].split("/")[-1])

    @cached_property
    def plugin(self):
        Plugin(self.owner, self.guild, name := World.plugin.func(self)).enable()
        return name

    @cached_property
    def reachable(self):
        name = install(self.node, 'flux.on("INCOMING_REQUEST", function() return { body = "ok" } end)', events=["INCOMING_REQUEST"])
        Plugin(self.owner, self.guild, name).enable()
        return name

    @cached_property
    def upload(self):
        return self.owner.request("POST", f"/channels/{self.channel}/uploads", headers={"Upload-Length": "2"}).headers["Location"].split("/")[-1]

    @cached_property
    def claimant(self):
        self.owner.invite(self.member, self.owner.post(f"/guilds/{self.imported}/channels", {"name": "door"})["id"])
        return self.member.id

    @property
    def author(self):
        """A claimed one."""
        self.member.put(f"/guilds/{self.imported}/imported-authors/{(author := self.unclaimed)}/claims/{self.claimant}")
        return author

    @property
    def confirmed(self):
        self.owner.post(f"/guilds/{self.imported}/imported-authors/{(author := self.author)}/claims/{self.user}/confirm")
        return author

    @property
    def group(self):
        self.owner.put(f"/users/@me/relationships/{self.user}", {})
        self.member.put(f"/users/@me/relationships/{self.owner.id}", {})
        return self.owner.post("/users/@me/channels", {"recipients": [self.friend, self.user]})["id"]

    @property
    def applied(self):
        return self.request and self.screened["id"]

    @property
    def deleted_role(self):
        self.owner.delete(f"/guilds/{self.guild}/roles/{self.role}", timeout=300)
        return self.role

    @property
    def deleted_guild(self):
        self.owner.delete(f"/guilds/{self.guild}", timeout=300)
        return self.guild

    def prepare(self, name):
        """Makes what the route's request needs, and returns the sending."""
        for attribute in self.ended:
            self.__dict__.pop(attribute, None)
        (method, path), entry, self.ended = name.split(), ENTRIES[name], []
        if isinstance(entry.cost, Form):
            dashboard = Dashboard(self.owner)
            return lambda: dashboard.ask(path, **entry.cost)
        choice = {key: value for pattern, values in CHOICES.items() if fnmatchcase(name, pattern) for key, value in values.items()}
        body = choice.get("body", entry.cost if callable(entry.cost) else None)
        valid = body(self) if callable(body) else body
        valid = valid if isinstance(valid, Valid) else Valid(valid, query=entry.driver.query[1:] if isinstance(entry.driver, Read) else "")
        names = re.findall(r"{(\w+)}", path)
        values = {one: valid.path.get(one) or self.fill(choice.get(one, f"{{{one}}}")) for one in names}
        client = getattr(self, choice.get("by", "bot" if self.operations[name]["security"] == [{"bot": []}] else valid.by))
        target = f"{self.fill(path, **values)}?{self.fill(choice.get('query', valid.query))}"
        if method == "DELETE" and path.endswith("}"):
            last = choice.get(names[-1], names[-1]).strip("{}")
            self.ended = [one for one in (last, *WITHIN.get(last, ()))
                          if isinstance(getattr(DemoWorld, one, None), cached_property) and one not in ("role", "imported", "claimant")]
        headers = valid.headers | choice.get("headers", {})
        return lambda: client.request(method, target, valid.body, headers, content=choice.get("content"), timeout=300)
