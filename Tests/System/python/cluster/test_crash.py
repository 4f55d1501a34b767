"""What a killed node leaves to its next run."""
import signal
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.client import Client, until
from harness.database import sql
from harness.holds import Hold
from harness.moderation import BLOCKED, refused, rule
from harness.owners import guild_on
from harness.settling import settle


def community(node):
    owner, member = Client(node.url).register(), Client(node.url).register()
    guild, channel = guild_on(node, owner)
    owner.invite(member, channel)
    return owner, member, guild, channel


def restart(node):
    node.end(signal.SIGKILL)
    node.start()


def crash_during(hold, cluster):
    hold.until_reached()
    cluster.nodes[0].end(signal.SIGKILL)
    sql(cluster, "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE application_name LIKE 'flux/%'")
    hold.release()
    cluster.nodes[0].start()
    settle(cluster)


def test_ids_follow_the_clock_in_a_crash_loop(own_cluster):
    cluster = own_cluster(1)
    [node] = cluster.nodes
    owner, member, _, channel = community(node)
    owner.patch(f"/channels/{channel}", {"rate_limit_per_user": 1})
    ids = [int(owner.send(channel, "first")["id"])]
    for _ in range(3):
        # Until slow mode has ended by the last id's own time.
        until(lambda: time.time() * 1000 > (ids[-1] >> 22) + 1420070401000)
        restart(node)
        before = int(time.time() * 1000)
        ids.append(int(member.send(channel, "back")["id"]))
        assert before <= (ids[-1] >> 22) + 1420070400000 <= time.time() * 1000
    assert ids == sorted(ids) and len({id >> 12 & 1023 for id in ids}) == 4
    assert cluster.slots() == {node.name: 1024}


@pytest.mark.parametrize("step", ["UPDATE ON members", "INSERT ON messages", "DELETE ON outbox"])
def test_the_actions_of_a_rule_are_carried_out_once(own_cluster, step):
    cluster = own_cluster(1)
    [node] = cluster.nodes
    owner, member, guild, channel = community(node)
    actions = [{"type": 1}, {"type": 2, "metadata": {"channel_id": channel}}, {"type": 3, "metadata": {"duration_seconds": 600}}]
    owner.post(f"/guilds/{guild}/auto-moderation/rules", rule(actions, keyword_filter=["rude"]))
    settle(cluster)
    hold = Hold(cluster, step)
    assert refused(member, channel, "rude") == BLOCKED
    crash_during(hold, cluster)
    assert owner.get(f"/guilds/{guild}/members/{member.id}")["communication_disabled_until"]
    [alert] = owner.get(f"/channels/{channel}/messages")
    assert alert["embeds"][0]["description"] == "rude" and "key" not in alert["embeds"][0]
    entries = owner.get(f"/guilds/{guild}/audit-logs?user_id={member.id}")["audit_log_entries"]
    assert sorted(entry["action_type"] for entry in entries) == [143, 144, 145]


@pytest.mark.parametrize("is_stored", [False, pytest.param(True, marks=pytest.mark.long)])
def test_what_a_guild_asks_of_a_channel_is_done_once(own_cluster, is_stored):
    cluster = own_cluster(1)
    owner, _, guild, channel = community(cluster.nodes[0])
    owner.patch(f"/guilds/{guild}", {"system_channel_id": channel, "system_channel_flags": 0})
    news = owner.post(f"/guilds/{guild}/channels", {"name": "news", "type": 5})["id"]
    messages, invite = f"/channels/{channel}/messages", owner.post(f"/channels/{channel}/invites", {})["code"]
    for who, path, body in [(Client(owner.url).register(), f"/invites/{invite}", {}),
                            (owner, f"/channels/{news}/followers", {"webhook_channel_id": channel}),
                            (owner, f"{messages}/{owner.send(channel, 'first')['id']}/threads", {"name": "Plans"})]:
        settle(cluster)
        hold = Hold(cluster, "DELETE ON outbox", when=f"OLD.target_key = {guild}") if is_stored else Hold(cluster, "INSERT OR UPDATE ON messages")
        with ThreadPoolExecutor() as pool:
            pool.submit(who.post, path, body)
            crash_during(hold, cluster)
    assert [(one["type"], one["flags"]) for one in owner.get(messages)] == [(12, 0), (7, 0), (0, 32)]


def test_own_messages_are_read_after_a_crash_unless_they_were_marked_unread(own_cluster):
    cluster = own_cluster(1)
    owner, member, guild, channel = community(cluster.nodes[0])
    other = owner.post(f"/guilds/{guild}/channels", {"name": "other"})["id"]
    direct = member.post("/users/@me/channels", {"recipient_id": owner.id})["id"]
    first = member.send(other, "one")["id"]
    settle(cluster)
    second = member.send(other, "two")["id"]
    restart(cluster.nodes[0])
    assert sql(cluster, f"SELECT last_message_id FROM read_states WHERE user_id = {member.id} AND channel_id = {other}") == second
    member.post(f"/channels/{other}/messages/{first}/ack", {"manual": True})
    last = {place: member.send(place, "three")["id"] for place in (channel, direct)}
    restart(cluster.nodes[0])
    marks = {entry["id"]: entry["last_message_id"] for entry in member.connect().ready["read_state"]["entries"]}
    assert marks == {other: first, **last}


@pytest.mark.long
def test_marks_survive_a_crash_of_postgres_during_their_commit(own_cluster):
    cluster = own_cluster(1)
    owner, member, guild, channel = community(cluster.nodes[0])
    other = owner.post(f"/guilds/{guild}/channels", {"name": "other"})["id"]
    read = owner.send(other, "one")["id"]
    session = member.connect()
    hold = Hold(cluster, "INSERT ON read_states")
    with ThreadPoolExecutor() as pool:
        acked = pool.submit(member.post, f"/channels/{other}/messages/{read}/ack", {})
        hold.until_reached()
        sent = pool.submit(member.send, channel, "two")
        session.expect("MESSAGE_CREATE", content="two")
        former = cluster.kill_postgres(signal.SIGQUIT)
        until(lambda: cluster.postmaster() not in (None, former))
        hold.release()
    acked.result()
    session.expect("MESSAGE_ACK", message_id=read)
    marks = {entry["id"]: entry["last_message_id"] for entry in member.connect().ready["read_state"]["entries"]}
    assert marks == {other: read, channel: sent.result()["id"]}


@pytest.mark.long
def test_own_messages_are_read_although_their_author_cannot_be_loaded(own_cluster):
    cluster = own_cluster(1)
    _, member, _, channel = community(cluster.nodes[0])
    settle(cluster)
    restart(cluster.nodes[0])
    sql(cluster, "ALTER TABLE relationships RENAME TO away")
    last = member.send(channel, "one")["id"]
    assert sql(cluster, f"SELECT last_message_id FROM read_states WHERE user_id = {member.id} AND channel_id = {channel}") == last
