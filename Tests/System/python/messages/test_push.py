"""Push, against a push service on loopback. `http_ece` decrypts and `cryptography` checks the signature."""
import json
import re
import time

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import encode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256
from harness.client import Client, until
from harness.machine import sql
from harness.operating import metric
from harness.push import PATH, decode, encode, log_in_again


@pytest.mark.quick
def test_only_wanted_messages_are_pushed(club, person, device):
    ada, ben, blocked, guild = club.owner, club.member, person(), f"/guilds/{club.guild}"
    ada.invite(blocked, club.channel)
    ben.put(f"/users/@me/relationships/{blocked.id}", {"type": 2})
    direct = ada.direct(ben)
    ben.put(PATH, device.subscription)
    role = ada.post(f"{guild}/roles", {"name": "cooks"})["id"]
    ada.put(f"{guild}/members/{ben.id}/roles/{role}")
    call = f"<@{ben.id}>"

    def channel(**more):
        return ada.post(f"{guild}/channels", {"name": "room", **more})["id"]

    category, nothing, was_muted = channel(type=4), channel(), channel()
    ben.patch(f"/users/@me{guild}/settings", {"suppress_everyone": True, "channel_overrides": [
        {"channel_id": category, "muted": True}, {"channel_id": nothing, "message_notifications": 2},
        {"channel_id": was_muted, "muted": True, "mute_config": {"end_time": "2020-01-01T00:00:00Z"}}]})
    ada.send(channel(), "plain")
    ada.send(channel(), "@everyone")
    ada.send(channel(), f"silent {call}", flags=4096)
    ada.send(channel(parent_id=category), f"muted {call}")
    ada.send(nothing, f"nothing {call}")
    ada.send(channel(permission_overwrites=[{"id": ben.id, "type": 1, "deny": "1024"}]), f"hidden {call}")
    blocked.send(channel(), f"blocked {call}")
    ben.send(channel(), f"own {call}")
    stranger = person()
    stranger.send(stranger.post("/users/@me/channels", {"recipient_id": ben.id})["id"], f"request {call}")

    ada.send(was_muted, f"{call} it was ||the butler||")
    ada.send(channel(), f"<@&{role}>")
    ada.send(direct, "🔥" * 2000)
    assert {device.receive()["text"] for _ in range(3)} == {f"@{ben.name} it was ▮▮▮", "@cooks", "🔥" * 299 + "…"}

    # An unwanted or doubled push would arrive before this one.
    last = ada.send(direct, "the last word")
    push = device.receive()
    assert (push["message_id"], push["guild_id"], push["author_name"]) == (last["id"], None, ada.name)
    assert b"last word" not in device.body and direct not in str(device.headers)
    assert device.headers["Content-Encoding"] == "aes128gcm" and re.fullmatch(r"[\w-]{32}", device.headers["Topic"])

    header, claims, signature, key = re.fullmatch(r"vapid t=(.+)\.(.+)\.(.+), k=(.+)", device.headers["Authorization"]).groups()
    assert {one.get(PATH)["public_key"] for one in (ada, ben, blocked)} == {key}
    numbers = (int.from_bytes(half, "big") for half in (decode(signature)[:32], decode(signature)[32:]))
    ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), decode(key)).verify(
        encode_dss_signature(*numbers), f"{header}.{claims}".encode(), ec.ECDSA(SHA256()))
    claims = json.loads(decode(claims))
    assert claims["aud"] == device.origin and time.time() < claims["exp"] < time.time() + 86_400


def test_a_push_leaves_out_age_restricted_texts(club, device):
    ada, ben = club.owner, club.member
    ben.put(PATH, device.subscription)
    ada.patch(f"/channels/{club.channel}", {"nsfw": True})
    for channel in club.channel, ada.post(f"/channels/{club.channel}/threads", {"name": "explicit", "type": 11})["id"]:
        ada.send(channel, f"<@{ben.id}> explicit")
        push = device.receive()
        assert (push["channel_id"], push["channel_name"], push["text"]) == (channel, "talk", "🔞")


def test_bad_and_gone_subscriptions(person, device):
    ada, ben, good = person(), person(), device.subscription
    off_curve = {**good["keys"], "p256dh": encode(b"\4" + b"\1" * 64)}
    for wrong in ({"keys": None}, {"keys": off_curve}, {"keys": {**good["keys"], "auth": "AA"}}, {"endpoint": "no address"}):
        assert ada.refusal("PUT", PATH, {**good, **wrong}) == (400, 50035)
    ben.put(PATH, good)
    ada.put(PATH, good)
    assert ben.get(PATH)["endpoint"] is None
    ada.post(PATH + "/test")
    assert device.receive() == {"type": "test"}
    device.statuses = [410]
    assert ada.refusal("POST", PATH + "/test")[0] == 404
    assert ada.get(PATH)["endpoint"] is None


@pytest.mark.long
def test_quiet_elsewhere_and_repeated_after_a_failure(cluster, club, device):
    ada, ben = club.owner, club.member
    ben.put(PATH, device.subscription)

    def wait_for(outcome, cause):
        series = f'flux_pushes_total{{outcome="{outcome}"}}'
        before, result = metric(cluster, series), cause()
        until(lambda: metric(cluster, series) > before)
        return result

    def call():
        return ada.send(club.channel, "@everyone")["id"]

    def until_finished(push):
        until(lambda: sql(cluster.database, f"SELECT 1 FROM pending_pushes WHERE {push} AND due IS NULL"))

    session = log_in_again(ben).connect()
    read = wait_for("held", call)
    wait_for("unwanted", lambda: ben.post(f"/channels/{club.channel}/messages/{read}/ack", {}))
    unread = wait_for("held", call)
    assert device.arrived.empty()
    device.statuses = [503]
    session.send(3, {"status": "idle", "since": None, "afk": True, "activities": []})
    assert [device.receive()["message_id"] for _ in range(2)] == [unread, unread]

    ben.patch("/users/@me/settings", {"status": "dnd"})
    wait_for("unwanted", call)
    # The outcome is counted before it is stored, and until then the next message would join this push.
    until_finished(f"subject_id = {club.channel}")
    ben.patch("/users/@me/settings", {"status": "online"})
    ben.post("/auth/logout")
    until_finished(f"message_id = {call()}")
    assert device.arrived.empty()


@pytest.mark.long
def test_no_push_into_the_operators_network(own_cluster, device):
    ada = Client(own_cluster(1, "--set", "outgoing.allowed_networks=192.0.2.0/24").nodes[0].url).register()
    ada.put(PATH, device.subscription)
    assert ada.refusal("POST", PATH + "/test") == (400, 50035)
    assert device.arrived.empty()
