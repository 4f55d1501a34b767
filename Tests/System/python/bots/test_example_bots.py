"""The bots in examples/, each with only the permissions that it asks for."""
import pytest
from harness.invoker import Invoker, options, running

pytestmark = pytest.mark.long


def install(club, permissions):
    bot = club.owner.make_bot(club.guild, permissions)
    return bot, Invoker(club.owner, bot, club.channel), Invoker(club.member, bot, club.channel)


def test_the_welcome_bot_greets_and_gives_roles(club, person):
    bot, owner, member = install(club, 1 << 28)
    guild = f"/guilds/{club.guild}"
    role = club.owner.post(f"{guild}/roles", {"name": "Hikers"})["id"]
    club.owner.patch(guild, {"system_channel_id": club.channel})
    with running("discord", "examples/welcome_bot.py", bot):
        newcomer = person()
        club.owner.invite(newcomer, club.channel)
        member.expect("MESSAGE_CREATE", content=f"Welcome to **Club**, <@{newcomer.id}>!")
        assert member.commands() == {}
        message = owner.answer(owner.run("roles", options(text="Choose", role=role)))

        def roles_after_press():
            member.answer(member.press(message, f"role:{role}"))
            return club.owner.get(f"{guild}/members/{club.member.id}")["roles"]

        assert [roles_after_press(), roles_after_press()] == [[role], []]
        club.owner.patch(f"{guild}/roles/{role}", {"permissions": "4"})
        assert roles_after_press() == []


def test_the_poll_bot_keeps_votes_over_a_restart(club, tmp_path):
    bot, owner, member = install(club, 0)
    with running("discord", "examples/poll_bot.py", bot, cwd=tmp_path):
        assert "2 to 25" in owner.answer(owner.submit(owner.run("ballot"), question="Where?", answers="Lake"))["content"]
        message = owner.answer(owner.submit(owner.run("ballot"), question="Where?", answers="Lake\nHill"))
        vote, close = (row["components"][0]["custom_id"] for row in message["components"])
        for voter, answer in [(member, "Lake"), (member, "Hill"), (owner, "Hill")]:
            assert voter.answer(voter.press(message, vote, values=[answer]))["flags"] == 64
    with running("discord", "examples/poll_bot.py", bot, cwd=tmp_path):
        assert "Only its author" in member.answer(member.press(message, close))["content"]
        owner.press(message, close)
        assert member.expect("MESSAGE_UPDATE", id=message["id"], components=[])["content"] == "**Where?**\n- Hill: 2\n- Lake: 0"


def test_the_moderation_bot_warns_and_purges(club, tmp_path):
    bot, owner, member = install(club, 1 << 40 | 1 << 13)
    for author, text in [(club.member, "buy"), (club.owner, "stop"), (club.member, "buy more")]:
        author.send(club.channel, text)
    with running("discord", "examples/moderation_bot.py", bot, cwd=tmp_path):
        assert member.commands() == {}
        assert owner.complete("warn", "reason", "sp") == ["Spam", "Spoilers"]
        for is_third in (False, False, True):
            owner.answer(owner.run("warn", options(member=club.member.id, reason="Spam")))
            member.expect("MESSAGE_CREATE", content="You were warned in Club: Spam")
            assert bool(club.owner.get(f"/guilds/{club.guild}/members/{club.member.id}")["communication_disabled_until"]) == is_third
        assert owner.answer(owner.run("Show warnings", target_id=club.member.id))["content"].count("Spam") == 3
        assert owner.answer(owner.run("purge", options(count=3, author=club.member.id)))["content"] == "Deleted: 2."
        assert [one["content"] for one in club.owner.get(f"/channels/{club.channel}/messages")] == ["stop"]
