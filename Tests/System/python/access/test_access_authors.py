"""The access test for authors: what stops each kind (docs/api/moderation.md#kinds-of-author).

Every case of `AuthorKind` needs an entry in IN_GUILDS or IN_DMS.
"""
import re
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest
from harness.announcements import Press
from harness.client import Client, until
from harness.conversations import befriend, requests, write
from harness.database import sql
from harness.invoker import ROOT, Invoker
from harness.moderation import BLOCKED, refused, rule
from harness.moving import newcomer, prove, texts
from harness.operating import admin
from harness.scheduling import SCHEDULED, schedule
from harness.stickers import upload
from harness.times import later


def sends(who, channel):
    return lambda text: who.request("POST", f"/channels/{channel}/messages", {"content": text})


# Each returns the guild, the author's account if there is one, and a function that writes and waits for the decision.
def member(fixture):
    club = fixture("club")
    return club, club.member.id, sends(club.member, club.channel)


def stranger(fixture):
    club = fixture("club")
    return club, None, sends(fixture("person")(), club.channel)


def scheduled(fixture):
    club = fixture("club")
    # Planned while nothing forbids them.
    plans = {text: schedule(club.member, club.channel, text)["scheduled_message_id"] for text in TEXTS}

    def say(text):
        sql(fixture("cluster"), f"UPDATE scheduled_messages SET send_at = now(), due = now() WHERE id = {plans[text]}")
        until(lambda: all(one["state"] for one in club.member.get(SCHEDULED) if one["scheduled_message_id"] == plans[text]))
    return club, club.member.id, say


def bot(fixture):
    club = fixture("club")
    account = club.owner.make_bot(club.guild, 0)
    return club, account.id, sends(account, club.channel)


def interaction(fixture):
    club = fixture("club")
    account = club.owner.make_bot(club.guild, 0)
    account.post(f"/applications/{account.application}/commands", {"name": "ping", "description": "Pings"})
    events = account.connect()
    Invoker(club.member, account, club.channel).run("ping")
    asked = events.expect("INTERACTION_CREATE")
    account.post(f"/interactions/{asked['id']}/{asked['token']}/callback", {"type": 4, "data": {"content": "pong"}})
    return club, account.id, lambda text: account.request("POST", f"/webhooks/{account.application}/{asked['token']}", {"content": text})


def webhook(fixture):
    club = fixture("club")
    hook = club.owner.post(f"/channels/{club.channel}/webhooks", {"name": "Hook"})
    return club, None, lambda text: Client(club.owner.url).post(f"/webhooks/{hook['id']}/{hook['token']}?wait=true", {"content": text})


def crosspost(fixture):
    press = Press(fixture("person")(), fixture("person")())
    press.follow(press.feed)

    def say(text):
        for one in text, f"after {TEXTS.index(text)}":
            press.editor.post(f"/channels/{press.news}/messages/{press.editor.send(press.news, one)['id']}/crosspost")
        until(lambda: one in texts(press.fan, press.feed))
    return SimpleNamespace(owner=press.fan, guild=press.fan_guild, channel=press.feed), None, say


def over_the_bridge(fixture, claimed=True):
    discord, bridge = fixture("discord"), fixture("bridged")
    bob = discord.add_member("bob")

    def say(text):
        discord.add_message(bridge.talk, bridge.ada, text)
        marker = discord.add_message(bridge.talk, bob, f"after {TEXTS.index(text)}")
        until(lambda: marker["content"] in bridge.here())
    account = prove(newcomer(fixture("target")), discord, bridge.ada).id if claimed else None
    return SimpleNamespace(owner=bridge.owner, guild=discord.id, channel=bridge.talk), account, say


TEXTS = ["plain", "filtered", "timed out", "kicked while timed out", "banned"]
# The texts that arrive. An author without an account tries the first two.
IN_GUILDS = [
    ("member", member, ["plain"]),
    ("scheduled", scheduled, ["plain"]),
    ("stranger", stranger, []),
    ("bot", bot, ["plain", "filtered"]),
    ("interaction", interaction, ["plain", "filtered", "timed out"]),
    ("webhook", webhook, ["plain", "filtered"]),
    ("crosspost", crosspost, ["plain"]),
    ("bridged", over_the_bridge, ["plain"]),
    ("bridged", lambda fixture: over_the_bridge(fixture, claimed=False), ["plain"]),
]


def outside_bot(club, owner):
    return owner.make_bot(owner.post("/guilds", {"name": "Elsewhere"})["id"])


# Each makes a person's author, and says whether it is treated as that person.
IN_DMS = [
    ("stranger", lambda club, owner: owner, True),
    ("outsideBot", outside_bot, True),
    ("bot", lambda club, owner: club.owner.make_bot(club.guild, 0), False),
]


def test_every_kind_has_an_entry():
    source = (ROOT / "Sources/Engine/Core/Moderation/AuthorKind.swift").read_text()
    kinds = {kind for line in re.findall(r"^    case (.+)", source, re.M) for kind in line.split(", ")}
    assert kinds == {entry[0] for entry in IN_GUILDS + IN_DMS}


@pytest.mark.parametrize(("author", "arriving"), [
    pytest.param(*rest, id=kind, marks=[pytest.mark.standalone] * (kind == "bridged")) for kind, *rest in IN_GUILDS])
def test_in_a_guild(request, author, arriving):
    club, account, say = author(request.getfixturevalue)
    owner, guild = club.owner, f"/guilds/{club.guild}"
    owner.post(f"{guild}/auto-moderation/rules", rule(keyword_filter=["filtered"]))
    say("plain")
    say("filtered")
    if account:
        owner.patch(f"{guild}/members/{account}", {"communication_disabled_until": later()})
        say("timed out")
        owner.delete(f"{guild}/members/{account}")
        say("kicked while timed out")
        owner.put(f"{guild}/bans/{account}", {})
        say("banned")
    assert [text for text in texts(owner, club.channel) if text in TEXTS] == arriving


@pytest.mark.parametrize(("make", "is_held"), [pytest.param(*rest, id=kind) for kind, *rest in IN_DMS])
def test_in_a_dm(club, person, make, is_held):
    ada, owner = club.member, person() if is_held else club.owner
    author = make(club, owner)
    channel = write(author, ada)["id"]
    until(lambda: ada.get("/users/@me/channels"))
    assert requests(ada) == [channel] * is_held
    say, status = sends(author, channel), 403 if is_held else 200
    ada.put(f"/users/@me/relationships/{owner.id}", {"type": 2})
    assert say("blocked").status_code == status
    ada.delete(f"/users/@me/relationships/{owner.id}")
    assert say("unblocked").is_success
    club.owner.put(f"/guilds/{club.guild}/incident-actions", {"dms_disabled_until": later()})
    assert say("paused").status_code == status


def test_an_outside_bot_has_its_owner_s_friends_and_lock(cluster, person):
    owner, friend, other = person(), person(), person()
    befriend(owner, friend)
    author = outside_bot(None, owner)
    channel = write(author, friend)["id"]
    until(lambda: friend.get("/users/@me/channels"))
    assert requests(friend) == []
    admin(cluster.nodes[0], "user", "lock", owner.id)
    assert refused(author, channel, "locked") == author.refusal("POST", "/users/@me/channels", {"recipient_id": other.id}) == (403, 50007)


def test_a_kicked_bot_s_unanswered_dm_becomes_a_request_once(club, person):
    author, silent, talker = club.owner.make_bot(club.guild, 0), club.member, person()
    club.owner.invite(talker, club.channel)
    events = silent.connect()
    channel, answered = write(author, silent)["id"], write(author, talker)["id"]
    talker.send(answered, "Thanks")
    events.expect("CHANNEL_CREATE", id=channel)
    club.owner.delete(f"/guilds/{club.guild}/members/{author.id}")
    with ThreadPoolExecutor(4) as pool:
        assert all(sent.is_success for sent in pool.map(sends(author, channel), "abcd"))
    events.expect("CHANNEL_UPDATE", id=channel, is_message_request=True)
    author.send(answered, "Still here")
    assert (requests(silent), requests(talker)) == ([channel], [])
    silent.put(f"/channels/{channel}/recipients/@me", {})
    author.send(channel, "Accepted")
    assert requests(silent) == []


def test_an_outside_sticker_is_its_sender_s_picture_and_words(club):
    owner, sender, guild = club.owner, club.member, f"/guilds/{club.guild}"
    home = sender.post("/guilds", {"name": "Elsewhere"})["id"]
    source = sender.post(f"/guilds/{home}/channels", {"name": "source"})["id"]
    plain, rude = ([upload(sender, home, name=name)["id"]] for name in ("plain", "rude"))
    owner.post(f"{guild}/auto-moderation/rules", rule(keyword_filter=["rude"]))
    assert refused(sender, club.channel, "", sticker_ids=rude) == BLOCKED
    sender.send(club.channel, "", sticker_ids=plain)
    owner.patch(f"{guild}/safety", {"new_member_minutes": 10})
    forward = {"type": 1, "channel_id": source, "message_id": sender.send(source, "", sticker_ids=plain)["id"]}
    assert refused(sender, club.channel, "", sticker_ids=plain) == refused(sender, club.channel, "", message_reference=forward) == BLOCKED
    sender.send(club.channel, "", sticker_ids=[upload(owner, club.guild, name="rude")["id"]])
