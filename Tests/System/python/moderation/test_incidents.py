"""The defences against a raid that Discord has: paused invites and direct messages, and the rules for spam and preset words."""

import pytest
from harness.client import until
from harness.conversations import befriend, direct
from harness.errors import fields
from harness.guilds import join, role
from harness.moderation import BLOCKED, log, refused, rule
from harness.permissions import BAN
from harness.times import later


def test_paused_invites(club, person):
    owner, guest, path = club.owner, person(), f"/guilds/{club.guild}/incident-actions"
    invite, events = "/invites/" + owner.post(f"/channels/{club.channel}/invites", {})["code"], club.member.connect()
    assert events.ready["guilds"][0]["incidents_data"] is None
    assert club.member.refusal("PUT", path, {}) == (403, 50013)
    for value in later(hours=25), "soon":
        assert fields(owner, "PUT", path, {"invites_disabled_until": value}) == ["invites_disabled_until"]
    paused = owner.put(path, {"invites_disabled_until": later(hours=24)})
    assert paused["invites_disabled_until"] and paused["dms_disabled_until"] is None
    assert events.expect("GUILD_UPDATE")["incidents_data"] == owner.put(path, {}) == paused
    assert log(club, action_type=1)[0]["changes"] == [{"key": "invites_disabled_until", "new_value": paused["invites_disabled_until"]}]
    assert guest.refusal("POST", invite, {})[0] == 403
    owner.put(path, {"invites_disabled_until": later(seconds=0.3)})
    until(lambda: guest.request("POST", invite, {}).is_success)


@pytest.mark.long
def test_paused_direct_messages(club, person):
    owner, member, path = club.owner, club.member, f"/guilds/{club.guild}/incident-actions"
    raiders, friend, partner = [join(club, person()) for _ in range(4)], join(club, person()), join(club, person())
    moderator, bot = join(club, person(), role(club, BAN)), owner.make_bot(club.guild, 0)
    befriend(member, friend)
    member.send(direct(member, partner), "hello")
    for one in raiders:
        one.send(direct(one, member), "before")

    owner.put(path, {"dms_disabled_until": later(hours=1)})
    raiders[0].delete(f"/users/@me/guilds/{club.guild}")
    for one in raiders:
        assert refused(one, direct(one, member), "during") == (403, 50007)
    for one in friend, partner, moderator, owner, bot:
        one.send(direct(one, member), "during")
    for one in moderator, bot:
        friend.send(direct(friend, one), "during")
    owner.put(path, {"dms_disabled_until": None})
    for one in raiders:
        one.send(direct(one, member), "after")

    owner.put(path, {"dms_disabled_until": later(seconds=2)})
    until(lambda: raiders[1].request("POST", f"/channels/{direct(raiders[1], member)}/messages", {"content": "later"}).is_success)


def test_the_rule_for_spam(club):
    owner, member, rules = club.owner, club.member, f"/guilds/{club.guild}/auto-moderation/rules"
    assert fields(owner, "POST", rules, rule([{"type": 3, "metadata": {"duration_seconds": 5}}], trigger=3)) == ["actions"]
    assert owner.post(rules, rule(trigger=3))["trigger_metadata"] == {}
    assert fields(owner, "POST", rules, rule(trigger=3)) == ["trigger_type"]
    for text in "FREE **nitro** https://example.org/gift", "@everyone look https://example.org":
        assert refused(member, club.channel, text) == BLOCKED
    for text in "free nitro is a scam", "https://example.org", "@everyone hello", *["lol"] * 6, *["buy my mixtape"] * 4:
        last = member.send(club.channel, text)
    assert refused(member, club.channel, "Buy my  MIXTAPE") == BLOCKED
    member.patch(f"/channels/{club.channel}/messages/{last['id']}", {"content": "buy my mixtape"})
    first, second = (owner.post(f"/guilds/{club.guild}/channels", {"name": name})["id"] for name in "ab")
    for channel in first, second:
        member.send(channel, "join my server")
    assert refused(member, club.channel, "join my server") == BLOCKED


def test_the_rule_for_preset_words(club):
    owner, member, rules = club.owner, club.member, f"/guilds/{club.guild}/auto-moderation/rules"
    assert fields(owner, "POST", rules, rule(trigger=4, presets=[4])) == ["trigger_metadata"]
    made = owner.post(rules, rule(trigger=4, presets=[1, 3], allow_list=["bastard sword", *(f"w{n}" for n in range(999))]))
    assert made["trigger_metadata"]["presets"] == [1, 3]
    for text in "you BASTARD", "bull**shit**", "retarded":
        assert refused(member, club.channel, text) == BLOCKED
    for text in "a bastard sword", "Scunthorpe's shiitake class is spicy", "en retard", "porn":
        member.send(club.channel, text)
    owner.patch(f"{rules}/{made['id']}", {"trigger_metadata": {"presets": [2]}})
    assert refused(member, club.channel, "porn") == BLOCKED
    member.send(club.channel, "bullshit")
