"""Archives, previews, and updates that need a setting or a confirmation (docs/plugins/sharing.md)."""
import base64
import gzip
import io
import os
import pty
import random
import secrets
import subprocess
import tarfile
import zipfile

import pytest
from harness.client import until
from harness.plugins import Operator, Plugin, files, install

CODE = files("shared", "require('extra')", author="Ada", license="MIT") | {"extra.lua": "-- é\n"}
OTHERS = {"README.md": "Hello", "test.lua": "if", ".luarc.lua": "if", "examples/one/plugin.yaml": "no", "docs/a.lua": "if"}


def below(folder, texts):
    return {folder + name: text for name, text in texts.items()}


def zipped(texts):
    with zipfile.ZipFile(buffer := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in texts.items():
            archive.writestr(name, text)
    return buffer.getvalue()


def tarred(texts, links=(), **options):
    with tarfile.open(fileobj=(buffer := io.BytesIO()), mode="w", **options) as archive:
        for name, text in texts.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text.encode())
            archive.addfile(entry, io.BytesIO(text.encode()))
        for name, kind in links:
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = kind, "main.lua"
            archive.addfile(entry)
    return buffer.getvalue()


def padded(size):
    """A ZIP file of exactly this size."""
    def of(length):
        with zipfile.ZipFile(buffer := io.BytesIO(zipped(CODE)), "a") as archive:
            archive.writestr("picture.png", random.Random(1).randbytes(length))
        return buffer.getvalue()
    return of(size - len(of(0)))


def preview(cluster, archive):
    return Operator(cluster.nodes[0]).request("POST", "/admin/plugin-previews", {"archive": base64.b64encode(archive).decode()})


GOOD = {
    "github zip": lambda: zipped({"dice-main/": ""} | below("dice-main/", OTHERS | CODE)),
    "github tar.gz": lambda: gzip.compress(tarred(below("dice-1.0/", OTHERS | CODE), pax_headers={"comment": "0" * 40})),
    "macos zip": lambda: zipped(below("__MACOSX/Wu\u0308rfel/._", CODE) | below("Wu\u0308rfel/", CODE)),
    "macos tar.gz": lambda: gzip.compress(tarred(below("./骰子/._", CODE) | below("./骰子/", CODE))) + bytes(1000),
    "windows": lambda: zipped(below("dice\\", {name: "\ufeff" + text.replace("\n", "\r\n") for name, text in CODE.items()})),
    "code page": lambda: zipped(below("W_rfel/", CODE)).replace(b"W_rfel", b"W\x81rfel"),
    "no folder": lambda: tarred(CODE),
    "largest": lambda: padded(10_000_000),
    "most entries": lambda: zipped(CODE | {f"docs/{number}": "" for number in range(9_997)}),
}
BAD = {
    "empty": (lambda: b"", "not a ZIP"),
    "half a zip": (lambda: zipped(CODE)[:-40], "damaged"),
    "half a tar.gz": (lambda: gzip.compress(tarred(CODE))[:-4], "damaged"),
    "no manifest": (lambda: zipped({"main.lua": ""}), "no plugin.yaml"),
    "outside": (lambda: zipped(below("../", CODE)), "no plugin.yaml"),
    "two plugins": (lambda: zipped(below("a/", CODE) | below("b/", CODE)), "such as a and b"),
    "twice": (lambda: zipped(CODE | {"./main.lua": ""}), "main.lua: the archive has this file twice"),
    "symbolic link": (lambda: tarred(CODE, [("a.lua", tarfile.SYMTYPE)]), "a.lua: it is a link"),
    "hard link": (lambda: tarred(CODE, [("a.lua", tarfile.LNKTYPE)]), "a.lua: it is a link"),
    "bad lua": (lambda: zipped(CODE | {"main.lua": "\nif"}), "main.lua:2:"),
    "large file": (lambda: zipped(CODE | {"a.lua": " " * 5_000_000}), "512 kB"),
    "large archive": (lambda: padded(10_000_001), "10 MB"),
    "large when unpacked": (lambda: gzip.compress(bytes(64_000_001), 1), "64 MB"),
    "many entries": (lambda: zipped(CODE | {f"docs/{number}": "" for number in range(9_998)}), "10000 entries"),
    "long path": (lambda: zipped(CODE | {"a" * 1025: ""}), "1024 bytes"),
}


@pytest.mark.parametrize("kind", GOOD)
def test_each_kind_of_archive_gives_the_same_files(cluster, kind):
    answer = preview(cluster, GOOD[kind]()).json()
    assert answer.get("files") == CODE, answer
    assert answer["plugin"]["author"] == "Ada" and answer["current"] is None


@pytest.mark.parametrize("kind", BAD)
def test_a_bad_archive_is_refused_with_its_cause(cluster, kind):
    make, cause = BAD[kind]
    assert cause in preview(cluster, make()).json()["errors"]["archive"]["_errors"][0]["message"]


def test_a_preview_shows_what_is_new_and_installs_nothing(cluster):
    operator, id = Operator(cluster.nodes[0]), install(cluster.nodes[0], version="1.10", hosts=["a.example"])
    before = operator.get("/admin/plugins")
    for version, downgrade in ("1.9", True), ("1.10", False), ("2", False):
        answer = operator.post("/admin/plugin-previews", {"files": files(id, version=version, hosts=["a.example", "b.example"])})
        assert (answer["downgrade"], answer["current"]["version"]) == (downgrade, "1.10")
        assert answer["added"] == {"permissions": "0", "events": [], "hosts": ["b.example"]}
    assert operator.get("/admin/plugins") == before


def test_an_update_waits_for_a_required_setting(cluster, club):
    def update(id=None, *settings):
        source = 'flux.on("CONFIGURE", function() print("hello " .. %s) end)' % ("flux.settings.word" if settings else '"all"')
        return install(cluster.nodes[-1], source, id, settings=settings)

    plugin, session = Plugin(club.owner, club.guild, update()).enable(), club.owner.connect()
    plugin.logged("hello all")
    update(plugin.id, {"key": "word", "type": "text", "label": "Word", "required": True})
    notice = session.expect("MESSAGE_CREATE")
    assert notice["author"]["id"] == plugin.bot and "needs a setting" in notice["content"] and "guild_id" not in notice
    assert plugin.state()["status"] == "needs_settings"
    assert plugin.change(settings={"word": "you"})["status"] == "on"
    plugin.logged("hello you")
    assert plugin.log("error") == []
    until(lambda: len(plugin.messages(notice["channel_id"])) == 1)


def test_the_command_asks_before_a_downgrade_or_another_name(cluster, tmp_path):
    id = f"trial-{secrets.token_hex(5)}"

    def run(version, name, *flags, typed=None):
        (tmp_path / "a.zip").write_bytes(zipped(files(id, version=version, name=name)))
        keyboard, terminal = pty.openpty()
        os.write(keyboard, f"{typed}\n".encode())
        done = subprocess.run([os.environ["FLUX"], "plugin", "install", tmp_path / "a.zip", "--admin", cluster.nodes[0].admin_url, *flags],
                              stdin=terminal if typed else subprocess.DEVNULL, capture_output=True, text=True, timeout=60)
        os.close(keyboard)
        os.close(terminal)
        [now] = (one for one in Operator(cluster.nodes[0]).get("/admin/plugins")["plugins"] if one["id"] == id)
        assert (done.returncode == 0) == ((now["version"], now["name"]) == (version, name)), done.stderr
        return "refused" if done.returncode else "warned" if "This replaces" in done.stderr else "silent"

    assert run("1.9", "Dice") == run("1.9", "Dice") == run("1.10", "Dice", typed="n") == "silent"
    assert run("1.9", "Dice", typed="n") == run("2", "Cards", typed="n") == "refused"
    assert run("1.9", "Dice", typed="y") == run("1.1", "Dice", "--yes", typed="n") == "warned"
    assert run("1", "Dice") == run("1", "Cards") == "warned"
