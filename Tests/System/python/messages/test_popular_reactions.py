"""A message with more reactions than its channel reads at once."""
from concurrent.futures import ThreadPoolExecutor

from harness.machine import sql
from harness.settling import settle

ADD_REACTIONS = 1 << 6


def test_a_popular_message_knows_who_has_reacted(club, cluster):
    owner, member = club.owner, club.member
    message = owner.send(club.channel, "Rules")["id"]
    path = f"/channels/{club.channel}/messages/{message}/reactions"
    owner.put(f"{path}/🎉/@me")
    sql(cluster.database, f"""INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)
        SELECT {club.channel}, {message}, n, -1, false, '✅' FROM generate_series(1, 300) n""")

    def stored():
        settle(cluster)
        return sql(cluster.database, f"SELECT emoji, count(*) FROM reactions WHERE message_id = {message} GROUP BY 1 ORDER BY 2").split()

    # Joining a reaction needs no permission, and beginning one does.
    owner.put(f"/channels/{club.channel}/permissions/{member.id}", {"type": 1, "deny": str(ADD_REACTIONS)})
    assert member.refusal("PUT", f"{path}/👍/@me") == (403, 50013)
    session = owner.connect()
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda person: person.put(f"{path}/✅/@me"), [member, owner] * 3))
    assert stored() == ["🎉|1", "✅|302"]
    for _ in range(2):
        member.delete(f"{path}/✅/@me")
    owner.delete(f"{path}/🎉/@me")
    assert member.refusal("PUT", f"{path}/🎉/@me") == (403, 50013)
    assert stored() == ["✅|301"]

    owner.delete(f"{path}/✅")
    session.expect("MESSAGE_REACTION_REMOVE_EMOJI", message_id=message)
    events = [one["t"] for one in session.passed if one["t"].startswith("MESSAGE_REACTION")]
    assert events == ["MESSAGE_REACTION_ADD"] * 2 + ["MESSAGE_REACTION_REMOVE"] * 2
    assert stored() == []
