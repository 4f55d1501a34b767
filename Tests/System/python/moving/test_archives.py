"""ZIP files, and Slack's export."""
import json
import os
import resource
import stat
import zipfile

import pytest
from harness.client import until
from harness.moving import bring, details, download, flux, history, newcomer, texts
from mocks.discord_api import PNG
from mocks.discord_export import author, channel, message, snowflake, write

pytestmark = pytest.mark.standalone


def test_a_zip_file_comes_in_and_writes_nowhere_else(target, tmp_path):
    owner, talk, scratch = newcomer(target), channel("talk"), tmp_path / "scratch"
    scratch.mkdir()
    files = [{"url": name, "fileName": "a.png"} for name in ("media/höhe.png", "link")]
    text = write(tmp_path / "a.json", snowflake(), talk, [message(1, author("ada"), "see", attachments=files)]).read_text()
    with zipfile.ZipFile(tmp_path / "Club (1).ZIP", "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in [("Club\\tälk.json", text), ("Club/media/höhe.png", PNG), ("__MACOSX/Club/._a.json", "x"), ("../../out.txt", "x")]:
            archive.writestr(name, content)
        link = zipfile.ZipInfo("Club/link")
        link.external_attr = (stat.S_IFLNK | 0o777) << 16
        archive.writestr(link, str(tmp_path / "a.json"))
    said = flux(target, "import", "discord", tmp_path / "Club (1).ZIP", "--owner", owner.name, env=os.environ | {"TMPDIR": str(scratch), "LC_ALL": "C"})
    assert "imported 1 message, 1 channel and 1 author for" in said and "1 channel, so it is private" in said
    assert details(said).count("a link, or a name that cannot be used") == 2
    sent, = history(owner, talk["id"])
    assert (sent["content"], download(sent["attachments"][0]["url"])) == ("see\n[a.png]", PNG)
    assert list(scratch.iterdir()) == [] and not (tmp_path / "out.txt").exists()

    with zipfile.ZipFile(tmp_path / "windows.zip", "w") as archive:
        archive.writestr("t_lk.json", text)
    (tmp_path / "windows.zip").write_bytes((tmp_path / "windows.zip").read_bytes().replace(b"t_lk", "tälk".encode("cp437")))
    said = flux(target, "import", "discord", tmp_path / "windows.zip", "--dry-run")
    assert "1 message" in said and "lk.json: name not in UTF-8" in said

    (tmp_path / "cut.zip").write_bytes((tmp_path / "Club (1).ZIP").read_bytes()[:60])
    assert "damaged" in details(bring(target, tmp_path / "cut.zip", owner, status=1))


@pytest.mark.long
def test_a_zip_file_does_not_unpack_without_bound(target, tmp_path):
    with zipfile.ZipFile(tmp_path / "a.zip", "w", zipfile.ZIP_BZIP2) as archive, archive.open("a.json", "w") as file:
        for _ in range(400):
            file.write(bytes(1 << 20))
    said = flux(target, "import", "discord", tmp_path / "a.zip", "--dry-run", status=1,
                preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (300 << 20, 300 << 20)))
    assert "200 times its size" in said


@pytest.mark.long
def test_a_zip_file_s_folders_count_towards_its_size(target, tmp_path):
    with zipfile.ZipFile(tmp_path / "a.zip", "w") as archive:
        for number in range(3500):
            archive.writestr(f"{number}{'/a' * 31}", "")
    assert "200 times its size" in flux(target, "import", "discord", tmp_path / "a.zip", "--dry-run", status=1)


def test_slacks_export(target, discord, tmp_path):
    owner, member, key = newcomer(target), newcomer(target), snowflake()
    # Any server with signed links stands for Slack's.
    url = discord.shown(discord.add_message(discord.add_channel("files"), discord.bot, "", {"map.png": PNG}))["attachments"][0]["url"]

    def said(ts, text, user="U1", **more):
        return {"type": "message", "user": user, "text": text, "ts": f"1785747660.{ts}", **more}

    start = "1785747660.000200"
    export = {
        "users.json": [{"id": "U1", "name": "ilka.b", "is_admin": True, "profile": {"display_name": "Ilka"}}, {"id": "U2", "name": "renzo77"}],
        "channels.json": [{"id": f"C{key}", "name": "general", "created": 1, "topic": {"value": "Q&amp;A: <https://club.example|here>"},
                           "pins": [{"id": start, "created": 1785747900}, {"id": "1785747660.000300", "created": 1785747800}]},
                          {"id": "C2", "name": "old", "is_archived": True}],
        "groups.json": [{"id": "G1", "name": "wardens", "members": ["U2"], "pins": [{"id": start}]}],
        "dms.json": [{"id": "D1"}],
        "general/2026-08-03.json": [
            said("000100", "<@U2> has joined the channel", "U2", subtype="channel_join"),
            said("000300", "A picture :tada: `:tada:`", "U9", files=[
                {"id": "F1", "mode": "hidden_by_limit"}, {"id": "F2", "name": "map.png", "url_private_download": url},
                {"id": "F3", "name": "gone.png", "url_private": f"{discord.url}/attachments/gone.png?t=xoxe-secret"}]),
            said("000200", "*Boats* &amp; vests: <https://club.example/list|the list>, <@U2> <#C2|old>", thread_ts=start,
                 reactions=[{"name": "+1::skin-tone-3", "users": ["U2", "U9"], "count": 2}, {"name": "party-otter", "users": ["U1"], "count": 1}]),
            {"subtype": "bot_message", "bot_id": "B1", "username": "CI", "ts": "1785747661.000000", "attachments": [{"title": "Green", "color": "good"}]},
            {"user": "U1", "text": "no time", "ts": 1785747662.5}],
        "general/2026-08-04.json": [said("900000", "Done", "U2", thread_ts=start), said("900001", "No parent", thread_ts="1400000000.000001")],
        "general/2026-08-05.json": "broken",
        "wardens/2026-08-03.json": [said("000200", "Only for us")],
        "old/2026-08-03.json": [
            said("000200", "Hi team,\n```SELECT\n 1```", thread_ts=start),
            said("000300", "", thread_ts=start, files=[{"name": "Plan", "is_external": True, "url_private": url}])],
    }

    def run(*words):
        with zipfile.ZipFile(tmp_path / "Otters Slack export Aug 3 2026 - Aug 5 2026.zip", "w") as archive:
            for name, content in export.items():
                archive.writestr(name, json.dumps(content))
        return details(flux(target, "import", *words, archive.filename, "--owner", owner.name))

    listed = run("slack")
    for words in "direct messages", "its ts is missing", "2026-08-05.json: file skipped", ": file hidden by Slack skipped", "--token-file":
        assert words in listed
    guild, = until(lambda: owner.get("/users/@me/guilds"))
    channels = {one["name"]: one["id"] for one in owner.get(f"/guilds/{guild['id']}/channels")}
    first, second, bot = history(owner, channels["general"])
    renzo = first["mentions"][0]
    assert (guild["name"], first["author"]["global_name"], renzo["global_name"]) == ("Otters", "Ilka", "renzo77")
    assert first["content"] == f"**Boats** & vests: [the list](https://club.example/list), <@{renzo['id']}> <#{channels['old']}>"
    assert [(one["emoji"]["name"], one["count"]) for one in first["reactions"]] == [("👍🏼", 2), ("party_otter", 1)]
    assert (first["timestamp"][:19], texts(owner, first["id"])) == ("2026-08-03T09:01:00", ["Done"])
    assert second["content"] == f"A picture 🎉 `:tada:`\n[file hidden by Slack]\n{discord.url}/attachments/gone.png"
    assert (download(second["attachments"][0]["url"]), bot["author"]["username"], bot["embeds"][0]["title"]) == (PNG, "CI", "Green")
    assert owner.get(f"/channels/{channels['general']}")["topic"] == "Q&A: [here](https://club.example)"
    assert [one["id"] for one in owner.get(f"/channels/{channels['general']}/pins")] == [first["id"], second["id"]]
    assert history(owner, channels["wardens"])[0]["pinned"]
    code, = history(owner, channels["old"])
    assert (code["content"], owner.get(f"/channels/{code['id']}")["name"]) == ("Hi team,\n```\nSELECT\n 1```", "Hi team, SELECT 1")
    assert [(one["content"], one["attachments"]) for one in history(owner, code["id"])] == [(f"[Plan]({url})", [])]

    owner.invite(member, channels["general"])
    assert member.refusal("GET", f"/channels/{channels['wardens']}")[0] == member.refusal("POST", f"/channels/{channels['old']}/messages", {"content": "a"})[0] == 403
    member.put(f"/guilds/{guild['id']}/imported-authors/{renzo['id']}/claims/@me")
    owner.post(f"/guilds/{guild['id']}/imported-authors/{renzo['id']}/claims/{member.id}/confirm")
    assert texts(member, channels["wardens"]) == ["Only for us"]
    export["wardens/2026-08-04.json"] = [said("999999", "Later")]
    run("discord")
    assert texts(member, channels["wardens"]) == ["Only for us", "Later"] and len(history(owner, channels["general"])) == 3
