"""The driver's random bodies and values that several files share. Most are functions of a `Draw`."""
import base64
from datetime import datetime, timedelta, timezone

from driver.world import Nothing
from harness.pictures import png

ADMINISTRATOR, VIEW_CHANNEL, SEND, MANAGE_MESSAGES, READ_HISTORY, MENTION_EVERYONE, CONNECT, MANAGE_THREADS = (
    1 << bit for bit in (3, 10, 11, 13, 16, 17, 20, 34))
# Nothing becomes due during a run, so that answers change only by operations.
TOMORROW, LATER = ((datetime.now(timezone.utc) + timedelta(hours=hours)).isoformat(timespec="seconds") for hours in (20, 22))


def named(d):
    return {"name": d.name}


def picture(d):
    return "data:image/png;base64," + base64.b64encode(png(d.random.randint(1, 8), 8)).decode()


def message(d):
    mentions = [f"<@{one.id}>" for one in d.members] + [f"<@&{id}>" for id in d.ids("role")] + ["@everyone", "@here"]
    return {"content": " ".join(["casino" if d.chance(0.02) else "hello", *d.some(mentions)])}


def overwrite(d):
    id, kind = d.one((d.guild, 0), (d.member.id, 1), (d.member.id, 1), (d.bot.id, 1), *((id, 0) for id in d.ids("role")))
    deny = d.one(0, VIEW_CHANNEL, VIEW_CHANNEL, READ_HISTORY, SEND | CONNECT)
    d.overwrite = id
    return {"id": id, "type": kind, "deny": str(deny),
            "allow": str(sum(d.some([VIEW_CHANNEL, READ_HISTORY, MANAGE_THREADS, MENTION_EVERYONE])) & ~deny)}


def tags(d):
    forum = next(one["id"] for one in (*d.within, d.thing) if one["kind"] == "forum")
    return d.some(d.call(d.owner, "GET", f"/channels/{forum}")["available_tags"])


def applied_tags(d):
    return {"applied_tags": [one["id"] for one in tags(d)]}


def invite(d):
    return d.call(d.owner, "POST", f"/channels/{d.text}/invites", {"temporary": d.chance(0.3)})["code"]


def related(d, kind):
    return [one["id"] for one in d.call(d.by, "GET", "/users/@me/relationships") if one["type"] == kind]


def in_voice(d, person=None):
    """Lets somebody join the channel, and returns their id."""
    person = person or d.online
    d.world.note(f"{person} joins voice {d.channel}")
    if not person.tab.ask("join", d.thing.get("guild"), d.channel):
        raise Nothing
    return person.id


def caller(d):
    return in_voice(d, d.by)


def key(name, field="id"):
    return lambda answer: {name: answer[field]}


def own_id(d):
    return d.id


def bot_id(d):
    return d.bot.id


def member_or_bot(d):
    return d.bot.id if d.chance(0.15) else d.member.id
