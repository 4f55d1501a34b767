"""What waits in the queue of pushes, and what is checked when it leaves."""
import json
import signal
import socket
from pathlib import Path

import pytest
from harness.client import TIMEOUT, Client, until
from harness.machine import sql
from harness.operating import metric
from harness.push import PATH, log_in_again

IDLE = {"status": "idle", "since": None, "afk": True, "activities": []}


def wait_until_sent(cluster, person):
    until(lambda: sql(cluster.database, f"""SELECT EXISTS (SELECT FROM push_events) OR EXISTS (SELECT FROM push_fanouts WHERE message_id > 0)
        OR EXISTS (SELECT FROM pending_pushes JOIN logins ON id = login_id WHERE user_id = {person.id} AND due IS NOT NULL)""").strip() == "f")


def pushes(cluster, person, device):
    wait_until_sent(cluster, person)
    return [device.receive() for _ in range(device.arrived.qsize())]


def test_all_messages_followed_threads_and_friend_requests(cluster, club, person, device):
    ada, ben, stranger, guild = club.owner, club.member, person(), f"/guilds/{club.guild}"
    category = ada.post(f"{guild}/channels", {"name": "loud", "type": 4})["id"]
    loud, calm = (ada.post(f"{guild}/channels", {"name": "room", "parent_id": category})["id"] for _ in range(2))
    ben.patch(f"/users/@me{guild}/settings", {"channel_overrides": [
        {"channel_id": category, "message_notifications": 0}, {"channel_id": calm, "message_notifications": 1}]})
    own, other = (who.post(f"/channels/{where}/threads", {"name": "topic", "type": 11})["id"] for who, where in ((ben, club.channel), (ada, loud)))
    family = ada.post("/guilds", {"name": "Family"})["id"]
    kitchen = ada.post(f"/guilds/{family}/channels", {"name": "kitchen"})["id"]
    ada.patch(f"/guilds/{family}", {"default_message_notifications": 0})
    ada.invite(ben, kitchen)
    ben.put(PATH, device.subscription)
    # The phone's own session holds nothing back.
    session = ben.connect()
    for channel in club.channel, loud, calm, own, other, kitchen:
        ada.send(channel, "news")
    stranger.put(f"/users/@me/relationships/{ben.id}", {})
    found = [(one["type"], one.get("channel_id", one["author_id"])) for one in pushes(cluster, ben, device)]
    assert sorted(found) == sorted([("friend_request", stranger.id), *(("message", one) for one in (loud, own, kitchen))])
    session.socket.close()


def test_the_author_hears_of_a_moved_message(cluster, club, device):
    ada, ben = club.owner, club.member
    forum = ada.post(f"/guilds/{club.guild}/channels", {"name": "help", "type": 15})["id"]
    question = ben.send(club.channel, "Why?")["id"]
    ben.put(PATH, device.subscription)
    ada.post(f"/channels/{club.channel}/messages/{question}/move", {"parent_id": forum, "name": "Smoke"})
    assert [(one["channel_id"], one["text"]) for one in pushes(cluster, ben, device)] == [(club.channel, "Moved your message to a forum")]


def test_a_held_push_follows_what_has_happened_meanwhile(cluster, club, person, device):
    ada, ben, rude, guild = club.owner, club.member, person(), f"/guilds/{club.guild}"
    direct, of_rude, call = ada.direct(ben), rude.direct(ben), f"<@{ben.id}>"
    hidden, read, muted = (ada.post(f"{guild}/channels", {"name": "secret"})["id"] for _ in range(3))
    private = ada.post(f"/channels/{club.channel}/threads", {"name": "secret", "type": 12})["id"]
    ada.put(f"/channels/{private}/thread-members/{ben.id}")
    former = ada.post("/guilds", {"name": "Former"})["id"]
    left = ada.post(f"/guilds/{former}/channels", {"name": "hall"})["id"]
    ada.invite(ben, left)
    ada.patch(f"{guild}/members/@me", {"nick": "Chef"})
    ben.put(PATH, device.subscription)
    desktop = log_in_again(ben).connect()

    *_, deleted = (ada.send(direct, text)["id"] for text in ("one", "two", "secret"))
    sent = {one: ada.send(one, f"{call} secret")["id"] for one in (club.channel, hidden, read, muted, private, left)}
    rude.send(of_rude, "secret")
    ada.delete(f"/channels/{direct}/messages/{deleted}")
    ada.patch(f"/channels/{club.channel}/messages/{sent[club.channel]}", {"content": f"{call} **see** <#{hidden}> <#{club.channel}>"})
    ada.put(f"/channels/{hidden}/permissions/{ben.id}", {"type": 1, "deny": "1024"})
    ada.delete(f"/channels/{private}/thread-members/{ben.id}")
    ada.delete(f"/guilds/{former}/members/{ben.id}")
    ben.put(f"/users/@me/relationships/{rude.id}", {"type": 2})
    ben.patch(f"/users/@me{guild}/settings", {"channel_overrides": [{"channel_id": muted, "muted": True}]})
    ben.post(f"/channels/{read}/messages/{sent[read]}/ack", {})
    until(lambda: ben.get(f"{PATH}?badge_without={direct}")["app_badge"] == 2)
    # A try that is running may have read the earlier state.
    changed = sql(cluster.database, "SELECT now()").strip()
    until(lambda: not sql(cluster.database, f"""SELECT 1 FROM pending_pushes JOIN logins ON id = login_id
        WHERE user_id = {ben.id} AND due < '{changed}'::timestamptz + interval '1 second'""").strip())
    assert device.arrived.empty()
    desktop.send(3, IDLE)
    found = pushes(cluster, ben, device)
    assert sorted((one["notification"]["title"], one["text"], one["count"], one["app_badge"]) for one in found) == sorted([
        (ada.name, "two", 2, 4), ("Chef · #talk · Club", f"@{ben.name} see #No access #talk", 1, 4)])
    assert "secret" not in str(found)


@pytest.mark.long
@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
def test_a_push_survives_its_node(own_cluster, device, how):
    cluster = own_cluster(1)
    node = cluster.nodes[0]
    ada, ben = Client(node.url).register(), Client(node.url).register()
    direct = ada.direct(ben)
    ben.put(PATH, device.subscription)
    desktop = log_in_again(ben).connect()
    ada.send(direct, "held")
    until(lambda: metric(cluster, 'flux_pushes_total{outcome="held"}'))
    sql(cluster.database, f"UPDATE logins SET last_used_at = now() - interval '28 days' WHERE user_id = {ben.id}")
    ada.send(direct, "just committed")
    node.end(how)
    desktop.socket.close()
    node.start()
    node.wait_until_ready()
    found = {one["type"]: one for one in (device.receive(), device.receive())}
    assert found.keys() == {"message", "login_expiring"}
    assert (found["message"]["text"], found["message"]["count"]) == ("just committed", 2)


@pytest.mark.long
def test_a_silent_service_delays_no_other_and_a_large_audience_is_gathered(own_cluster, device):
    cluster = own_cluster(1)
    people = [json.loads(line) for line in Path(cluster.provision(402, 1, 402)).read_text().splitlines()]
    ada, ben, other = (Client(cluster.nodes[0].url, one["access_token"]) for one in people[:3])
    ada.id, ben.id = (one["user_id"] for one in people[:2])
    direct, channel = ada.direct(ben), people[0]["channel_ids"][0]
    ada.patch(f"/guilds/{people[0]['guild_ids'][0]}", {"default_message_notifications": 0})
    with socket.create_server(("127.0.0.1", 0), backlog=1024) as silent:
        silent.settimeout(TIMEOUT)
        for one in people[2:]:
            other.token = one["access_token"]
            other.put(PATH, device.subscription | {"endpoint": f"http://127.0.0.1:{silent.getsockname()[1]}/{one['user_id']}"})
        ben.put(PATH, device.subscription)
        for number in range(20):
            ada.send(channel, f"news {number}")
        waiting = [silent.accept()[0] for _ in range(128)]
        ada.send(direct, "urgent")
        texts = set()
        while not {"urgent", "news 19"} <= texts:
            texts.add(device.receive()["text"])
        assert len(texts) <= 3
        assert metric(cluster, 'flux_pushes_total{outcome="failed"}') == 0, "they have waited for a timeout"
        for one in waiting:
            one.close()
