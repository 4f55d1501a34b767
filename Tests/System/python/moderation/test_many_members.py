"""A change to many members is a few events for a lazy session, and an event for each member for the other sessions."""
import signal
from collections import Counter
from types import SimpleNamespace

import pytest
from harness.client import Client, until
from harness.guilds import join, role
from harness.machine import sql
from harness.permissions import BAN, MANAGE_GUILD
from harness.undo import ended, since_now, start

KINDS = UPDATE, REMOVE, BANNED, UNBANNED, REFRESH = (
    "GUILD_MEMBER_UPDATE", "GUILD_MEMBER_REMOVE", "GUILD_BAN_ADD", "GUILD_BAN_REMOVE", "GUILD_MEMBERS_REFRESH")


@pytest.mark.long
def test_lazy_sessions_get_summaries(own_cluster):
    cluster = own_cluster(2)
    owner, fan, moderator, raider = (Client(cluster.nodes[index % 2].url).register() for index in range(4))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    path = f"/guilds/{guild}"
    club = SimpleNamespace(owner=owner, guild=guild, channel=owner.get(f"{path}/channels")[0]["id"])
    staff, fans = role(club, BAN | MANAGE_GUILD), role(club)
    join(club, fan, fans), join(club, moderator, staff), join(club, raider)
    bot = owner.make_bot(guild, 0)
    for node in cluster.nodes[::-1]:
        node.end(signal.SIGTERM)
    sql(cluster.database, f"""INSERT INTO users (id, is_bot, username, discriminator, created_at)
        SELECT n, false, 'fan' || n, '0', now() FROM generate_series(1, 1000) n;
        INSERT INTO members (guild_id, user_id, roles, joined_at) SELECT {guild}, n, ARRAY[{fans}], '2020-01-01' FROM generate_series(1, 1000) n""")
    for node in cluster.nodes:
        node.start()
    lazy = [owner.connect(watch=[club.channel]), moderator.connect(watch=[club.channel])]
    own = [fan.connect(watch=[club.channel]), fan.connect(watch=[]), fan.connect(lazy_members=True)]
    eager, banned = [owner.connect(), moderator.connect(), bot.connect(lazy_members=True)], raider.connect(watch=[club.channel])

    def heard(sessions):
        """The counts of the events since the last call, if they are the same for all of these sessions."""
        mark, found = role(club), []
        for session in sessions:
            while session.expect("GUILD_ROLE_CREATE")["role"]["id"] != mark:
                pass
            found.append(Counter(event["t"] for event in session.passed if event["t"] in KINDS))
            session.passed.clear()
        assert found == found[:1] * len(found)
        return found[0]

    owner.delete(f"{path}/roles/{fans}")
    until(lambda: not sql(cluster.database, f"SELECT 1 FROM members WHERE {fans} = ANY (roles) LIMIT 1"))
    owner.post(f"{path}/deleted/{fans}/restore")
    for session in own:
        assert session.expect(UPDATE, roles=[fans])["user"]["id"] == fan.id
    # The second one comes when all rows have the role.
    for session in *lazy, *own, banned:
        assert [session.expect(REFRESH) for _ in range(2)] == [{"guild_id": guild, "member_count": 1005}] * 2
    assert (heard([*lazy, *own, banned]), heard(eager)) == ({}, {UPDATE: 1001})

    selection = since_now(moderator)
    moderator.post(f"{path}/bulk-ban", {"user_ids": [raider.id, *map(str, range(1, 40))]})
    assert lazy[0].expect(REFRESH)["member_count"] == 965
    assert (heard(lazy[:1]), heard(lazy[1:] + own), heard(eager)) == ({}, {REFRESH: 1}, {BANNED: 40, REMOVE: 40})

    assert ended(owner, guild, start(owner, guild, **selection)["id"], 120)["status"] == "finished"
    assert (heard(lazy + own), heard(eager)) == ({REFRESH: 1}, {UNBANNED: 40})

    moderator.post(f"{path}/bulk-ban", {"user_ids": ["100", "101"]})
    assert heard(lazy + eager) == {BANNED: 2, REMOVE: 2}
    raider.patch("/users/@me", {"global_name": "Gone"})
    banned.expect("USER_UPDATE"), banned.expect("GUILD_DELETE")
    assert not {event["t"] for event in banned.passed} & set(KINDS)
