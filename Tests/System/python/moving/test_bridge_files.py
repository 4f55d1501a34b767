"""The bridge asks for a file until it is here, or gone for good."""
import json
import math
import signal
import threading

import pytest
from harness.bridge import start_bridge
from harness.client import until
from harness.database import sql
from harness.moving import administrator, download, history, move, newcomer, prove
from harness.operating import admin
from mocks.discord_api import MP4, PNG, Discord, answer_as_gif_site, options
from nodes import free_port

pytestmark = pytest.mark.standalone
EMBED_LINKS = 1 << 14


def refuse(discord, *contents):
    """A 403, since the bridge does not repeat that at once. Meanwhile the GIF named "late" gets no answer, since its site's 403 is final."""
    discord.gif_site.answer = lambda request: None if contents and "late" in request.path else answer_as_gif_site(request)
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


@pytest.mark.parametrize("cause", ["retry", "edit", "move"])
def test_a_removed_gif_or_pasted_upload_stays_away_and_a_failed_one_follows(target, discord, bridged, cause):
    talk, ada = bridged.talk, bridged.ada

    def paste(data, files=None):
        path = discord.add_file(talk, "clip.mp4", data)["url"]
        return discord.add_message(talk, ada, discord.url + path, files, embeds=[{"type": "video", "url": discord.url + path, "video": {"url": path}}])

    refuse(discord, b"late")
    sent = [discord.add_gif(talk, ada, "removed", {"late.txt": b"late"}), paste(b"removed", {"late.txt": b"late"}),
            discord.add_gif(talk, ada, "late", {"removed.txt": b"removed"}), paste(b"late"), discord.add_gif(talk, ada, "late")]
    for message in arrived(bridged, 5)[:3]:
        admin(target.nodes[0], "file", "clean", "--id", message["attachments"][0]["id"], "--yes")
    if cause == "move":
        bridged.owner.delete(f"{bridged.place}/bridge")
        files = move(bridged.owner, discord)["check"]["counts"]["files"]
        assert files["read"] - files["stored"] == 5
    refuse(discord)
    if cause == "retry":
        skip_wait(target, bridged)
        until(lambda: not waiting(target, bridged))
    elif cause == "edit":
        for message in sent:
            discord.edit_message(message, message["content"])
        until(lambda: all(message["edited_timestamp"] for message in arrived(bridged, 5)))
    else:
        assert move(bridged.owner, discord)["check"]["state"] == "complete"
    assert [shown(message) for message in arrived(bridged, 5)] == [
        (message["content"], [data]) for message, data in zip(sent, [b"late", b"late", MP4, b"late", MP4])]


def test_a_retry_replaces_the_still_that_an_older_version_left(target, discord, bridged):
    refuse(discord, b"late")
    sent = discord.add_gif(bridged.talk, bridged.ada, "late")
    [message] = arrived(bridged, 1)
    extras = json.dumps({"embeds": [{key: sent["embeds"][0][key] for key in ("url", "thumbnail", "type")}]})
    sql(target, f"UPDATE messages SET content = '{sent['content']}', extras = '{extras}' WHERE channel_id = {bridged.talk} AND id = {message['id']}")
    refuse(discord)
    skip_wait(target, bridged)
    until(lambda: not waiting(target, bridged))
    assert shown(arrived(bridged, 1)[0]) == (sent["content"], [MP4])


def test_an_edit_replaces_the_still_that_a_move_left(target, discord):
    owner, talk = administrator(target), discord.add_channel("talk")
    sent = discord.add_gif(talk, discord.add_member("ada"))
    discord.gif_site.answer = lambda request: (404, None)
    move(owner, discord)
    until(lambda: owner.request("GET", f"/guilds/{discord.id}").is_success)
    owner.put(f"/guilds/{discord.id}/bridge", {"token": discord.token, "channel_ids": [talk]})
    until(lambda: discord.sockets and owner.get("/moves") == [])
    assert [embed["type"] for embed in history(owner, talk)[0]["embeds"]] == ["gifv"]
    refuse(discord)
    discord.edit_message(sent, sent["content"])
    until(lambda: history(owner, talk)[0]["edited_timestamp"])
    assert shown(history(owner, talk)[0]) == (sent["content"], [MP4])


class TestWithPreviews:
    @pytest.fixture
    def target(self, own_cluster):
        port = free_port()
        started = own_cluster(1, "--set", "previews.enabled=on", *options(f"http://127.0.0.1:{port}"))
        started.discord_port = port
        return started

    def test_a_preview_made_here_does_not_bring_a_removed_gif_back(self, target, discord, bridged):
        bridged.owner.put(f"/channels/{bridged.talk}/permissions/{discord.id}", {"type": 0, "allow": str(EMBED_LINKS), "deny": "0"})
        gif, card = discord.gif("removed"), {"type": "link", "url": f"{discord.url}/race", "title": "Regatta"}
        # The picture that the GIF's page names.
        gif["thumbnail"]["url"] = f"{gif['url']}.gif"
        # Beside a card, the GIF's file does not suppress the previews.
        sent = discord.add_message(bridged.talk, bridged.ada, f"{gif['url']} {card['url']}", embeds=[gif, card])
        admin(target.nodes[0], "file", "clean", "--id", arrived(bridged, 1)[0]["attachments"][0]["id"], "--yes")
        with discord.lock:
            sent["embeds"] = [gif]
            discord.edit_message(sent, gif["url"])
        [preview] = until(lambda: [embed for embed in arrived(bridged, 1)[0]["embeds"] if embed["type"] == "gifv"])
        assert preview["thumbnail"]["url"] == gif["thumbnail"]["url"]
        discord.edit_message(sent, f"again {gif['url']}")
        until(lambda: arrived(bridged, 1)[0]["content"].startswith("again"))
        assert shown(arrived(bridged, 1)[0]) == (sent["content"], [])


@pytest.mark.parametrize("age", ["new", "old"])
def test_edits_restore_no_gif_beside_an_embed_and_no_picture_inside(target, discord, bridged, age):
    talk, gif, added = bridged.talk, discord.gif("removed"), discord.gif("added")
    pictures = {key: {"url": discord.add_file(talk, "image.png", data)["url"]} for key, data in (("image", b"removed"), ("thumbnail", PNG))}
    embed = {"type": "rich", "title": "Boat", **pictures}
    # The last message is a month old.
    more = {"id": str(int(discord.messages(talk)[-1]["id"]) + 1)} if age == "old" else {}
    sent = discord.add_message(talk, bridged.ada, gif["url"], embeds=[embed, gif], **more)
    [before] = arrived(bridged, 1)
    for file in before["attachments"][0]["id"], before["embeds"][0]["image"]["url"].split("/")[-2]:
        admin(target.nodes[0], "file", "clean", "--id", file, "--yes")
    for title in "Once", "Twice":
        with discord.lock:
            sent["embeds"] = [embed | {"title": title}, gif, added]
            discord.edit_message(sent, f"{gif['url']} {added['url']}")
        until(lambda: arrived(bridged, 1)[0]["embeds"][0]["title"] == title)
    [after] = arrived(bridged, 1)
    assert [file["filename"] for file in after["attachments"]] == ["added.mp4"]
    assert after["embeds"] == [before["embeds"][0] | {"title": "Twice"}]
    assert download(after["embeds"][0]["thumbnail"]["url"]) == PNG and discord.cdn.counts[pictures["image"]["url"]] == 1


def test_a_late_preview_brings_its_gif_but_no_removed_one(target, discord, bridged):
    gifs = [discord.gif(name) for name in ("removed", "kept", "second")]
    sent = discord.add_message(bridged.talk, bridged.ada, " ".join(gif["url"] for gif in gifs), embeds=gifs[:2])
    admin(target.nodes[0], "file", "clean", "--id", arrived(bridged, 1)[0]["attachments"][0]["id"], "--yes")
    sent["embeds"] = gifs
    discord.dispatch("MESSAGE_UPDATE", sent)
    until(lambda: sorted(file["filename"] for file in arrived(bridged, 1)[0]["attachments"]) == ["kept.mp4", "second.mp4"])


def test_a_file_stays_when_an_edit_marks_it_as_a_spoiler(discord, bridged):
    sent = discord.add_message(bridged.talk, bridged.ada, "the end", {"end.png": PNG})
    arrived(bridged, 1)
    sent["attachments"][0]["flags"] = 8
    discord.edit_message(sent, "edited")
    until(lambda: arrived(bridged, 1)[0]["edited_timestamp"])
    assert shown(arrived(bridged, 1)[0]) == ("edited", [PNG])


def test_an_edit_brings_a_new_file_but_no_removed_one(target, discord, bridged):
    sent = discord.add_message(bridged.talk, bridged.ada, "files", {"bad.txt": b"removed"})
    admin(target.nodes[0], "file", "clean", "--id", arrived(bridged, 1)[0]["attachments"][0]["id"], "--yes")
    sent["attachments"].append(discord.add_file(bridged.talk, "new.txt", b"new", id=discord.new_id(now=True)))
    discord.edit_message(sent, "edited")
    until(lambda: arrived(bridged, 1)[0]["edited_timestamp"])
    assert shown(arrived(bridged, 1)[0]) == ("edited", [b"new"])


@pytest.mark.parametrize("removed", ["attachment", "picture"])
def test_a_file_that_is_removed_while_an_edit_downloads_stays_away(target, discord, bridged, removed):
    talk, is_asked, is_removed = bridged.talk, threading.Event(), threading.Event()

    def hold(request):
        if discord.files.get(request.path) == b"new":
            is_asked.set()
            is_removed.wait(60)

    embed = {"type": "rich", "title": "Boat", "image": {"url": discord.add_file(talk, "image.png", PNG)["url"]}}
    sent = discord.add_message(talk, bridged.ada, "files", {"old.txt": b"old"}, embeds=[embed])
    [before] = arrived(bridged, 1)
    file = before["attachments"][0]["id"] if removed == "attachment" else before["embeds"][0]["image"]["url"].split("/")[-2]
    discord.instead = hold
    with discord.lock:
        sent["attachments"].append(discord.add_file(talk, "new.txt", b"new", id=discord.new_id(now=True)))
        discord.edit_message(sent, "edited")
    until(is_asked.is_set)
    admin(target.nodes[0], "file", "clean", "--id", file, "--yes")
    is_removed.set()
    until(lambda: arrived(bridged, 1)[0]["edited_timestamp"])
    [after] = arrived(bridged, 1)
    if removed == "attachment":
        assert [one["filename"] for one in after["attachments"]] == ["new.txt"]
        assert download(after["embeds"][0]["image"]["url"]) == PNG
    else:
        # A new copy would have another address.
        assert after["embeds"] == before["embeds"]
        assert shown(after) == ("edited", [b"new", b"old"])


@pytest.mark.parametrize("kind", ["channel", "guild"])
def test_a_retry_goes_with_its_place(target, discord, bridged, kind):
    refuse(discord, b"late")
    discord.add_message(bridged.talk, bridged.ada, "our boat", {"late.txt": b"late"})
    until(lambda: waiting(target, bridged))
    bridged.owner.delete(f"/channels/{bridged.talk}" if kind == "channel" else bridged.place)
    if kind == "channel":
        bridged.owner.delete(f"{bridged.place}/deleted/{bridged.talk}")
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
