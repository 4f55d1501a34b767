"""A valid input for every route and opcode, as the cost test and the stall benchmark start from. A new one needs an entry here."""
import base64
import functools
import re
import secrets
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from urllib.parse import urlencode

import httpx
import pyotp
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec
from harness.client import Client, Gateway, until
from harness.conversations import befriend
from harness.dashboard import REDIRECT, Dashboard
from harness.homes import link_of
from harness.moving import bring
from harness.pictures import grey_jpeg
from harness.plugins import files, install
from harness.scheduling import SCHEDULED, schedule
from harness.sounds import SILENCE
from harness.times import later
from harness.visitor import configure
from mocks.discord_export import channel, snowflake, write

EMBED = {"title": "Title", "description": "Text", "url": "http://127.0.0.1/", "image": {"url": "http://127.0.0.1/a.png"},
         "fields": [{"name": "Name", "value": "Value"}]}
MENU = {"type": 1, "components": [{"type": 3, "custom_id": "menu", "options": [{"label": "One", "value": "1", "emoji": {"name": "👍"}}]}]}
MESSAGE = {"content": "Hello", "embeds": [EMBED], "components": [MENU], "allowed_mentions": {"parse": ["roles"], "users": ["1"]}}
COMMAND = {"name": "ping", "description": "Ping", "name_localizations": {"de": "ping"},
           "options": [{"type": 3, "name": "text", "description": "Text", "choices": [{"name": "One", "value": "1"}]}]}
RULE = {"name": "Rule", "event_type": 1, "trigger_type": 1, "actions": [{"type": 1}], "trigger_metadata": {"keyword_filter": ["word"]}}
POLL = {"question": {"text": "Well?"}, "answers": [{"poll_media": {"text": "Yes"}}]}
SCREENING = {"enabled": True, "form_fields": [{"field_type": "TERMS", "values": ["Be kind."]}, {"field_type": "PARAGRAPH", "label": "Why?"},
                                              {"field_type": "MULTIPLE_CHOICE", "label": "Which?", "choices": ["One"]}]}
APPLICATION = {"form_fields": [{"field_type": "TERMS", "response": True}, {"response": "Because"}, {"response": 0}]}
TEMPLATE = {"roles": [{"id": 0, "name": "@everyone"}],
            "channels": [{"id": 1, "name": "talk", "permission_overwrites": [{"id": 0, "type": 0, "deny": "2048"}]}]}
PASSKEY = {"id": "AQID", "response": {"clientDataJSON": "e30", "authenticatorData": "A" * 52}}
WRONG_PASSWORD = {"password": "not the password"}
MESSAGES = "/channels/{channel}/messages"
EVENTS = "/guilds/{guild}/scheduled-events"
START, END = ((datetime.now(timezone.utc) + timedelta(days=days)).isoformat() for days in (1, 1.5))
EVENT = {"name": "Picnic", "description": "Text", "entity_type": 3, "entity_metadata": {"location": "The park"},
         "scheduled_start_time": START, "scheduled_end_time": END,
         "recurrence_rule": {"frequency": 3, "by_weekday": [0, 1, 2, 3, 4, 5, 6], "count": 1000, "time_zone": "Europe/Berlin"}}


def fresh():
    return f"n{secrets.token_hex(6)}"


def made(path, body, by="owner"):
    """A property of a World: the id of something that is made at its first use."""
    return functools.cached_property(lambda world: getattr(world, by).post(world.fill(path), body)["id"])


class World:
    """An administrator's guild with one of everything. Attributes have the names of the paths' parameters."""

    def __init__(self, node):
        self.node, self.anyone, self.caller = node, Client(node.url), None
        self.owner, self.member = Client(node.url).register(), Client(node.url).register()
        httpx.patch(f"{node.admin_url}/admin/v1/users/{self.owner.id}", json={"administrator": True}, headers={"X-Flux-Admin": "1"},
                    trust_env=False).raise_for_status()
        self.guild = self.overwrite = self.owner.post("/guilds", {"name": "Club"})["id"]
        self.channel = self.owner.post(f"/guilds/{self.guild}/channels", {"name": "talk"})["id"]
        self.owner.invite(self.member, self.channel)
        self.user, self.answer = self.member.id, 1

    def fill(self, path, **values):
        return re.sub(r"{(\w+)}", lambda name: str(values.get(name[1]) or getattr(self, name[1])), path)

    def person(self):
        return Client(self.node.url).register()

    message = made(MESSAGES, {"content": "Hello"})
    spam = made(MESSAGES, {"content": "Spam"}, by="member")
    poll = made(MESSAGES, {"poll": POLL})
    hooked = made("/webhooks/{webhook}/{token}?wait=1", {"content": "Hello"})
    role = made("/guilds/{guild}/roles", {})
    rule = made("/guilds/{guild}/auto-moderation/rules", RULE)
    command = made("/applications/{application}/commands", COMMAND)
    guild_command = made("/applications/{application}/guilds/{guild}/commands", COMMAND)
    event = made(EVENTS, EVENT)
    stage = made("/guilds/{guild}/channels", {"name": "stage", "type": 13})
    follower = made("/guilds/{guild}/channels", {"name": "follower"})
    news = made("/guilds/{guild}/channels", {"name": "news", "type": 5})
    room = made("/guilds/{guild}/channels", {"name": "room", "type": 2})
    forum = made("/guilds/{guild}/channels", {"name": "help", "type": 15})
    post = made("/channels/{forum}/threads", {"name": "Post", "message": {"content": "Hello"}})
    bot = functools.cached_property(lambda self: self.owner.make_bot(self.guild))
    hook = functools.cached_property(lambda self: self.owner.post(f"/channels/{self.channel}/webhooks", {"name": "Hook"}))
    dashboard = functools.cached_property(lambda self: Dashboard(self.owner, self.application))
    bearer = functools.cached_property(lambda self: self.dashboard.sign_in(self.member, "identify guilds.join"))
    scheduled = functools.cached_property(lambda self: schedule(self.owner, self.channel, "Hello")["scheduled_message_id"])
    reminder = property(lambda self: self.message)
    application = property(lambda self: self.bot.id)
    webhook = property(lambda self: self.hook["id"])
    token = property(lambda self: self.hook["token"])

    @functools.cached_property
    def picture(self):
        return httpx.get(f"{self.node.url}/embed/avatars/0.png", trust_env=False).content

    @property
    def image(self):
        return "data:image/png;base64," + base64.b64encode(self.picture).decode()

    @functools.cached_property
    def emoji(self):
        return self.owner.post(f"/guilds/{self.guild}/emojis", {"name": "wave", "image": self.image})["id"]

    @functools.cached_property
    def application_emoji(self):
        return self.bot.post(f"/applications/{self.application}/emojis", {"name": "wave", "image": self.image})["id"]

    @functools.cached_property
    def sticker(self):
        return self.owner.post(f"/guilds/{self.guild}/stickers", {"name": "wave", "tags": "wave", "file": self.image})["id"]

    @functools.cached_property
    def sound(self):
        return self.owner.post(f"/guilds/{self.guild}/soundboard-sounds", {"name": "hush", "sound": SILENCE})["sound_id"]

    def joined_room(self, **flags):
        """A voice channel in which the owner is."""
        session = self.owner.connect()
        session.send(4, {"guild_id": self.guild, "channel_id": self.room, **flags})
        session.expect("VOICE_SERVER_UPDATE", channel_id=self.room)
        return self.room

    @functools.cached_property
    def exception(self):
        return self.owner.post(self.fill(EVENTS + "/{event}/exceptions"), {"original_scheduled_start_time": START})["event_exception_id"]

    @functools.cached_property
    def feed(self):
        return self.owner.post("/users/@me/calendar")["url"].split("/")[-2]

    @functools.cached_property
    def file(self):
        return self.owner.post(self.fill(MESSAGES), files={"files[0]": ("a.txt", b"a")})["attachments"][0]["id"]

    @functools.cached_property
    def publishable(self):
        configure(self.node, "public_pages.enabled", "on")
        return self.owner.post(f"/guilds/{self.guild}/channels", {"name": "public", "type": 5})["id"]

    @functools.cached_property
    def report(self):
        return self.owner.post(f"/users/{self.user}/reports", {"category": "spam", "guild_id": self.guild, "queue": "guild"})["id"]

    @functools.cached_property
    def friend(self):
        friend = self.person()
        befriend(self.owner, friend)
        return friend.id

    @functools.cached_property
    def direct(self):
        return self.owner.post("/users/@me/channels", {"recipient_id": self.friend})["id"]

    applicant = functools.cached_property(person)

    @functools.cached_property
    def screened(self):
        """Another guild, which takes applications."""
        guild = self.owner.post("/guilds", {"name": "Screened"})
        self.owner.patch(f"/guilds/{guild['id']}/member-verification", SCREENING)
        return guild

    founder = functools.cached_property(person)
    spare_guild = made("/guilds", {"name": "Spare"})
    template = functools.cached_property(lambda self: self.owner.post(f"/guilds/{self.guild}/templates", {"name": "Clubs"})["code"])

    @functools.cached_property
    def plugin(self):
        row = [{"key": kind, "type": kind, "label": kind} for kind in ("text", "number", "emoji", "channel")]
        return install(self.node, settings=[{"key": "rows", "type": "list", "label": "Rows", "fields": row}])

    def without_template(self):
        for template in self.owner.get(f"/guilds/{self.spare_guild}/templates"):
            self.owner.delete(f"/guilds/{self.spare_guild}/templates/{template['code']}")
        return self.spare_guild

    @functools.cached_property
    def imported(self):
        guild, cluster = snowflake(), self.node.cluster
        bring(cluster, write(cluster.home / f"{guild}.json", guild, channel("talk"), []), self.owner)
        until(lambda: self.owner.request("PATCH", f"/guilds/{guild}/import", {"client_id": "1"}).is_success)
        return guild

    def invited(self):
        """The id of that guild, to which `applicant` has yet to send the form."""
        self.applicant.request("DELETE", f"/users/@me/guilds/{self.screened['id']}")
        self.applicant.request("DELETE", f"/guilds/{self.screened['id']}/requests/@me")
        self.owner.invite(self.applicant, self.screened["system_channel_id"])
        return self.screened["id"]

    @property
    def request(self):
        return self.applicant.put(f"/guilds/{self.invited()}/requests/@me", APPLICATION)["id"]

    def call(self):
        """A DM in whose call the owner is."""
        if self.caller not in Gateway.opened:
            self.caller = self.owner.connect()
            self.caller.send(4, {"guild_id": None, "channel_id": self.direct})
            self.caller.expect("VOICE_SERVER_UPDATE", channel_id=self.direct)
        return self.direct

    @functools.cached_property
    def live_stage(self):
        stage = self.owner.post(f"/guilds/{self.guild}/channels", {"name": "live", "type": 13})["id"]
        return self.owner.post("/stage-instances", {"channel_id": stage, "topic": "Bread"})["channel_id"]

    @functools.cached_property
    def speaker(self):
        session = self.member.connect()
        session.send(4, {"guild_id": self.guild, "channel_id": self.stage})
        session.expect("VOICE_SERVER_UPDATE", channel_id=self.stage)
        return self.member.id

    def use(self):
        return {"type": 2, "application_id": self.application, "channel_id": self.channel,
                "data": {"id": self.command, "options": [{"name": "text", "value": "1"}]}}

    @functools.cached_property
    def listener(self):
        return self.bot.connect(intents=0)

    def interaction(self):
        """The path's values of a new interaction, which can be answered once."""
        self.listener.passed.clear()
        self.member.post("/interactions", self.use())
        event = self.listener.expect("INTERACTION_CREATE")
        return {"interaction": event["id"], "token": event["token"]}

    def subscription(self):
        key = ec.generate_private_key(ec.SECP256R1()).public_key()
        point = key.public_bytes(serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)
        # The node's own port, so that a push message would go nowhere else.
        return {"endpoint": f"{self.node.url}/push", "keys": {"p256dh": base64.b64encode(point).decode(), "auth": "A" * 22}}


@dataclass
class Valid:
    """A request that reaches its handler. Where success takes a secret or mail, or ends the account, `refusal` is the handler's status."""
    body: object
    by: str = "owner"
    path: dict = field(default_factory=dict)
    query: str = ""
    headers: dict = field(default_factory=dict)
    refusal: int | None = None


def totp(w):
    return Valid({"secret": pyotp.random_base32(), "code": "x", "password": w.owner.password}, refusal=400)


def new_rule(w):
    """A guild has room for six."""
    path = f"/guilds/{w.guild}/auto-moderation/rules"
    for id in {one["id"] for one in w.owner.get(path)} - {w.rule}:
        w.owner.delete(f"{path}/{id}")
    return RULE


def new_scheduled(w):
    """A person has room for 100."""
    for id in {one["scheduled_message_id"] for one in w.owner.get(SCHEDULED)} - {w.scheduled}:
        w.owner.delete(f"{SCHEDULED}/{id}")
    return {**MESSAGE, "channel_id": w.channel, "scheduled_timestamp": later()}


def new_event(w):
    """A guild has room for 100."""
    for id in {one["id"] for one in w.owner.get(w.fill(EVENTS))} - {w.event}:
        w.owner.delete(w.fill(f"{EVENTS}/{id}"))
    return {**EVENT, "image": w.image}


def onboarding(w):
    option = {"title": "One", "emoji_name": "👍", "role_ids": [w.role], "channel_ids": [w.channel]}
    return {"enabled": True, "default_channel_ids": [w.channel], "prompts": [{"title": "Which?", "options": [option]}]}


def onboarding_responses(w):
    asked = w.owner.put(f"/guilds/{w.guild}/onboarding", onboarding(w))
    return {"onboarding_responses": [asked["prompts"][0]["options"][0]["id"]]}


def github(w):
    commit = {"id": "0" * 40, "message": "Fix", "url": "http://127.0.0.1/c", "author": {"name": "Ada"}}
    return Valid({"ref": "refs/heads/main", "commits": [commit], "repository": {"full_name": "a/b"}, "sender": {"login": "ada"}},
                 by="anyone", headers={"X-GitHub-Event": "push"})


def slack(w):
    attachment = {"title": "Title", "text": "<http://127.0.0.1/|Text>", "color": "good", "fields": [{"title": "A", "value": "B"}]}
    return Valid({"text": "Hello", "attachments": [attachment], "blocks": [{"type": "section", "text": {"text": "Hi"}}]}, by="anyone")


# A function of a World gives a body, or a `Valid` with more to say. It is called anew for every request.
BODIES = {
    "POST /auth/register": lambda w: Valid({"username": fresh(), "password": fresh()}, by="anyone"),
    "POST /auth/login": lambda w: Valid({"login": w.owner.name, "password": w.owner.password}, by="anyone"),
    "POST /auth/mfa/totp": lambda w: Valid({"ticket": "x", "code": "123456"}, by="anyone", refusal=400),
    "POST /auth/refresh": lambda w: Valid({"refresh_token": "x"}, by="anyone", refusal=401),
    "POST /auth/sessions/logout": lambda w: {"session_ids": ["1"]},
    "POST /auth/verify": lambda w: Valid({"token": "x"}, by="anyone", refusal=400),
    "POST /auth/forgot": lambda w: Valid({"login": fresh()}, by="anyone", refusal=404),
    "POST /auth/reset": lambda w: Valid({"token": "x", "password": fresh()}, by="anyone", refusal=400),
    "POST /auth/oidc/finish": lambda w: Valid({"code": "x", "state": "x"}, by="anyone", refusal=400),
    "PUT /channels/{channel}/publication": lambda w: Valid({"include_past": True}, path={"channel": w.publishable}),
    "POST /moves/preview": lambda w: Valid({"token": "not a token", "guild_id": "1"}, refusal=400),
    "POST /moves": lambda w: Valid({"token": "not a token", "guild_id": "1", "reactions": True}, refusal=400),
    "PUT /guilds/{guild}/bridge": lambda w: Valid({"token": "not a token", "channel_ids": [w.channel]}, refusal=400),
    "PATCH /guilds/{guild}/import": lambda w: Valid({"reviewed": True, "client_id": "1"}, path={"guild": w.imported}),
    "POST /guilds/{guild}/proof": lambda w: Valid({"access_token": "not a token"}, by="anyone", path={"guild": w.imported}, refusal=400),
    "POST /guilds/{guild}/author-claims/confirm": lambda w: {"claims": [{"author_id": "1", "user_id": w.user}]},
    "POST /guilds/{guild}/templates": lambda w: Valid({"name": "Clubs", "description": "Text"}, path={"guild": w.without_template()}),
    "PATCH /guilds/{guild}/templates/{code}": lambda w: Valid({"name": "Clubs", "description": "Text"}, path={"code": w.template}),
    "POST /guilds/templates/{code}": lambda w: Valid({"name": "Copy"}, by="founder", path={"code": w.template}),
    "POST /guilds/templates": lambda w: Valid({"name": "Copy", "serialized_source_guild": TEMPLATE}, by="founder"),
    "POST /auth/home/start": lambda w: Valid({"home": "no address"}, by="anyone", refusal=403),
    "POST /auth/home/finish": lambda w: Valid({"code": "x", "state": "x", "iss": "x"}, by="anyone", refusal=400),
    "POST /auth/home/counts": lambda w: Valid({"tokens": ["x"]}, by="anyone"),
    "POST /auth/home/revoke": lambda w: Valid({"token": "x"}, by="anyone"),
    "POST /auth/home/logout": lambda w: Valid({"tokens": ["x"], "revoke": True}, by="anyone"),
    "POST /oauth2/remote/unread": lambda w: Valid({"tokens": ["x"], "mentions": True}, by="anyone"),
    "PATCH /users/@me/remotes/{remote}": lambda w: Valid({"shares_unread": True}, path={"remote": "1"}, refusal=404),
    "POST /admin/homes/rename": lambda w: {"from": "old.invalid", "to": "new.invalid"},
    "POST /users/@me/home/link": lambda w: Valid({"home": "no address", **WRONG_PASSWORD}, refusal=400),
    "POST /users/@me/home/unlink": lambda w: {"password": w.owner.password},
    "PATCH /users/@me/home": lambda w: Valid({"shares_counts": True}, refusal=404),
    "POST /oauth2/remote/authorize": lambda w: Valid({"authorize": True, "counts": False}, query=urlencode(link_of("https://r.invalid", "v"))),
    "POST /oauth2/remote/token": lambda w: Valid(dict.fromkeys(["client_id", "code", "code_verifier", "counts_token", "login_token"], "x" * 43), by="anyone", refusal=400),
    "POST /users/@me/oidc/link": lambda w: Valid(WRONG_PASSWORD, refusal=400),
    "POST /users/@me/oidc/unlink": lambda w: {"password": w.owner.password},
    "POST /users/@me/mfa/totp/enable": totp,
    "POST /users/@me/mfa/totp/disable": lambda w: Valid({"code": "123456"}, refusal=400),
    "POST /auth/passkey/start": lambda w: Valid({}, by="anyone"),
    "POST /auth/passkey/finish": lambda w: Valid({"passkey": PASSKEY}, by="anyone", refusal=400),
    "POST /users/@me/mfa/passkey/new": lambda w: Valid(WRONG_PASSWORD, refusal=400),
    "POST /users/@me/passkeys": lambda w: Valid({"name": "Key", "passkey": PASSKEY}, refusal=400),
    "PATCH /users/@me/passkeys/{passkey}": lambda w: Valid({"name": "Key"}, path={"passkey": "1"}, refusal=404),
    "POST /users/@me/passkeys/{passkey}/delete": lambda w: Valid({"code": "123456"}, path={"passkey": "1"}, refusal=404),
    "POST /users/@me/mfa/codes": lambda w: Valid({"code": "123456"}, refusal=400),
    "POST /users/@me/tokens": lambda w: Valid({"name": "IRC", **WRONG_PASSWORD}, refusal=400),
    "POST /users/@me/archive": lambda w: Valid(WRONG_PASSWORD, refusal=400),
    "POST /users/@me/delete": lambda w: Valid(WRONG_PASSWORD, refusal=400),
    "PUT /users/@me/push": World.subscription,
    "PATCH /guilds/{guild}/plugins/{plugin}": lambda w: {
        "settings": {"rows": [{"text": "Hello", "number": 1, "emoji": "👍", "channel": w.channel}]}},
    "PUT /admin/plugins/{plugin}": lambda w: Valid({"files": files("costly")}, path={"plugin": "costly"}),
    "POST /admin/settings": lambda w: {"key": "auth.registration", "value": "open"},
    "PUT /admin/announcement": lambda w: {"text": "News"},
    "PUT /admin/log-level": lambda w: {"text": "info"},
    "POST /admin/address-bans": lambda w: {"address": "192.0.2.1", "reason": "Spam"},
    "POST /admin/users": lambda w: {"username": fresh(), "password": fresh()},
    "PATCH /admin/users/{user}": lambda w: {"quota_bytes": 1 << 30},
    "PATCH /admin/users/{user}/profile": lambda w: {"bio": "Hello"},
    "POST /admin/users/{user}/notices": lambda w: {"text": "Hello"},
    "POST /admin/users/{user}/password": lambda w: Valid({"password": fresh()}, path={"user": w.friend}),
    "PATCH /admin/guilds/{guild}": lambda w: {"owner": w.owner.name},
    **{f"PUT {place}/retention": lambda w: {"message_seconds": 315_360_000, "keep_pinned": True}
       for place in ("/guilds/{guild}", "/channels/{channel}", "/admin/guilds/{guild}", "/admin/guilds/{guild}/channels/{channel}")},
    "POST /admin/bulk/users": lambda w: {"action": "unlock", "user_ids": [w.friend], "reason": "Spam"},
    "PUT /admin/files/quota": lambda w: {"quota_bytes": None},
    "PUT /admin/quarantine/{file}": lambda w: {"reason": "Spam"},
    "PATCH /admin/reports/{report}": lambda w: {"note": "Seen"},
    "POST /applications": lambda w: {"name": fresh()},
    "PATCH /applications/@me": lambda w: Valid({"description": "Hello"}, by="bot"),
    "PATCH /applications/{application}": lambda w: {"description": "Hello", "redirect_uris": [REDIRECT]},
    "PUT /guilds/{guild}/members/{user}": lambda w: Valid({"access_token": w.bearer.tokens["access_token"], "nick": "Ada"}, by="bot"),
    "PATCH /applications/{application}/bot": lambda w: {"username": fresh()},
    "POST /oauth2/authorize": lambda w: Valid({"guild_id": w.guild, "authorize": True}, query=f"client_id={w.application}&scope=bot"),
    "POST /guilds/{guild}/channels": lambda w: {"name": "room", "permission_overwrites": [{"id": w.role, "type": 0, "deny": "4096"}]},
    "PATCH /guilds/{guild}/channels": lambda w: [{"id": w.channel, "position": 3}],
    "PATCH /channels/{channel}": lambda w: {"topic": "Bread", "permission_overwrites": [{"id": w.role, "type": 0, "deny": "4096"}]},
    "PUT /channels/{channel}/permissions/{overwrite}": lambda w: {"type": 0, "allow": "2048"},
    "POST /channels/events": lambda w: {"channels": [{"id": w.channel, "after_seq": 0}]},
    "POST /users/@me/channels": lambda w: {"recipients": [w.friend]},
    "POST /channels/{channel}/messages/{message}/ack": lambda w: {"manual": True},
    "POST /read-states/ack-bulk": lambda w: {"read_states": [{"channel_id": w.channel, "message_id": w.message}]},
    "POST /guilds": lambda w: {"name": "Club", "roles": [{"id": 1}], "channels": [{"name": "talk", "permission_overwrites": []}]},
    "PATCH /guilds/{guild}": lambda w: {"name": "Club", "features": ["COMMUNITY"]},
    "POST /guilds/{guild}/emojis": lambda w: {"name": fresh(), "image": w.image, "roles": [w.role]},
    "PATCH /guilds/{guild}/emojis/{emoji}": lambda w: {"name": fresh(), "roles": [w.role]},
    "POST /applications/{application}/emojis": lambda w: {"name": fresh(), "image": w.image},
    "PATCH /applications/{application}/emojis/{emoji}": lambda w: Valid({"name": fresh()}, path={"emoji": w.application_emoji}),
    f"POST {EVENTS}": new_event,
    f"PATCH {EVENTS}/{{event}}": lambda w: {**EVENT, "image": w.image},
    f"POST {EVENTS}/{{event}}/exceptions": lambda w: {"original_scheduled_start_time": START, "scheduled_end_time": END},
    f"PATCH {EVENTS}/{{event}}/exceptions/{{exception}}": lambda w: {"scheduled_end_time": END, "is_canceled": False},
    "POST /guilds/{guild}/stickers": lambda w: {"name": fresh(), "tags": "wave", "description": "Text", "file": w.image},
    "PATCH /guilds/{guild}/stickers/{sticker}": lambda w: {"name": fresh(), "tags": "wave", "description": "Text"},
    "POST /guilds/{guild}/soundboard-sounds": lambda w: {"name": fresh(), "sound": SILENCE, "volume": 1, "emoji_name": "🔔"},
    "PATCH /guilds/{guild}/soundboard-sounds/{sound}": lambda w: {"name": fresh(), "volume": 1, "emoji_name": "🔔"},
    "POST /channels/{channel}/send-soundboard-sound": lambda w: Valid(
        {"sound_id": w.sound, "source_guild_id": w.guild}, path={"channel": w.joined_room()}),
    "POST /channels/{channel}/invites": lambda w: {"max_age": 60},
    "PUT /applications/{application}/commands": lambda w: [COMMAND],
    "POST /applications/{application}/commands": lambda w: COMMAND,
    "PATCH /applications/{application}/commands/{command}": lambda w: COMMAND,
    "PUT /applications/{application}/guilds/{guild}/commands": lambda w: [COMMAND],
    "POST /applications/{application}/guilds/{guild}/commands": lambda w: COMMAND,
    "PATCH /applications/{application}/guilds/{guild}/commands/{command}": lambda w: Valid(COMMAND, path={"command": w.guild_command}),
    "PUT /applications/{application}/guilds/{guild}/commands/{command}/permissions":
        lambda w: Valid({"permissions": [{"id": w.role, "type": 1, "permission": True}]}, path={"command": w.guild_command}),
    "POST /interactions": World.use,
    "POST /interactions/{interaction}/{token}/callback": lambda w: Valid({"type": 4, "data": MESSAGE}, by="anyone", path=w.interaction()),
    "PATCH /guilds/{guild}/members/{user}": lambda w: {"nick": "Nick", "roles": [w.role]},
    "PATCH /guilds/{guild}/members/{user}/nick": lambda w: Valid({"nick": "Nick"}, path={"user": "@me"}),
    "POST /guilds/{guild}/permissions/preview":
        lambda w: {"channel": {"id": w.channel, "permission_overwrites": [{"id": w.role, "type": 0, "allow": "0", "deny": "1024"}]}},
    "POST /guilds/{guild}/permissions/view-as": lambda w: {"role_ids": [w.role]},
    "POST /guilds/{guild}/roles": lambda w: {"name": "Role"},
    "PATCH /guilds/{guild}/roles": lambda w: [{"id": w.role, "position": 1}],
    "PATCH /guilds/{guild}/roles/{role}": lambda w: {"name": "Role"},
    "PUT /guilds/{guild}/bans/{user}": lambda w: Valid({"delete_message_seconds": 0}, path={"user": w.friend}),
    "POST /guilds/{guild}/bulk-ban": lambda w: Valid({"user_ids": ["1"], "delete_message_seconds": 0}, refusal=400),
    "POST /guilds/{guild}/prune": lambda w: {"days": 7, "include_roles": [w.role], "reason": "Away"},
    "PUT /guilds/{guild}/incident-actions": lambda w: {"invites_disabled_until": "2020-01-01T00:00:00Z"},
    "POST /channels/{channel}/messages": lambda w: MESSAGE,
    "PATCH /channels/{channel}/messages/{message}": lambda w: MESSAGE,
    "POST /channels/{channel}/messages/bulk-delete": lambda w: {"messages": [str(int(w.message) + step) for step in (1, 2)]},
    "PUT /channels/{channel}/polls/{message}/answers/@me": lambda w: Valid({"answer_ids": [1]}, path={"message": w.poll}),
    "POST /guilds/{guild}/auto-moderation/rules": new_rule,
    "PATCH /guilds/{guild}/auto-moderation/rules/{rule}": lambda w: RULE,
    "PATCH /guilds/{guild}/safety": lambda w: {"new_member_minutes": 0},
    "PUT /guilds/{guild}/lockdown": lambda w: {"joined_within_minutes": 0},
    "POST /channels/{channel}/messages/{message}/reports": lambda w: Valid({"category": "spam"}, path={"message": w.spam}),
    "PATCH /guilds/{guild}/member-verification": lambda w: {**SCREENING, "enabled": False},
    "PUT /guilds/{guild}/requests/@me": lambda w: Valid(APPLICATION, by="applicant", path={"guild": w.invited()}),
    "PATCH /guilds/{guild}/requests/{request}":
        lambda w: Valid({"action": "APPROVED", "rejection_reason": "No"}, path={"guild": w.screened["id"], "request": w.request}),
    "PUT /guilds/{guild}/onboarding": onboarding,
    "PUT /guilds/{guild}/onboarding-responses": onboarding_responses,
    "PATCH /guilds/{guild}/welcome-screen":
        lambda w: {"description": "Hello", "welcome_channels": [{"channel_id": w.channel, "description": "Begin", "emoji_name": "👍"}]},
    "POST /users/{user}/reports": lambda w: {"category": "spam"},
    "PATCH /guilds/{guild}/reports/{report}": lambda w: {"note": "Seen"},
    "POST /channels/{channel}/threads": lambda w: Valid({"name": "Post", "applied_tags": [], "message": MESSAGE}, path={"channel": w.forum}),
    "PUT /channels/{channel}/answer": lambda w: Valid({"message_id": w.owner.send(w.post, "Hello")["id"]}, path={"channel": w.post}),
    "POST /channels/{channel}/messages/{message}/threads":
        lambda w: Valid({"name": "Thread"}, path={"message": w.owner.send(w.channel, "Hello")["id"]}),
    "PATCH /users/@me": lambda w: {"bio": "Hello"},
    "PATCH /users/@me/settings": lambda w: {"theme": "dark", "restricted_guilds": ["1"]},
    "PATCH /users/@me/guilds/{guild}/settings": lambda w: {"channel_overrides": [{"channel_id": w.channel, "muted": True}]},
    "PUT /users/@me/saved-messages/{channel}/{message}": lambda w: {"due_at": later()},
    "POST /users/@me/scheduled-messages": new_scheduled,
    "PATCH /users/@me/scheduled-messages/{scheduled}": lambda w: {**MESSAGE, "scheduled_timestamp": later()},
    "PUT /users/@me/notes/{user}": lambda w: {"note": "Hello"},
    "POST /users/@me/relationships": lambda w: {"username": w.member.name},
    "PUT /users/@me/relationships/{user}": lambda w: Valid({"type": 1}, path={"user": w.friend}),
    "PATCH /users/@me/relationships/{user}": lambda w: Valid({"nickname": "Nick"}, path={"user": w.friend}),
    "PATCH /guilds/{guild}/voice-states/{user}": lambda w: Valid({"channel_id": w.stage, "suppress": True}, path={"user": w.speaker}),
    "PUT /channels/{channel}/stream-preview": lambda w: Valid({"image": grey_jpeg()}, path={"channel": w.joined_room(self_stream=True)}),
    "PUT /channels/{channel}/voice-status": lambda w: Valid({"status": fresh()}, path={"channel": w.room}),
    "POST /stage-instances": lambda w: {"channel_id": w.stage, "topic": "Bread"},
    "PATCH /stage-instances/{channel}": lambda w: Valid({"topic": "Cake"}, path={"channel": w.live_stage}),
    "POST /channels/{channel}/call/ring": lambda w: Valid({"recipients": [w.friend]}, path={"channel": w.call()}),
    "POST /channels/{channel}/call/stop-ringing": lambda w: Valid({"recipients": [w.friend]}, path={"channel": w.call()}),
    "POST /channels/{channel}/webhooks": lambda w: {"name": "Hook"},
    "POST /channels/{channel}/followers": lambda w: Valid({"webhook_channel_id": w.follower}, path={"channel": w.news}),
    "PUT /channels/{channel}/recipients/{user}": lambda w: Valid({"consent_status": 2}, path={"channel": w.direct, "user": "@me"}),
    "PATCH /webhooks/{webhook}": lambda w: {"name": "Hook"},
    "PATCH /webhooks/{webhook}/{token}": lambda w: Valid({"name": "Hook"}, by="anyone"),
    "POST /webhooks/{webhook}/{token}": lambda w: Valid({"content": "Hello", "embeds": [EMBED]}, by="anyone"),
    "POST /webhooks/{webhook}/{token}/slack": slack,
    "POST /webhooks/{webhook}/{token}/github": github,
    "PATCH /webhooks/{webhook}/{token}/messages/{message}":
        lambda w: Valid({"content": "Hello", "embeds": [EMBED]}, by="anyone", path={"message": w.hooked}),
}

# Routes whose only input is their path and query.
WITHOUT_BODY = {f"{method} {path}" for method, paths in {
    "GET": """
        /admin/plugins /guilds/{guild}/plugins /guilds/{guild}/plugins/{plugin}/log
        /admin/address-bans /admin/announcement /admin/files /admin/files/usage /admin/guilds /admin/guilds/{guild}
        /admin/guilds/{guild}/members /admin/log-level /admin/messages /admin/online /admin/quarantine /admin/reports
        /admin/reports/{report} /admin/settings /admin/statistics /admin/users /admin/users/{user} /applications /applications/@me
        /admin/bulk/users /admin/guilds/{guild}/retention /admin/guilds/{guild}/retention/preview /guilds/{guild}/retention/preview
        /applications/{application} /applications/{application}/commands /applications/{application}/commands/{command}
        /applications/{application}/emojis /applications/{application}/entitlements /applications/{application}/guilds/{guild}/commands
        /applications/{application}/guilds/{guild}/commands/permissions /applications/{application}/guilds/{guild}/commands/{command}
        /applications/{application}/guilds/{guild}/commands/{command}/permissions /applications/{application}/role-connections/metadata
        /applications/{application}/skus /auth/methods /auth/registration /auth/sessions /channels/{channel}
        /channels/{channel}/application-command-index /channels/{channel}/events /channels/{channel}/invites /channels/{channel}/messages
        /channels/{channel}/messages/pins /channels/{channel}/messages/search /channels/{channel}/messages/{message}
        /channels/{channel}/messages/{message}/reactions/{emoji} /channels/{channel}/pins
        /channels/{channel}/polls/{message}/answers/{answer} /channels/{channel}/receipts /channels/{channel}/thread-members
        /channels/{channel}/thread-members/{user} /channels/{channel}/threads/archived/private /channels/{channel}/threads/archived/public
        /channels/{channel}/users/@me/threads/archived/private /channels/{channel}/webhooks /gateway /gateway/bot /guilds/{guild}
        /guilds/{guild}/application-command-index /guilds/{guild}/audit-logs /guilds/{guild}/author-claims
        /guilds/{guild}/auto-moderation/rules /guilds/{guild}/auto-moderation/rules/{rule} /guilds/{guild}/bans /guilds/{guild}/bans/{user}
        /guilds/{guild}/channels /guilds/{guild}/emojis /guilds/{guild}/emojis/{emoji} /guilds/{guild}/imported-authors
        /admin/status /guilds/{guild}/bans/search /guilds/{guild}/members-search /guilds/{guild}/roles/{role}/member-ids
        /guilds/{guild}/integrations /guilds/{guild}/invites /guilds/{guild}/members /guilds/{guild}/members/search
        /guilds/{guild}/members/{user} /guilds/{guild}/messages/search /guilds/{guild}/regions /guilds/{guild}/reports /guilds/{guild}/roles
        /channels/{channel}/members/{user}/permissions
        /guilds/{guild}/roles/{role} /guilds/{guild}/roles/member-counts /guilds/{guild}/preview /guilds/{guild}/prune /sticker-packs/{pack}
        /applications/{application}/emojis/{emoji}
        /guilds/{guild}/safety /guilds/{guild}/scheduled-events /guilds/{guild}/soundboard-sounds /guilds/{guild}/stickers
        /guilds/{guild}/soundboard-sounds/{sound}
        /guilds/{guild}/stickers/{sticker} /stickers/{sticker} /guilds/{guild}/gifs /gifs/provider /gifs/search /public-pages
        /guilds/{guild}/scheduled-events/{event} /guilds/{guild}/scheduled-events/{event}/users /users/@me/calendar
        /guilds/{guild}/scheduled-events/{event}/users/counts /guilds/{guild}/scheduled-events/{event}/{exception}/users
        /guilds/{guild}/scheduled-events/{event}/calendar.ics /calendars/{feed}/events.ics
        /guilds/{guild}/templates /guilds/{guild}/threads/active /channels/{channel}/threads/active
        /channels/{channel}/threads/search /channels/{channel}/threads/similar /channels/last-messages
        /guilds/{guild}/member-verification /guilds/{guild}/requests /users/@me/join-request-guilds /guilds/{guild}/onboarding
        /guilds/{guild}/welcome-screen /guilds/{guild}/new-member-welcome
        /guilds/{guild}/vanity-url /guilds/{guild}/voice-states/{user} /channels/{channel}/stream-previews/{user}
        /guilds/{guild}/import /guilds/{guild}/proof /proofs/{code} /moves /guilds/{guild}/bridge /guilds/templates/{code}
        /guilds/{guild}/webhooks /invites/{code} /oauth2/applications/@me /oauth2/authorize /openapi.json /soundboard-default-sounds
        /oauth2/@me /oauth2/tokens /oauth2/remote/authorize /users/@me/remotes /users/@me/home /admin/homes
        /stage-instances/{channel} /sticker-packs /users/@me /users/@me/archive/{code} /users/@me/channels /users/@me/connections
        /users/@me/guilds /users/@me/guilds/{guild}/member /users/@me/mentions /users/@me/notes/{user} /users/@me/push
        /users/@me/messages/search /users/@me/messages/authors
        /users/@me/relationships /users/@me/security /users/@me/server /users/@me/settings /users/{user} /users/{user}/profile
        /users/@me/saved-messages /users/@me/saved-messages/ids /users/@me/scheduled-messages /users/@me/reminders /users/@me/uploads/{upload}
        /voice/regions /webhooks/{webhook} /webhooks/{webhook}/{token} /webhooks/{webhook}/{token}/messages/{message}
        /admin/registrations /admin/registrations/{registration} /users/@me/tokens /users/@me/passkeys
    """,
    "POST": """
        /admin/registrations/{registration}/approve /users/@me/mfa/passkey
        /admin/users/{user}/logout /applications/{application}/bot /applications/{application}/bot/reset /auth/logout /auth/oidc/start
        /auth/verify/resend /channels/{channel}/polls/{message}/expire /channels/{channel}/thread-members/{user} /channels/{channel}/typing
        /guilds/{guild}/delete /guilds/{guild}/imported-authors/{author}/claims/{user}/confirm /invites/{code} /users/@me/push/test
        /applications/{application}/secret /users/@me/scheduled-messages/{scheduled}/send /channels/{channel}/messages/{message}/crosspost
        /users/@me/calendar /proofs/{code} /moves/{guild}/check /users/@me/home/confirm /users/@me/home/watch /channels/{channel}/uploads
    """,
    # Its body is stored unread. test_resumable_uploads.py tries its limits.
    "PATCH": "/users/@me/uploads/{upload}",
    "DELETE": """
        /admin/plugins/{plugin} /guilds/{guild}/plugins/{plugin}
        /admin/registrations /admin/registrations/{registration}
        /guilds/{guild}/imported-authors/{author}/claim /moves/{guild} /guilds/{guild}/bridge /guilds/{guild}/templates/{code}
        /channels/{channel}/publication /channels/{channel}/retention /admin/guilds/{guild}/channels/{channel}/retention
        /admin/address-bans /admin/announcement /admin/channels/{channel}/messages/{message} /admin/files /admin/guilds/{guild}
        /admin/log-level /admin/messages /admin/quarantine/{file} /admin/users/{user} /applications/{application}
        /applications/{application}/commands/{command} /applications/{application}/guilds/{guild}/commands/{command} /channels/{channel}
        /channels/{channel}/messages/pins/{message} /channels/{channel}/messages/{message} /channels/{channel}/messages/{message}/reactions
        /channels/{channel}/messages/{message}/reactions/{emoji} /channels/{channel}/messages/{message}/reactions/{emoji}/{user}
        /channels/{channel}/answer
        /channels/{channel}/permissions/{overwrite} /channels/{channel}/pins/{message} /channels/{channel}/recipients/{user}
        /channels/{channel}/thread-members/{user} /guilds/{guild} /guilds/{guild}/auto-moderation/rules/{rule} /guilds/{guild}/bans/{user}
        /guilds/{guild}/emojis/{emoji} /guilds/{guild}/imported-authors/{author}/claims/{user} /guilds/{guild}/lockdown
        /guilds/{guild}/requests/@me /guilds/{guild}/soundboard-sounds/{sound}
        /guilds/{guild}/stickers/{sticker} /guilds/{guild}/integrations/{integration} /applications/{application}/emojis/{emoji}
        /guilds/{guild}/scheduled-events/{event} /guilds/{guild}/scheduled-events/{event}/users/@me /users/@me/calendar
        /guilds/{guild}/scheduled-events/{event}/exceptions/{exception}
        /guilds/{guild}/members/{user} /guilds/{guild}/members/{user}/roles/{role} /guilds/{guild}/roles/{role} /invites/{code}
        /stage-instances/{channel} /users/@me/guilds/{guild} /users/@me/notices/{notice} /users/@me/push /users/@me/relationships/{user}
        /users/@me/mentions/{message} /users/@me/saved-messages/{channel}/{message} /oauth2/tokens/{application}
        /users/@me/remotes/{remote} /users/@me/home/recovery
        /users/@me/tokens/{login} /users/@me/scheduled-messages/{scheduled} /users/@me/reminders/{reminder} /users/@me/uploads/{upload}
        /webhooks/{webhook} /webhooks/{webhook}/{token} /webhooks/{webhook}/{token}/messages/{message}
    """,
    "PUT": """
        /guilds/{guild}/templates/{code} /users/@me/home/recovery
        /channels/{channel}/messages/pins/{message} /channels/{channel}/messages/{message}/reactions/{emoji}/{user}
        /guilds/{guild}/scheduled-events/{event}/users/@me
        /channels/{channel}/pins/{message} /channels/{channel}/thread-members/{user}
        /guilds/{guild}/imported-authors/{author}/claims/{user} /guilds/{guild}/members/{user}/roles/{role}
    """,
}.items() for path in paths.split()}

# The routes that take a form instead of JSON, with a form that reaches the handler.
FORMS = {
    "POST /oauth2/token": {"grant_type": "client_credentials", "scope": "identify"},
    "POST /oauth2/token/revoke": {"token": "x"},
}

PARTS = {"seed": 1, "nonce": 1, "hashes": "abcdefgh"}
# A client's payloads, by the names of `GatewayOpcode`: the number and the body. None stands for one whose body is never parsed.
GATEWAY = {
    "identify": (2, lambda w: {"token": w.owner.token, "properties": {"os": "linux"}, "presence": {"activities": [{"name": "Go"}]},
                               "watch": [w.channel], "capabilities": 16, "parts": PARTS, "request": GATEWAY["request"][1](w)}),
    "resume": (6, lambda w: {"token": w.owner.token, "session_id": "x", "seq": 0, "identify": {"parts": PARTS}}),
    "presenceUpdate": (3, lambda w: {"status": "idle", "activities": [{"name": "Go", "state": "Won", "emoji": {"name": "👍"}}]}),
    "voiceStateUpdate": (4, lambda w: {"guild_id": w.guild, "channel_id": w.room}),
    "requestGuildMembers": (8, lambda w: {"guild_id": w.guild, "query": "p", "limit": 1, "user_ids": [w.user], "parts": PARTS}),
    "messageSend": (100, lambda w: {"channel_id": w.channel, "nonce": fresh(), **MESSAGE}),
    "watch": (102, lambda w: {"channels": [w.channel], "nonce": "n"}),
    "request": (103, lambda w: {"type": "events", "channel_id": w.channel, "after_seq": 0, "epoch": 0, "or_newest": 50, "nonce": "n"}),
    "heartbeat": (1, None), "callConnect": (13, None), "guildSubscriptions": (37, None), "timeSpent": (41, None),
    "lazyRequest": (14, lambda w: {"guild_id": w.guild, "channel_id": w.channel, "range": [0, 199], "parts": PARTS}),
    "soundboardRequest": (31, lambda w: {"guild_ids": [w.guild]}),
    "channelInfoRequest": (43, lambda w: {"guild_id": w.guild, "fields": ["status"]}),
}
GATEWAY_DOWN = {"dispatch", "reconnect", "invalidSession", "hello", "heartbeatAcknowledgement", "messageSendAcknowledgement", "response",
                "queued"}


def offer(sections):
    head = ["v=0", "a=group:BUNDLE " + " ".join(map(str, range(sections))), "a=ice-ufrag:abcd", "a=ice-pwd:" + "p" * 22,
            "a=fingerprint:sha-256 " + ":".join(["AB"] * 32), "a=setup:actpass"]
    parts = [f"m=audio 9 UDP/TLS/RTP/SAVPF 111\r\na=mid:{mid}\r\na=rtpmap:111 opus/48000/2" for mid in range(sections)]
    return {"protocol": "webrtc", "sdp": "\r\n".join(head + parts) + "\r\n", "tracks": [{"mid": "0", "source": "microphone"}]}


# The same for `MediaOpcode`, and the heartbeat. Identify and resume have only 4 KiB.
VOICE = {
    "selectProtocol": (1, lambda w: offer(1)), "speaking": (5, lambda w: {"speaking": 1}), "heights": (100, lambda w: {"heights": {"0": 1}}),
    "heartbeat": (3, lambda w: {"t": 1}), "activity": (105, lambda w: {}),
}
VOICE_DOWN = {"ready", "sessionDescription", "resumed", "clientsConnect", "clientDisconnect", "quality", "limit", "codec", "demand", "viewers"}
