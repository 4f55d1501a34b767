"""The longer bodies and the tabs' actions of operations.py. Each is a function of a `Draw`."""
import base64
import time
from contextlib import suppress
from datetime import datetime, timedelta, timezone
from urllib.parse import urlencode

import pyotp
from harness.dashboard import REDIRECT, parameters
from harness.homes import link_of, query_of
from harness.plugins import files
from nodes import wait_for
from support.pictures import png
from tabs import Tab
from world import PASSWORD, Nothing, User

ADMINISTRATOR, VIEW, SEND, MANAGE_MESSAGES, HISTORY, MENTION_EVERYONE, CONNECT, MANAGE_THREADS = (1 << bit for bit in (3, 10, 11, 13, 16, 17, 20, 34))
# Nothing becomes due during a run, so that answers change only by operations.
TOMORROW, LATER = ((datetime.now(timezone.utc) + timedelta(hours=hours)).isoformat(timespec="seconds") for hours in (20, 22))
POLL = {"question": {"text": "When?"}, "answers": [{"poll_media": {"text": text}} for text in ("Now", "Later")]}
RETENTION = {"message_seconds": 315_360_000}


def named(d):
    return {"name": d.name}


def picture(d):
    return "data:image/png;base64," + base64.b64encode(png(d.random.randint(1, 8), 8)).decode()


def message(d):
    mentions = [f"<@{one.id}>" for one in d.members] + [f"<@&{id}>" for id in d.ids("role")] + ["@everyone", "@here"]
    return {"content": " ".join(["casino" if d.chance(0.02) else "hello", *d.some(mentions)])}


def overwrite(d):
    id, kind = d.one((d.guild, 0), (d.member.id, 1), (d.member.id, 1), (d.bot.id, 1), *((id, 0) for id in d.ids("role")))
    deny = d.one(0, VIEW, VIEW, HISTORY, SEND | CONNECT)
    d.overwrite = id
    return {"id": id, "type": kind, "deny": str(deny), "allow": str(sum(d.some([VIEW, HISTORY, MANAGE_THREADS, MENTION_EVERYONE])) & ~deny)}


def overwrite_in_view(d):
    """Somebody gains or loses access to the channel that they have just opened."""
    person = d.online
    d.world.note(f"{person} opens {d.channel}")
    person.tab.ask("show", d.channel)
    d.overwrite = person.id
    return {"type": 1, "deny": str(d.one(0, VIEW, HISTORY, HISTORY))}


def role(d):
    permissions = sum(d.some([ADMINISTRATOR, VIEW, MANAGE_MESSAGES, MENTION_EVERYONE, MANAGE_THREADS]))
    return {"mentionable": d.chance(0.8), **d.part(name=d.name, permissions=str(permissions), hoist=d.chance(), color=d.one(0, 255))}


def plugin_code(d):
    """It does nothing, so only its bot, role and overwrites change."""
    settings = [{"key": "channel", "type": "channel", "label": "Channel"}, {"key": "roles", "type": "list", "of": "role", "label": "Roles"}]
    return {"files": files(d.plugin, permissions=d.some(["VIEW_CHANNEL", "SEND_MESSAGES", "MANAGE_ROLES"], 3), settings=settings)}


def installed_plugin(d):
    return d.one(*(one["id"] for one in d.call(d.administrator, "GET", "/admin/plugins")["plugins"] if not one["bundled"]))


def plugin_change(d):
    consent = d.one(*(one["consent"] for one in d.call(d.owner, "GET", "/guilds/{guild}/plugins") if one["id"] == d.plugin))
    return {"enabled": d.chance(0.8), "consent": consent, "settings": {"channel": d.channel, "roles": d.some(d.ids("role"))}}


def channel(kind):
    def body(d):
        tags = {"available_tags": [named(d), named(d)]} if kind == 15 else {}
        private = {"permission_overwrites": [overwrite(d)]} if d.chance(0.2) else {}
        return {"name": d.name, "type": kind, "parent_id": None if kind == 4 else d.one(None, *d.ids("category")), **tags, **private}
    return body


def tags(d):
    forum = next(one["id"] for one in (*d.within, d.thing) if one["kind"] == "forum")
    return d.some(d.call(d.owner, "GET", f"/channels/{forum}")["available_tags"])


def applied_tags(d):
    return {"applied_tags": [one["id"] for one in tags(d)]}


def event(d):
    where = d.one({"entity_type": 3, "entity_metadata": {"location": "The park"}},
                  *({"entity_type": 2, "channel_id": id} for id in d.ids("voice")), *({"entity_type": 1, "channel_id": id} for id in d.ids("stage")))
    rule = {"recurrence_rule": {"frequency": 3, "by_weekday": list(range(7))}} if d.chance(0.7) else {}
    return {"name": d.name, "scheduled_start_time": TOMORROW, "scheduled_end_time": LATER, **where, **rule}


def rule(d):
    action = d.one({"type": 1}, {"type": 2, "metadata": {"channel_id": d.text}})
    return {"name": d.name, "event_type": 1, "trigger_type": 1, "enabled": True, "actions": [action], "exempt_roles": d.some(d.ids("role")),
            "trigger_metadata": {"keyword_filter": ["casino"]}}


def screening(d):
    question = [{"field_type": "PARAGRAPH", "label": "Why?"}] if d.chance() else []
    return {"enabled": d.chance(), "form_fields": [{"field_type": "TERMS", "values": ["Be kind."]}, *question]}


def application(d):
    """Somebody follows an invite into a guild with screening, and fills in its form."""
    if "MEMBER_VERIFICATION_GATE_ENABLED" not in d.call(d.owner, "GET", "/guilds/{guild}")["features"]:
        raise Nothing
    pending = {one["user"]["id"] for one in d.call(d.owner, "GET", "/guilds/{guild}/members?limit=100") if one.get("pending")}
    d.by = d.one(*(one for one in d.world.people() if one.id in pending or one not in d.members))
    d.call(d.by, "POST", f"/invites/{invite(d)}")
    fields = d.call(d.owner, "GET", "/guilds/{guild}/member-verification")["form_fields"]
    return {"form_fields": [{**one, "response": one["field_type"] == "TERMS" or "Because"} for one in fields]}


def invite(d):
    return d.call(d.owner, "POST", f"/channels/{d.text}/invites", {})["code"]


def onboarding(d):
    options = [{"title": d.name, "role_ids": d.some(d.ids("role"), 1), "channel_ids": [d.text]} for _ in range(2)]
    return {"enabled": d.chance(0.8), "default_channel_ids": [d.text], "prompts": [{"title": "Which?", "options": options}]}


def onboarding_responses(d):
    prompt = d.one(*d.call(d.by, "GET", "/guilds/{guild}/onboarding")["prompts"])
    return {"onboarding_responses": [d.one(*prompt["options"])["id"]]}


def notifications(d):
    overrides = [{"channel_id": id, "muted": d.chance(), "message_notifications": d.one(0, 1, 2, 3)} for id in d.some(d.ids("text thread category"))]
    return d.part(muted=d.chance(0.3), message_notifications=d.one(0, 1, 2), suppress_everyone=d.chance(), channel_overrides=overrides)


def related(d, kind):
    return [one["id"] for one in d.call(d.by, "GET", "/users/@me/relationships") if one["type"] == kind]


def group(d):
    if len(friends := related(d, 1)) < 2:
        raise Nothing
    return {"recipients": d.random.sample(friends, 2)}


def visitor(answer):
    user = answer["user"]
    return {"account": user["id"], "person": User(user["username"], user["id"], answer["token"])}


def totp(d):
    d.by.has_tried_factor = True
    d.secret = pyotp.random_base32()
    return {"secret": d.secret, "code": pyotp.TOTP(d.secret).at(int(time.time())), "password": PASSWORD}


def join_token(d):
    """Somebody lets the bot add them to guilds."""
    person = d.outsider
    d.user = person.id
    d.call(d.administrator, "PATCH", f"/applications/{d.bot.id}", {"redirect_uris": [REDIRECT]})
    secret = d.call(d.administrator, "POST", f"/applications/{d.bot.id}/secret")["secret"]
    link = f"/oauth2/authorize?client_id={d.bot.id}&response_type=code&scope=guilds.join&redirect_uri={REDIRECT}"
    form = {"client_id": d.bot.id, "client_secret": secret, "grant_type": "authorization_code", "redirect_uri": REDIRECT,
            "code": parameters(d.call(person, "POST", link, {})["location"])["code"]}
    return {"access_token": d.call(d.anonymous, "POST", "/oauth2/token", data=form)["access_token"]}


def command(d):
    return {"name": d.name, "description": "Text"}


def interaction(d):
    return {"type": 2, "application_id": d.bot.id, "channel_id": d.channel, "data": {"id": d.one(*d.world.all("command"))["id"]}}


def callback(d):
    heard = d.world.cache.interactions
    heard.clear()
    d.call(d.member, "POST", "/interactions", interaction(d))
    with suppress(RuntimeError):
        latest = wait_for("the interaction", lambda: heard, 1)[-1]
        d.interaction, d.token = latest.id, latest.token
    return {"type": 4, "data": message(d)}


def in_voice(d, person=None):
    """Lets somebody join the channel, and returns their id."""
    person = person or d.online
    d.world.note(f"{person} joins voice {d.channel}")
    if not person.tab.ask("join", d.thing.get("guild"), d.channel):
        raise Nothing
    return person.id


def caller(d):
    return in_voice(d, d.by)


def send(d, op, data):
    return d.by.tab.ask("send", {"op": op, "d": data})


def join_voice(d):
    return send(d, 4, {"guild_id": d.thing.get("guild"), "channel_id": d.channel, "self_mute": d.chance(), "self_deaf": False})


def set_presence(d):
    d.by.tab.is_idle = d.chance(0.1)
    return send(d, 3, {"status": "idle" if d.by.tab.is_idle else "online", "activities": [], "afk": d.by.tab.is_idle})


def open_tab(d):
    d.by.tab = Tab(d.world.host, d.by, d.node)
    d.by.tab.ask("show", d.channel)


def reconnect(d):
    # A session that breaks before READY has no id, so its client could not end it.
    if not d.by.tab.ask("hasSession"):
        return False
    d.by.tab.lead(d.node)
    d.by.tab.do("cut")


def remote(d):
    return d.one(*d.call(d.by, "GET", "/users/@me/remotes")["remotes"])["id"]


def remote_link(d):
    return urlencode(link_of(d.world.cluster.other.url, "verifier"))


def redemption(d):
    """A sign-in to the other server, which then has another count for everybody."""
    location = d.call(d.by, "POST", f"/oauth2/remote/authorize?{remote_link(d)}", {"authorize": True, "counts": True})["location"]
    d.world.cluster.other.mentions += 1
    return {"client_id": d.world.cluster.other.url, "code": query_of(location)["code"], "code_verifier": "verifier", "counts_token": "t" * 43}
