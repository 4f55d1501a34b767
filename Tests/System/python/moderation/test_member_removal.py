"""Bulk bans, prunes, and the removal of a bot as an integration."""
import signal
from types import SimpleNamespace

import pytest
from harness.client import Client
from harness.errors import fields
from harness.guilds import join, members, role
from harness.machine import sql
from harness.moderation import listening_bot, log
from harness.permissions import BAN, KICK, MANAGE_GUILD
from harness.settling import settle


@pytest.mark.quick
def test_a_bulk_ban(club, person):
    owner, member, path = club.owner, club.member, f"/guilds/{club.guild}/bulk-ban"
    high, staff = role(club), role(club, BAN)
    senior, moderator, raider, stranger = join(club, person(), high), join(club, person(), staff), join(club, person()), person()
    assert moderator.refusal("POST", path, {"user_ids": [member.id]}) == (403, 50013)
    owner.patch(f"/guilds/{club.guild}/roles/{staff}", {"permissions": str(BAN | MANAGE_GUILD)})
    for body in {}, {"user_ids": []}, {"user_ids": ["x"]}, {"user_ids": list(range(1, 202))}:
        assert fields(moderator, "POST", path, body) == ["user_ids"]
    for one in member, raider, senior:
        one.send(club.channel, "hello")
        owner.put(f"/channels/{club.channel}/permissions/{one.id}", {"type": 1, "allow": "8192"})
    thread = owner.post(f"/channels/{club.channel}/threads", {"name": "more", "type": 11})["id"]
    for one in member, raider:
        one.put(f"/channels/{thread}/thread-members/@me")
    bot, session = listening_bot(club), raider.connect()

    banned, failed = [member.id, raider.id, stranger.id], [owner.id, senior.id, moderator.id, "1"]
    answer = moderator.post(path, {"user_ids": banned + failed, "delete_message_seconds": 60}, headers={"X-Audit-Log-Reason": "raid"})
    assert answer == {"banned_users": banned, "failed_users": failed}
    assert raider.refusal("POST", f"/channels/{club.channel}/messages", {"content": "again"}) == (403, 50001)
    session.expect("GUILD_DELETE", id=club.guild)
    assert [bot.expect("GUILD_BAN_ADD")["user"]["id"] for _ in banned] == banned
    assert bot.expect("THREAD_MEMBERS_UPDATE")["removed_member_ids"] == [member.id, raider.id]
    assert [one["author"]["id"] for one in owner.get(f"/channels/{club.channel}/messages") if one["type"] == 0] == [senior.id]
    assert [one["id"] for one in owner.get(f"/channels/{club.channel}")["permission_overwrites"]] == [senior.id]
    assert [(one["action_type"], one["target_id"], one["reason"]) for one in log(club, user_id=moderator.id, after=0)] == [
        (22, one, "raid") for one in banned]
    assert moderator.refusal("POST", path, {"user_ids": banned}) == (400, 500000)


@pytest.mark.long
def test_a_prune_removes_only_the_inactive(own_cluster):
    cluster = own_cluster(1)
    node = cluster.nodes[0]
    owner, moderator, away, lately, back, logged_out, hidden, newcomer, tagged, trusted, senior = (
        Client(node.url).register() for _ in range(11))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    club = SimpleNamespace(owner=owner, guild=guild, channel=owner.get(f"/guilds/{guild}/channels")[0]["id"])
    high, staff, tag, other = role(club), role(club, KICK | MANAGE_GUILD), role(club), role(club)
    for one, *roles in (moderator, staff), (tagged, tag), (trusted, tag, other), (senior, high):
        join(club, one, *roles)
    for one in away, lately, back, logged_out, hidden:
        join(club, one)
    bot, path = owner.make_bot(guild, 0), f"/guilds/{guild}/prune"
    node.end(signal.SIGTERM)
    sql(cluster.database, f"""
        UPDATE members SET joined_at = now() - interval '60 days';
        INSERT INTO users (id, is_bot, username, discriminator, created_at)
            SELECT n, false, 'u' || n, '0', now() FROM generate_series(1000, 2199) n;
        INSERT INTO members (guild_id, user_id, joined_at) SELECT {guild}, n, now() - interval '60 days' FROM generate_series(1000, 2199) n""")
    node.start()
    join(club, newcomer)
    hidden.connect(presence={"status": "invisible"})
    # This loads their actor, which the prune has to tell.
    away.put(f"/users/@me/notes/{owner.id}", {"note": "Owner"})
    sql(cluster.database, f"""
        UPDATE last_seen SET seen_at = now() - interval '40 days';
        UPDATE last_seen SET seen_at = now() - interval '10 days' WHERE user_id = {lately.id}""")
    for one in back, logged_out:
        one.token = one.post("/auth/login", {"login": one.name, "password": one.password, "return_token": True})["token"]
    logged_out.post("/auth/logout")
    sql(cluster.database, "DELETE FROM logins WHERE ended_at IS NOT NULL")

    assert back.refusal("GET", path + "?days=0") == back.refusal("POST", path, {}) == (403, 50013)
    assert fields(moderator, "GET", path + "?days=31") == fields(moderator, "POST", path, {"days": 0}) == ["days"]
    assert fields(moderator, "GET", path + "?include_roles=x") == fields(moderator, "POST", path, {"include_roles": [1]}) == ["include_roles"]
    for query, count in ("", 2), ("days=30", 1), (f"days=30&include_roles={tag},{high}", 2), (f"include_roles={tag}&include_roles={other}", 4):
        assert moderator.get(f"{path}?{query}") == {"pruned": 1200 + count}, query

    events, tab = bot.connect(), owner.connect(watch=[club.channel])
    assert moderator.post(path, {"days": 30, "include_roles": [tag, high], "reason": "tidy"}) == {"pruned": 1202}
    assert members(club) == {one.id for one in (owner, moderator, lately, back, logged_out, hidden, newcomer, trusted, senior, bot)}
    assert events.expect("GUILD_MEMBER_REMOVE")["user"]["id"] == "1000"
    assert [tab.expect("GUILD_MEMBERS_REFRESH")["member_count"] for _ in range(2)] == [212, 10]
    assert "GUILD_MEMBER_REMOVE" not in [event["t"] for event in tab.passed]
    assert away.refusal("GET", f"/channels/{club.channel}/messages") == (403, 50001)
    settle(cluster)
    assert away.connect().ready["guilds"] == []
    assert [(one["action_type"], one["options"], one["reason"]) for one in log(club, user_id=moderator.id, after=0)] == [
        (21, {"delete_member_days": "30", "members_removed": count}, "tidy") for count in ("1000", "202")]
    assert moderator.post(path, {"compute_prune_count": False}) == {"pruned": None}
    assert moderator.post(path, {"compute_prune_count": "false"}) == {"pruned": None}, "as discord.py sends it"
    assert lately.id not in members(club)


def test_a_bot_is_an_integration(club):
    owner, path = club.owner, f"/guilds/{club.guild}/integrations"
    watcher, bot = listening_bot(club), owner.make_bot(club.guild)
    created = watcher.expect("INTEGRATION_CREATE", id=bot.id)
    watcher.expect("GUILD_INTEGRATIONS_UPDATE", guild_id=club.guild)
    assert {**owner.get(path)[1], "guild_id": club.guild} == created
    assert (created["type"], created["application"]["bot"]["id"]) == ("discord", bot.id)
    own, _ = (who.post(f"/channels/{club.channel}/webhooks", {"name": "Hook"})["id"] for who in (owner, bot))

    assert club.member.refusal("DELETE", f"{path}/{bot.id}") == (403, 50013)
    assert owner.refusal("DELETE", f"{path}/{club.member.id}") == (404, 10005)
    owner.delete(f"{path}/{bot.id}")
    assert watcher.expect("INTEGRATION_DELETE") == {"id": bot.id, "application_id": bot.id, "guild_id": club.guild}
    assert bot.refusal("GET", f"/guilds/{club.guild}") == (403, 50001)
    assert [one["id"] for one in owner.get(f"/guilds/{club.guild}/webhooks")] == [own]
    assert [one["target_id"] for one in log(club, action_type=82)] == [bot.id]
