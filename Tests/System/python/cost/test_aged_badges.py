"""READY's badges on an old server equal those that plain SQL finds in the messages (protocol 9.2)."""
import json
import os

import pytest
from harness.client import Client
from harness.messages import say
from large_demo import Workshop, large_demo, sign_in_members

pytestmark = [pytest.mark.standalone, pytest.mark.long]

BADGES = """
    WITH counts AS (
        SELECT m.channel_id, least(count(*), 1000) AS count FROM messages m JOIN channels c ON c.id = m.channel_id
        LEFT JOIN members p ON p.guild_id = c.guild_id AND p.user_id = {user}
        LEFT JOIN read_states r ON r.channel_id = c.id AND r.user_id = {user}
        WHERE m.id > coalesce(r.last_message_id, 0) AND m.deleted_seq IS NULL AND m.author_id <> {user}
            AND m.author_id NOT IN (SELECT other_id FROM relationships WHERE user_id = {user} AND own_blocks)
            AND ({user} = ANY (c.recipients) OR to_timestamp(((m.id >> 22) + 1420070400000) / 1000.0) >= p.joined_at
                AND (m.mention_everyone OR {user} = ANY (m.mentions) OR m.mention_roles && p.roles))
        GROUP BY 1)
    SELECT coalesce(jsonb_object_agg(c.id, jsonb_build_array(coalesce(r.last_message_id, 0)::text, coalesce(count, 0))), '{{}}')
    FROM channels c LEFT JOIN threads t USING (id) LEFT JOIN counts ON counts.channel_id = c.id
    LEFT JOIN read_states r ON r.channel_id = c.id AND r.user_id = {user}
    WHERE coalesce(t.parent_id, c.id) IN ({visible}) AND ((t.archived AND t.changed_at < now() - interval '30 days') IS NOT TRUE
            OR t.id IN (SELECT thread_id FROM thread_members WHERE user_id = {user})
                AND EXISTS (SELECT FROM messages WHERE channel_id = c.id AND id > coalesce(r.last_message_id, 0) AND deleted_seq IS NULL))
        AND (r.user_id IS NOT NULL OR c.guild_id IS NULL OR count > 0
            AND (t.id IS NULL OR t.id IN (SELECT thread_id FROM thread_members WHERE user_id = {user})))"""


def compare(workshop, person):
    session = person.connect(watch=[])
    session.socket.close()
    ready = session.ready
    channels = {one["id"]: one for one in ready["private_channels"] + [one for guild in ready["guilds"] for one in guild["channels"]]}
    expected = json.loads(*workshop.column(BADGES.format(user=ready["user"]["id"], visible=",".join(channels))))
    entries = ready["read_state"]["entries"]
    assert sorted((one["id"], [one["last_message_id"], one["mention_count"]]) for one in entries) == sorted(expected.items())
    assert all(one["last_seq"] == channels[one["id"]]["last_seq"] for one in entries if one["last_message_id"] != "0" and one["id"] in channels)
    return sum(count for _, count in expected.values())


def test_badges_equal_a_count_of_the_messages():
    with large_demo(os.environ["FLUX"], "--tenth", count=2) as cluster:
        workshop = Workshop(cluster)
        owner, away, general = workshop.owner, workshop.returning, workshop.channels["general"]
        people = [owner, workshop.regular, away]
        people += [Client(cluster.nodes[n % 2].url, one["access_token"]) for n, one in enumerate(sign_in_members(workshop)[::40])]
        assert sum(compare(workshop, one) for one in people) > 100

        _, edited, *deleted = say(owner, general, *[f"@everyone <@{away.id}> {n}" for n in range(4)])
        before = compare(workshop, away)
        owner.patch(f"/channels/{general}/messages/{edited}", {"content": "never mind"})
        owner.post(f"/channels/{general}/messages/bulk-delete", {"messages": deleted})
        assert compare(workshop, away) == before - 2
        away.put(f"/users/@me/relationships/{owner.id}", {"type": 2})
        assert compare(workshop, away) <= before - 4

        # More mentions than a session reads, and than a badge shows.
        workshop.column(f"UPDATE messages SET mentions = ARRAY[{away.id}] WHERE seq % 3 = 0")
        assert int(*workshop.column(f"SELECT count(*) FROM mentions WHERE target_id = {away.id}")) > 20_000
        workshop.column(f"DELETE FROM read_states WHERE user_id = {away.id} AND channel_id = {general}")
        assert sum(compare(workshop, one) for one in people) > 1000
