"""The bridge asks for a file until it is here, or gone for good."""
import math
import signal

import pytest
from harness.bridge import start_bridge
from harness.client import until
from harness.database import sql
from harness.moving import download, history, move, newcomer, prove
from harness.operating import admin
from mocks.discord_api import PNG, Discord

pytestmark = pytest.mark.standalone


def refuse(discord, *contents):
    """A 403, since the bridge does not repeat that at once."""
    discord.instead = lambda request: (403, None) if discord.files.get(request.path) in contents else None


def waiting(cluster, bridged):
    return sql(cluster, f"SELECT remote_id FROM bridge_retries WHERE channel_id = {bridged.talk} ORDER BY 1").split()


def skip_wait(cluster, bridged):
    sql(cluster, f"UPDATE bridge_retries SET due = now() WHERE channel_id = {bridged.talk}")


def arrived(bridged, count):
    return until(lambda: len(messages := history(bridged.owner, bridged.talk)[2:]) == count and messages)


def shown(message):
    message = message.get("message_snapshots", [{"message": message}])[0]["message"]
    return message["content"], sorted(download(file["url"]) for file in message["attachments"])


def add_forward(discord, bridged, **files):
    snapshot = {"type": 0, "content": "look", "embeds": [], "attachments": [discord.add_file(bridged.talk, name, data) for name, data in files.items()]}
    return discord.add_message(bridged.talk, bridged.ada, "", message_reference={"type": 1, "message_id": "5"}, message_snapshots=[{"message": snapshot}])


def test_a_retry_brings_only_what_is_missing(target, discord, bridged):
    talk, ada = bridged.talk, bridged.ada
    claimant = prove(newcomer(target), discord, ada)
    refuse(discord, b"late")
    discord.add_message(talk, ada, "one name", attachments=[discord.add_file(talk, "image.txt", data) for data in (b"early", b"late")])
    discord.add_message(talk, ada, "moderated", {"removed.txt": b"removed", "late.txt": b"late"})
    discord.add_message(talk, ada, "edited", {"late.txt": b"late"})
    add_forward(discord, bridged, early=b"early", late=b"late")
    _, moderated, edited, _ = arrived(bridged, 4)
    admin(target.nodes[0], "file", "clean", "--id", moderated["attachments"][0]["id"], "--yes")
    claimant.patch(f"/channels/{talk}/messages/{edited['id']}", {"content": "I " + edited["content"]})

    skip_wait(target, bridged)
    until(lambda: sql(target, f"SELECT count(*) FROM bridge_retries WHERE channel_id = {talk} AND backoff > '10 s'") == "4")
    refuse(discord)
    skip_wait(target, bridged)
    until(lambda: not waiting(target, bridged))
    assert [shown(message) for message in arrived(bridged, 4)] == [
        ("one name", [b"early", b"late"]), ("moderated", [b"late"]), ("I edited", [b"late"]), ("look", [b"early", b"late"])]


def test_a_retry_ends_with_its_file_its_message_or_the_bridge(target, discord, bridged):
    owner, talk = bridged.owner, bridged.talk
    refuse(discord, b"late")
    gone, there, _, last = (discord.add_message(talk, bridged.ada, text, {"late.txt": b"late"}) for text in ("gone", "there", "here", "last"))
    owner.delete(f"/channels/{talk}/messages/{arrived(bridged, 4)[2]['id']}")
    discord.delete_message(there)
    arrived(bridged, 2)
    assert waiting(target, bridged) == [gone["id"], last["id"]]

    del discord.files[gone["attachments"][0]["url"]]
    skip_wait(target, bridged)
    until(lambda: waiting(target, bridged) == [last["id"]])
    until(lambda: f"{gone['id']} is gone" in owner.get(f"{bridged.place}/bridge")["channels"][0]["error"])
    owner.delete(f"{bridged.place}/bridge")
    assert waiting(target, bridged) == []


@pytest.mark.parametrize("ending", ["bridge", "channel"])
def test_a_later_move_fetches_what_the_bridge_still_lacked(target, discord, bridged, ending):
    owner, talk, ada = bridged.owner, bridged.talk, bridged.ada
    claimant = prove(newcomer(target), discord, ada)
    refuse(discord, b"late")
    discord.add_message(talk, ada, "one name", attachments=[discord.add_file(talk, "image.txt", data) for data in (b"early", b"late")])
    discord.add_message(talk, ada, "moderated", {"removed.txt": b"removed", "late.txt": b"late"})
    discord.add_message(talk, ada, "edited", {"late.txt": b"late"})
    add_forward(discord, bridged, early=b"early", late=b"late")
    pictures = {key: {"url": discord.add_file(talk, f"{key}.png", data)["url"]} for key, data in (("image", b"late"), ("thumbnail", b"early"))}
    discord.add_message(talk, ada, "embed", embeds=[{"type": "rich", "title": "Boat", **pictures}])
    discord.add_message(talk, ada, "deleted", {"late.txt": b"late"})
    *before, deleted = arrived(bridged, 6)
    admin(target.nodes[0], "file", "clean", "--id", before[1]["attachments"][0]["id"], "--yes")
    claimant.patch(f"/channels/{talk}/messages/{before[2]['id']}", {"content": "I " + before[2]["content"]})
    if ending == "bridge":
        owner.delete(f"{bridged.place}/bridge")
    else:
        other = discord.add_channel("other")
        move(owner, discord)
        owner.put(f"{bridged.place}/bridge", {"channel_ids": [other]})
    owner.delete(f"/channels/{talk}/messages/{deleted['id']}")

    check = move(owner, discord)["check"]
    files = check["counts"]["files"]
    assert (check["state"], files["read"] - files["stored"], check["counts"]["messages"]) == ("incomplete", 5, {"read": 7, "stored": 7})
    refuse(discord)
    assert move(owner, discord)["check"]["state"] == "complete"
    after = arrived(bridged, 5)
    assert [shown(message) for message in after] == [
        ("one name", [b"early", b"late"]), ("moderated", [b"late"]), ("I edited", [b"late"]), ("look", [b"early", b"late"]), ("embed", [])]
    assert [download(after[4]["embeds"][0][key]["url"]) for key in pictures] == [b"late", b"early"]
    assert [(one["id"], one["author"]["id"]) for one in after] == [(one["id"], claimant.id) for one in before]


@pytest.mark.parametrize("kind", ["channel", "guild"])
def test_a_retry_goes_with_its_place(target, discord, bridged, kind):
    refuse(discord, b"late")
    discord.add_message(bridged.talk, bridged.ada, "our boat", {"late.txt": b"late"})
    until(lambda: waiting(target, bridged))
    bridged.owner.delete(f"/channels/{bridged.talk}" if kind == "channel" else bridged.place)
    until(lambda: not waiting(target, bridged))


@pytest.mark.long
def test_files_follow_after_an_outage_and_a_crash_with_new_links(own_cluster):
    discord = Discord()
    try:
        cluster = own_cluster(1, *discord.options)
        bridged = start_bridge(cluster, discord)
        discord.cdn.outage = math.inf
        discord.add_message(bridged.talk, bridged.ada, "our boat", {"boat.png": PNG})
        add_forward(discord, bridged, notes=b"notes")
        assert "/attachments/" in arrived(bridged, 2)[0]["content"]
        cluster.nodes[0].end(signal.SIGKILL)
        # Every link that was signed so far is void.
        discord.cdn.outage, discord.cdn.key = 0, b"another key"
        cluster.nodes[0].start()
        until(lambda: not waiting(cluster, bridged))
        assert [shown(message) for message in arrived(bridged, 2)] == [("our boat", [PNG]), ("look", [b"notes"])]
    finally:
        discord.stop()
