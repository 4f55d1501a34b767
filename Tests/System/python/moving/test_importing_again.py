"""A later export adds what is new to a guild that is in use."""
import base64
import signal

import pytest
from harness.client import until
from harness.database import sql
from harness.moving import bring, details, download, flux, history, newcomer, texts
from harness.search import found
from mocks.discord_api import PNG
from mocks.discord_export import author, channel, message, snowflake, write


def test_a_later_export_adds_what_is_new_and_keeps_what_is_here(cluster, person, tmp_path):
    owner, member, guild, talk, gone = person(), person(), snowflake(), channel("talk"), channel("gone")
    ada, place = author("ada"), f"/guilds/{guild}"
    one, two, spam = message(1, ada, "one"), message(3, ada, "two"), message(4, ada, "spam")
    write(tmp_path / "first/a.json", guild, talk, [one, two, spam])
    write(tmp_path / "first/b.json", guild, gone, [message(1, ada, "in a deleted channel")])
    bring(cluster, tmp_path / "first", owner)
    owner.delete(f"/channels/{talk['id']}/permissions/{guild}")
    owner.patch(f"/channels/{talk['id']}", {"name": "renamed"})
    owner.delete(f"/channels/{gone['id']}")
    owner.delete(f"/channels/{talk['id']}/messages/{spam['id']}")
    sql(cluster, f"DELETE FROM messages WHERE id = {spam['id']}")
    owner.invite(member, talk["id"])
    member.put(f"{place}/imported-authors/{ada['id']}/claims/@me")
    owner.post(f"{place}/imported-authors/{ada['id']}/claims/{member.id}/confirm")
    until(lambda: history(member, talk["id"])[0]["author"]["id"] == member.id)
    member.patch(f"/channels/{talk['id']}/messages/{one['id']}", {"content": "one, edited here"})
    here = member.send(talk["id"], "written here")
    assert found(member, place, "written") == ["written here"]
    session, bot = member.connect(), owner.make_bot(guild).connect()

    edited = {"timestampEdited": "2022-01-01T00:00:00+00:00"}
    role = {"id": snowflake(), "name": "Guides", "position": 1}
    write(tmp_path / "second/a.json", guild, talk, [
        {**one, "content": "one, edited there", **edited}, message(2, ada, "between", isPinned=True), {**two, "content": "two, edited", **edited}, spam,
        message(5, {**ada, "roles": [role]}, "@Ada later", mentions=[ada], reactions=[{"emoji": {"id": "", "name": "👍"}, "count": 1, "users": [ada]}])])
    write(tmp_path / "second/b.json", guild, gone, [message(2, ada, "more")])
    trips = channel("trips")
    write(tmp_path / "second/c.json", guild, trips, [message(6, ada, "a trip")])
    thread = channel("ropes", id=two["id"], type="GuildPublicThread", categoryId=talk["id"], category="talk")
    write(tmp_path / "second/d.json", guild, thread, [two, message(7, ada, "in a thread")])
    assert "added 4 messages and 2 channels, and updated 1" in bring(cluster, tmp_path / "second", owner)

    expected = ["one, edited here", "between", "two, edited", f"<@{member.id}> later", "written here"]
    read = history(member, talk["id"])
    assert [one["content"] for one in read] == expected and {one["author"]["id"] for one in read} == {member.id}
    assert (read[1]["seq"], read[1]["pinned"], read[3]["reactions"][0]["me"]) == (0, True, True)
    assert session.expect("CHANNEL_HISTORY_UPDATE", channel_id=talk["id"])["seq"] > here["seq"]
    assert found(member, place, "between") == ["between"] and found(member, place, "edited") == ["two, edited", "one, edited here"]
    assert {one["name"] for one in owner.get(f"{place}/channels")} == {"renamed", "trips"}
    assert member.refusal("GET", f"/channels/{trips['id']}/messages")[0] == 403 and texts(owner, trips["id"]) == ["a trip"]
    assert (texts(member, two["id"]), member.get(f"/channels/{two['id']}")["message_count"]) == (["in a thread"], 1)
    assert owner.get(f"{place}/import")["closed_channel_ids"] == sorted([talk["id"], trips["id"]], key=int)
    assert "added 0 messages and 0 channels, and updated 0" in bring(cluster, tmp_path / "second", owner)
    # Bots hear nothing of old messages.
    member.send(talk["id"], "last")
    assert bot.expect("MESSAGE_CREATE")["content"] == "last"


@pytest.mark.standalone
def test_a_later_export_brings_the_media(target, tmp_path):
    owner, guild, talk, ada = newcomer(target), snowflake(), channel("talk"), author("ada")
    emoji, first, second = snowflake(), snowflake(1), snowflake(2)

    def export(name, picture):
        shown = {"id": emoji, "name": "dot", "imageUrl": picture}
        files = [{"url": picture, "fileName": "dot.png"}]
        write(tmp_path / name / "a.json", guild, talk, [
            message(1, {**ada, "avatarUrl": picture}, "see", id=first, attachments=files, reactions=[{"emoji": shown, "count": 1}]),
            message(2, {**ada, "avatarUrl": picture}, ":dot:", id=second, inlineEmojis=[shown])])
        (tmp_path / name / "dot.png").write_bytes(PNG)
        return bring(target, tmp_path / name, owner)

    details(export("without", "https://cdn.invalid/dot.png"))
    assert texts(owner, talk["id"]) == ["see\nhttps://cdn.invalid/dot.png", ":dot:"]
    assert "updated 2 messages" in export("with", "dot.png")
    assert "updated 0 messages" in export("without", "https://cdn.invalid/dot.png")
    with_file, with_emoji = history(owner, talk["id"])
    assert (with_file["content"], with_emoji["content"], with_file["reactions"][0]["count"]) == ("see", f"<:dot:{emoji}>", 1)
    for url in with_file["attachments"][0]["url"], f"{owner.url}/emojis/{emoji}.png", f"{owner.url}/avatars/{ada['id']}/{with_file['author']['avatar']}.png":
        assert download(url) == PNG


@pytest.mark.standalone
def test_a_guild_that_was_made_here_takes_no_import(target, tmp_path):
    owner = newcomer(target)
    guild = owner.post("/guilds", {"name": "Own", "icon": f"data:image/png;base64,{base64.b64encode(PNG).decode()}"})["id"]
    write(tmp_path / "a.json", guild, channel("talk"), [message(1, author("ada"), "one")])
    for _ in range(2):
        assert "did not come by an import" in bring(target, tmp_path, owner, status=1)
    assert owner.refusal("GET", f"/guilds/{guild}/import")[0] == 404


@pytest.mark.long
def test_the_log_goes_on_after_a_restart_when_an_added_message_is_the_newest(own_cluster, tmp_path):
    cluster = own_cluster(1)
    owner, guild, talk, ada = newcomer(cluster), snowflake(), channel("talk"), author("ada")
    write(tmp_path / "a.json", guild, talk, [message(second, ada, "old") for second in range(3)])
    bring(cluster, tmp_path, owner)
    write(tmp_path / "b.json", guild, talk, [message(9, ada, "added")])
    cluster.nodes[0].end(signal.SIGKILL)
    assert "start the node" in flux(cluster, "import", "discord", tmp_path, "--owner", owner.name, status=17)
    cluster.nodes[0].start()
    bring(cluster, tmp_path, owner)
    head = owner.get(f"/channels/{talk['id']}")["last_seq"]
    cluster.nodes[0].end(signal.SIGKILL)
    cluster.nodes[0].start()
    assert owner.send(talk["id"], "new")["seq"] == head + 1 > 4
    events = owner.get(f"/channels/{talk['id']}/events?after_seq=3")["events"]
    assert [event["d"]["seq"] for event in events] == list(range(4, head + 2))
    assert texts(owner, talk["id"]) == ["old"] * 3 + ["added", "new"]
