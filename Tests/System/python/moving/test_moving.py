"""`flux import discord`, `flux export guild`, and claims to imported authors."""
import json
import re
import subprocess
from datetime import datetime, timedelta, timezone
from types import SimpleNamespace

import httpx
import pytest
from harness.client import Client, until
from harness.database import sql
from harness.guilds import erase
from harness.machine import new_channel
from harness.moving import bring, command, details, download, flux, history, newcomer
from harness.pictures import PICTURE, PNG
from harness.search import found, search
from harness.voice_messages import form as voice_form
from mocks.discord_export import author, channel, message, snowflake, write


@pytest.fixture
def old(tmp_path):
    """An export from Windows with media and a thread, in parts that overlap."""
    folder, guild, role = tmp_path / "export", snowflake(), {"id": snowflake(), "name": "Guides", "color": "#11AA22", "position": 3}
    picture = "a.json_Files\\dot-1A2B3.png"
    (folder / "a.json_Files").mkdir(parents=True)
    (folder / "a.json_Files/dot-1A2B3.png").write_bytes(PNG)
    ada, bob = author(f"ada{guild[-6:]}", nickname="Ada L", roles=[role], avatarUrl=picture), author("bob")
    hook = author("CI", isBot=True, avatarUrl=picture)
    emoji = {"id": snowflake(), "name": "dot", "isAnimated": False, "imageUrl": picture}
    talk = channel("talk", categoryId=snowflake(), category="Hut", topic="All of it")
    file = {"id": "1", "url": "C:\\Users\\ada\\" + picture, "fileName": "höhe 1.png"}
    first = message(1, ada, "draft", isPinned=True, attachments=[file], reactions=[
        {"emoji": emoji, "count": 2, "users": [ada, bob]}, {"emoji": {"id": "", "name": "❤"}, "count": 3}])
    to_first = {"messageId": first["id"], "channelId": talk["id"], "guildId": guild}
    rest = [
        message(2, bob, "@Ada L :dot: #talk", type="Reply", reference=to_first, mentions=[ada], inlineEmojis=[emoji]),
        message(3, bob, "Pinned a message.", type="ChannelPinnedMessage", reference=to_first),
        message(4, hook, "", embeds=[{"title": "Green", "url": None, "timestamp": None, "color": "#00FF00", "image": {"url": picture},
                                      "fields": [{"name": "a", "value": "b", "isInline": True}]}]),
        message(5, {**hook, "name": "Deploy"}, "x" * 4000, type="99"),
        message(6, bob, "", reference={**to_first, "type": "Forward"}, forwardedMessage={"content": "passed on", "attachments": [file]}),
    ]
    edited = {**first, "content": "summit", "timestampEdited": "2021-03-02T06:46:51.5+02:00"}
    write(folder / "a.json", guild, talk, [edited, *rest[:2]], year=2025)
    write(folder / "a [part 2].json", guild, talk, rest[:0:-1])
    write(folder / "older.json", guild, talk, [first])
    thread = channel("ropes", id=first["id"], type="GuildPublicThread", categoryId=talk["id"], category="talk")
    write(folder / "threads/t.json", guild, thread, [message(9, ada, "in a thread")])
    return SimpleNamespace(folder=folder, guild=guild, talk=talk["id"], ada=ada, role=role["id"], emoji=emoji["id"])


@pytest.mark.quick
def test_an_export_comes_in(cluster, person, old):
    owner = person()
    session = owner.connect()
    # The guild's actor now remembers that there is no such guild.
    assert owner.refusal("GET", f"/guilds/{old.guild}")[0] == 404
    said = bring(cluster, old.folder, owner)
    assert "imported 7 messages, 2 channels and 2 authors" in said and "Skipped" not in said, said
    session.expect("GUILD_CREATE", id=old.guild, owner_id=owner.id)
    first, reply, notice, hook, long, forward = history(owner, old.talk)
    assert (first["content"], first["pinned"], first["author"]["global_name"]) == ("summit", True, "Ada L")
    assert (first["timestamp"][:19], first["edited_timestamp"][:21]) == ("2021-02-28T22:00:01", "2021-03-02T04:46:51.5")
    assert [(one["emoji"]["name"], one["count"]) for one in first["reactions"]] == [("dot", 2), ("❤️", 3)]
    assert reply["content"] == f"<@{old.ada['id']}> <:dot:{old.emoji}> <#{old.talk}>"
    assert (reply["referenced_message"]["id"], notice["type"], notice["content"]) == (first["id"], 6, "")
    assert (hook["author"]["username"], long["author"]["username"], len(long["content"])) == ("CI", "Deploy", 4000)
    assert (hook["embeds"][0]["color"], hook["embeds"][0]["fields"][0]["inline"], hook["attachments"]) == (0xFF00, True, [])
    forwarded = forward["message_snapshots"][0]["message"]["attachments"][0]["url"]
    for url in [first["attachments"][0]["url"], hook["embeds"][0]["image"]["url"], forwarded, f"{owner.url}/emojis/{old.emoji}.png",
                f"{owner.url}/avatars/{old.ada['id']}/{first['author']['avatar']}.png"]:
        assert download(url) == PNG
    thread = owner.get(f"/channels/{first['id']}")
    assert (thread["type"], thread["parent_id"], thread["message_count"]) == (11, old.talk, 1)
    assert found(owner, f"/guilds/{old.guild}", "thread") == ["in a thread"]
    assert owner.send(old.talk, "new")["seq"] == 7

    for part in old.folder, old.folder / "a.json":
        assert "added 0 messages and 0 channels, and updated 0" in bring(cluster, part, owner)
    owner.delete(f"/channels/{old.talk}/messages/{forward['id']}")
    until(lambda: httpx.get(forwarded, trust_env=False).status_code == 404)


def test_channels_of_unknown_permissions_are_private_until_the_owner_opens_them(cluster, person, old):
    owner, newcomer = person(), person()
    assert "2 channels and categories, so they are private" in bring(cluster, old.folder, owner)
    owner.invite(newcomer, old.talk)
    thread = history(owner, old.talk)[0]["id"]
    for place in (old.talk, thread):
        assert newcomer.refusal("GET", f"/channels/{place}/messages") == (403, 50001)
        assert newcomer.refusal("POST", f"/channels/{place}/messages", {"content": "hello"}) == (403, 50001)
    assert found(owner, f"/guilds/{old.guild}", "summit") and not found(newcomer, f"/guilds/{old.guild}", "summit")
    owner.delete(f"/channels/{old.talk}/permissions/{old.guild}")
    assert history(newcomer, old.talk) and history(newcomer, thread)


def test_broken_parts_are_named_and_the_rest_comes_in(cluster, person, tmp_path):
    owner, guild, talk, ada, folder = person(), snowflake(), channel("talk"), author("ada"), tmp_path / "export"
    outside = tmp_path / "outside.txt"
    outside.write_text("not of the export")
    addresses = ["../outside.txt", str(outside), "link.txt", "https://cdn.invalid/a.txt"]
    path = write(folder / "a.json", guild, talk, [
        message(1, ada, "one"), message(2, ada, "BROKEN"), message(3, ada, "a\0b\ud83d"), message(4, {}, "nobody"),
        message(5, ada, "files", attachments=[{"url": url, "fileName": "f"} for url in addresses]),
        message(6, ada, "embed", embeds=[{"title": "x" * 300}]), message(10**9, ada, "future"), message(8, ada, "CUT")])
    (folder / "link.txt").symlink_to(outside)
    text = path.read_text().replace('"BROKEN"', '"BROKEN')
    path.write_text(text[:text.index("CUT")], encoding="utf-8-sig", newline="\r\n")
    for name, content in [("b.html", "<!DOCTYPE html>"), ("c.zip", "PK\3\4"), ("messages.json", "[]"), ("empty.json", "")]:
        (folder / name).write_text(content)
    said = bring(cluster, folder, owner)
    line = text[:text.rindex("{", 0, text.index("BROKEN"))].count("\n") + 1
    for words in [f"a.json:{line}: skipped", "author.id", "embeds.0.title", "future", "truncated", "characters replaced",
                  "--format Json", "unpack", "data package", "export with --media"]:
        assert words in said
    assert details(said).count("--media-dir") == 3
    assert [(one["content"], one["attachments"]) for one in history(owner, talk["id"])] == [
        (content, []) for content in ["one", "ab\ufffd", f"files\n[f]\n[f]\n[f]\n{addresses[3]}", "embed"]]


def test_the_exporters_current_format(cluster, person, tmp_path):
    owner, guild, talk, role = person(), snowflake(), channel("talk"), {"id": snowflake(), "name": "Guides", "position": 1}
    ada, gone = author("ada", roles=[role]), author("Deleted User", id="456226577798135808")
    (tmp_path / "wave.mp4").write_bytes(b"a video")
    poll, starter = message(1, ada, ""), message(2, gone, "@Guides which rope?")
    fields = [{"name": "poll_question_text", "value": "Where to?"}, {"name": "total_votes", "value": "8"}]
    write(tmp_path / "a.json", guild, talk, [
        poll, starter, message(3, ada, "2", type="8"), message(4, ada, "Safety talk", type="27"),
        message(5, ada, "Ada's poll has closed.", type="PollResult", reference={"messageId": poll["id"]}, embeds=[{"fields": fields}]),
        message(6, ada, "https://gifs.invalid/wave", embeds=[{"title": "", "url": "https://gifs.invalid/wave", "video": {"url": "wave.mp4"}}])])
    orphan = message(7, ada, "only in its thread")
    for first in (starter, orphan):
        thread = channel("ropes", id=first["id"], type="GuildPublicThread", categoryId=talk["id"], category="talk")
        write(tmp_path / f"{first['id']}.json", guild, thread, [first, message(9, ada, "mine")])
    assert details(bring(cluster, tmp_path, owner)).count("no system message") == 2
    asked, started, result, gif = history(owner, talk["id"])
    assert (asked["content"], started["content"]) == ("Where to?", f"<@&{role['id']}> which rope?")
    assert (result["type"], result["content"], result["embeds"][0]["type"]) == (46, "", "poll_result")
    assert (gif["embeds"], gif["attachments"][0]["content_type"], download(gif["attachments"][0]["url"])) == ([], "video/mp4", b"a video")
    assert [[one["content"] for one in history(owner, first["id"])] for first in (starter, orphan)] == [["mine"], [orphan["content"], "mine"]]
    assert [one["name"] for one in owner.get(f"/guilds/{guild}/imported-authors")] == ["ada"]
    assert owner.refusal("PUT", f"/guilds/{guild}/imported-authors/{gone['id']}/claims/@me")[0] == 404


def test_repeated_problems_are_counted(cluster, person, tmp_path):
    ada = author("ada")
    files = [message(second, ada, "see", attachments=[{"url": f"https://cdn.invalid/{name}", "fileName": name}]) for second, name in enumerate("abcdef")]
    write(tmp_path / "a.json", snowflake(), channel("talk"), files + [message(10 + second, ada, "") for second in range(30)])
    said = bring(cluster, tmp_path, person())
    assert "--media (and 5 more like it)" in said and "intent (and 29 more like it)" in said and said.count("Message Content") == 1, said
    assert len(said.splitlines()) <= 10 and len(details(said).splitlines()) == 36


def test_a_claim_needs_an_administrator(cluster, person, old):
    owner, rival, place = person(), person(), f"/guilds/{old.guild}"
    bring(cluster, old.folder, owner)
    ada = Client(cluster.nodes[-1].url).register(username=old.ada["name"])
    claims = f"{place}/imported-authors/{old.ada['id']}/claims"
    assert ada.refusal("PUT", f"{claims}/@me") == (403, 50001)
    for member in (rival, ada):
        owner.invite(member, old.talk)
        member.put(f"{claims}/@me")
    owner.delete(f"/channels/{old.talk}/permissions/{old.guild}")
    assert [(one["name"], one["message_count"]) for one in ada.get(f"{place}/imported-authors?query=a l")] == [(old.ada["name"], 2)]
    assert (len(ada.get(f"{place}/author-claims")), len(owner.get(f"{place}/author-claims"))) == (1, 2)
    for method, path in [("POST", "@me/confirm"), ("DELETE", ada.id), ("PUT", ada.id)]:
        assert rival.refusal(method, f"{claims}/{path}") == (403, 50013)
    assert len(found(ada, place, author_id=old.ada["id"])) == 2

    owner.post(f"{claims}/{ada.id}/confirm")
    assert owner.refusal("POST", f"{claims}/{rival.id}/confirm")[0] == rival.refusal("PUT", f"{claims}/@me")[0] == 404
    until(lambda: [hit["author"]["id"] for hit, in search(ada, place, author_id=ada.id)["messages"]] == [ada.id] * 2)
    first = history(ada, old.talk)[0]
    assert (first["reactions"][0]["me"], first["reactions"][0]["count"]) == (True, 2)
    ada.patch(f"/channels/{old.talk}/messages/{first['id']}", {"content": "mine"})
    assert ada.get(f"{place}/members/{ada.id}")["roles"] == [old.role]
    assert owner.get(f"{place}/author-claims") == found(ada, place, author_id=old.ada["id"]) == []


@pytest.mark.parametrize("is_changed", [False, pytest.param(True, marks=pytest.mark.long)])
def test_a_killed_import_goes_on(cluster, person, tmp_path, is_changed):
    owner, guild, talk, ada = person(), snowflake(), channel("talk"), author("ada")
    like = [{"emoji": {"id": None, "name": "👍"}, "count": 1}]
    messages = [message(second, ada, "hello", reactions=like) for second in range(1, 1201)]
    write(tmp_path / "a.json", guild, talk, messages, indent=None)
    rows = f"FROM messages WHERE channel_id = {talk['id']}"
    # An uncommitted row with the same key holds the import in the middle of its second transaction.
    with subprocess.Popen(["psql", cluster.database, "-XAtq"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
        print(f"BEGIN; INSERT INTO reactions VALUES ({talk['id']}, {messages[700]['id']}, 1, 0, false, chr(128077)); SELECT 1;",
              file=holder.stdin, flush=True)
        holder.stdout.readline()
        with subprocess.Popen(command(cluster, "import", "discord", tmp_path, "--owner", owner.name)) as process:
            try:
                until(lambda: sql(cluster, f"SELECT count(*) {rows}") == "500")
            finally:
                process.kill()
    assert owner.get("/users/@me/guilds") == [] and owner.refusal("GET", f"/channels/{talk['id']}")[0] == 404
    if is_changed:
        messages.insert(0, message(0, ada, "earlier", reactions=like))
        write(tmp_path / "b.json", guild, talk, messages[:1])
    assert ("starts over" if is_changed else "resuming") in bring(cluster, tmp_path, owner)
    assert sql(cluster, f"SELECT seq, id {rows} ORDER BY id").split() == [f"{seq}|{one['id']}" for seq, one in enumerate(messages, 1)]
    assert sql(cluster, f"SELECT count(*) FROM reactions WHERE channel_id = {talk['id']}") == str(len(messages))


def test_threads_and_files_share_their_transactions(cluster, person, tmp_path):
    owner, guild, talk, ada = person(), snowflake(), channel("talk"), author("ada")
    (tmp_path / "a.json_Files").mkdir()
    starters = []
    for number in range(40):
        (tmp_path / f"a.json_Files/{number}.txt").write_text(str(number))
        starters.append(message(10 * number + 1, ada, "start"))
        thread = {**channel(f"thread {number}", categoryId=talk["id"], category="talk"), "id": starters[-1]["id"], "type": "GuildPublicThread"}
        reply = message(10 * number + 2, ada, "reply", attachments=[{"id": "1", "url": f"a.json_Files/{number}.txt", "fileName": "n.txt"}] * 2)
        write(tmp_path / f"{number}.json", guild, thread, [starters[-1], reply])
    write(tmp_path / "a.json", guild, talk, starters)
    bring(cluster, tmp_path, owner)
    assert sql(cluster, f"SELECT count(*), count(DISTINCT m.xmin::text) FROM messages m JOIN channels c ON c.id = channel_id WHERE guild_id = {guild}") == "80|1"
    for number in 0, 39:
        thread = owner.get(f"/channels/{starters[number]['id']}")
        [reply] = owner.get(f"/channels/{thread['id']}/messages")
        assert (thread["parent_id"], thread["message_count"], thread["last_message_id"]) == (talk["id"], 1, reply["id"])
        assert len({file["id"] for file in reply["attachments"]}) == 2
        assert [download(file["url"]) for file in reply["attachments"]] == [str(number).encode()] * 2

    # So do those that a later import adds.
    for number, starter in enumerate(starters):
        thread = {**channel(f"thread {number}", categoryId=talk["id"], category="talk"), "id": starter["id"], "type": "GuildPublicThread"}
        write(tmp_path / f"later-{number}.json", guild, thread, [message(10 * number + 3, ada, f"later {number}")])
    bring(cluster, tmp_path, owner)
    count, transactions = sql(cluster, f"""SELECT count(*), count(DISTINCT m.xmin::text) FROM messages m JOIN channels c ON c.id = channel_id
        WHERE guild_id = {guild} AND content LIKE 'later %'""").split("|")
    assert count == "40" and int(transactions) <= 2
    for number in 0, 39:
        thread = owner.get(f"/channels/{starters[number]['id']}")
        added, _ = owner.get(f"/channels/{thread['id']}/messages")
        assert (added["content"], thread["message_count"], thread["last_message_id"]) == (f"later {number}", 2, added["id"])


def comparable(value):
    """An answer without the parts that belong to one server: usernames, the log's numbers, and the ids of files."""
    if isinstance(value, list):
        return [comparable(one) for one in value]
    if isinstance(value, str) and re.match(r"http://127.0.0.1:\d+/attachments/", value):
        return download(value)
    if not isinstance(value, dict):
        return value
    if "username" in value:
        return value["id"], value["global_name"] or value["username"], value["avatar"], value.get("bot")
    local = {"seq", "epoch", "last_seq", "me", "me_voted", "member", "member_count", "proxy_url", "proxy_icon_url"}
    local |= {"id"} if "filename" in value else {"owner_id"} if "emojis" in value else set()
    return {key: comparable(one) for key, one in value.items() if key not in local}


@pytest.mark.long
def test_an_exported_guild_is_the_same_on_a_fresh_server(cluster, own_cluster, person, old, tmp_path):
    owner, member, place = person(), person(), f"/guilds/{old.guild}"
    bring(cluster, old.folder, owner)
    owner.invite(member, old.talk)
    owner.patch(place, {"name": "../Club: 山", "description": "Up", "icon": f"data:image/png;base64,{PICTURE}", "system_channel_id": old.talk})
    role = owner.post(f"{place}/roles", {"name": "Board", "permissions": "8192", "hoist": True, "color": 5})["id"]
    owner.put(f"{place}/members/{member.id}/roles/{role}")
    owner.patch(f"{place}/emojis/{old.emoji}", {"roles": [role]})
    board = owner.post(f"{place}/channels", {"name": "board", "rate_limit_per_user": 5, "permission_overwrites": [
        {"id": old.guild, "type": 0, "deny": "1024"}, {"id": member.id, "type": 1, "allow": "1024"}]})["id"]
    owner.post(f"{place}/channels", {"name": "voice", "type": 2, "user_limit": 4})
    sent = owner.post(f"/channels/{board}/messages", files={"files[0]": ("a 100%.json", b"{}"), "files[1]": ("b.png", PNG)}, data={
        "payload_json": json.dumps({"content": f"@everyone <@&{role}> <@{member.id}> #talk", "flags": 4096,
                                    "embeds": [{"footer": {"text": "f", "icon_url": "attachment://b.png"}}]})})["id"]
    member.put(f"/channels/{board}/messages/{sent}/reactions/👍/@me")
    owner.put(f"/channels/{board}/pins/{sent}")
    poll = owner.send(board, "", poll={"question": {"text": "When?"}, "answers": [{"poll_media": {"text": "Now"}}]})["id"]
    member.put(f"/channels/{board}/polls/{poll}/answers/@me", {"answer_ids": [1]})
    owner.post(f"/channels/{board}/polls/{poll}/expire")
    thread = owner.post(f"/channels/{board}/messages/{sent}/threads", {"name": "more"})["id"]
    member.send(thread, "inside")
    sticker = owner.post(f"{place}/stickers", {"name": "Dot", "tags": "dot", "file": f"data:image/png;base64,{PICTURE}"})["id"]
    for one in member.send(thread, "", sticker_ids=[sticker]), member.post(f"/channels/{thread}/messages", **voice_form()):
        member.send(thread, "", message_reference={"type": 1, "channel_id": thread, "message_id": one["id"]})

    flux(cluster, "export", "guild", old.guild, "--out", tmp_path / "out")
    assert "already exists" in flux(cluster, "export", "guild", old.guild, "--out", tmp_path / "out", status=73)
    fresh = own_cluster(1)
    heir, returned = (Client(fresh.nodes[0].url).register() for _ in range(2))
    assert "Skipped" not in (said := bring(fresh, tmp_path / "out", heir)), said
    talks = [old.talk, board, thread, history(owner, old.talk)[0]["id"]]
    for path in [place, f"{place}/channels", *(f"/channels/{one}{part}" for one in talks for part in ("", "/messages", "/messages/pins"))]:
        assert comparable(heir.get(path)) == comparable(owner.get(path)), path
    assert download(f"{heir.url}/stickers/{sticker}.png") == PNG

    heir.invite(returned, old.talk)
    assert returned.refusal("GET", f"/channels/{board}")[0] == 403
    returned.put(f"{place}/imported-authors/{member.id}/claims/@me")
    heir.post(f"{place}/imported-authors/{member.id}/claims/{returned.id}/confirm")
    assert history(returned, board) and returned.get(f"{place}/members/{returned.id}")["roles"] == [role]


def test_an_export_keeps_what_protects_the_guild(cluster, target, person, tmp_path):
    owner, troll, lurker, loud = (person() for _ in range(4))
    talk = new_channel(owner)
    place = f"/guilds/{owner.get(f'/channels/{talk}')['guild_id']}"
    for one in troll, loud:
        owner.invite(one, talk)
        one.send(talk, "hello")
    owner.put(f"{place}/bans/{troll.id}", {}, headers={"X-Audit-Log-Reason": "spam"})
    owner.put(f"{place}/bans/{lurker.id}", {"duration_seconds": 3600})
    end = owner.patch(f"{place}/members/{loud.id}", {"communication_disabled_until": (datetime.now(timezone.utc) + timedelta(days=1)).isoformat()})
    role = owner.post(f"{place}/roles", {"name": "Trusted"})["id"]
    owner.post(f"{place}/auto-moderation/rules", {
        "name": "words", "event_type": 1, "trigger_type": 1, "enabled": True, "exempt_roles": [role],
        "trigger_metadata": {"keyword_filter": ["turnip"], "regex_patterns": ["b[ae]d"], "block_links": True},
        "actions": [{"type": 1}, {"type": 2, "metadata": {"channel_id": talk}}]})
    owner.patch(f"{place}/safety", {"new_member_minutes": 5})
    flux(cluster, "export", "guild", place.removeprefix("/guilds/"), "--out", tmp_path / "out")
    layout = json.loads((tmp_path / "out/guild.flux").read_text())
    (tmp_path / "out/guild.flux").write_text(json.dumps(layout | {"bans": [*layout["bans"], {"user": 5}]}))
    heir, returned = newcomer(target), newcomer(target)
    assert "ban skipped" in details(bring(target, tmp_path / "out", heir))
    until(lambda: heir.request("GET", place).is_success)

    def protection(who):
        return ([(ban["user"]["id"], ban["reason"], ban.get("expires_at", "")[:19]) for ban in who.get(f"{place}/bans")], who.get(f"{place}/safety"),
                [rule | {"creator_id": None} for rule in who.get(f"{place}/auto-moderation/rules")])

    assert protection(heir) == protection(owner) and \
        [(id, reason, bool(end)) for id, reason, end in protection(heir)[0]] == sorted([(troll.id, "spam", False), (lurker.id, None, True)])
    heir.invite(returned, talk)
    assert returned.refusal("POST", f"/channels/{talk}/messages", {"content": "turnip"})[1] == 200000
    assert returned.refusal("PUT", f"{place}/imported-authors/{troll.id}/claims/@me")[0] == 404
    returned.put(f"{place}/imported-authors/{loud.id}/claims/@me")
    heir.post(f"{place}/imported-authors/{loud.id}/claims/{returned.id}/confirm")
    assert heir.get(f"{place}/members/{returned.id}")["communication_disabled_until"] == end["communication_disabled_until"]


@pytest.mark.long
def test_a_deleted_guild_can_be_imported_again(cluster, person, old):
    owner = person()
    session = owner.connect()
    bring(cluster, old.folder, owner)
    session.expect("GUILD_CREATE", id=old.guild)
    owner.send(old.talk, "only in the trial")
    erase(owner, old.guild)
    until(lambda: sql(cluster, f"SELECT count(*) FROM guilds WHERE id = {old.guild}") == "0")
    bring(cluster, old.folder, owner)
    session.expect("GUILD_CREATE", id=old.guild)
    assert len(history(owner, old.talk)) == 6
    owner.send(old.talk, "new")
    session.expect("MESSAGE_CREATE", content="new", seq=7)
