"""`flux plugin`, and every step of the tutorial."""
import json
import os
import re
import signal
import subprocess
from contextlib import contextmanager
from pathlib import Path

import pytest

from harness.client import Client, until
from harness.plugins import Plugin, files

FLUX = os.environ["FLUX"]
TUTORIAL = (Path(__file__).parents[4] / "docs/plugins/tutorial.md").read_text()


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TMPDIR", "/tmp")


@pytest.fixture
def server(cluster, monkeypatch):
    monkeypatch.setenv("FLUX_ADMIN", cluster.nodes[0].admin_url)


def plugin(*arguments, status=0):
    done = subprocess.run([FLUX, "plugin", *arguments], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=240)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


def write(folder, texts):
    Path(folder).mkdir(exist_ok=True)
    for name, text in texts.items():
        Path(folder, name).write_text(text)


class Dev:
    """A running `flux plugin dev`, with its owner logged in."""

    def __init__(self, process):
        self.process, self.position = process, 0
        url, self.guild, self.channel = self.prints(r"(http://\S+)/channels/(\d+)/(\d+)").groups()
        login = {"login": "owner", "password": self.prints(r"the password (\S+)\n")[1], "return_token": True}
        self.owner = Client(url, Client(url).post("/auth/login", login)["token"])
        [self.directory] = Path("/tmp").glob(f"flux-plugin-{process.pid}-*")
        self.postgres = Path("/proc", (self.directory / "postgres/data/postmaster.pid").read_text().split()[0])

    def prints(self, pattern):
        found = until(lambda: re.compile(pattern).search(Path("output").read_text(), self.position), 90)
        self.position = found.end()
        return found

    def answer(self, text):
        path = f"/channels/{self.channel}/messages"
        sent = self.owner.post(path, {"content": text})
        return until(lambda: [one["content"] for one in self.owner.get(f"{path}?after={sent['id']}") if one["type"] == 0])[0]

    def is_gone(self):
        return not self.directory.exists() and not (self.postgres / "cwd").exists()


@contextmanager
def developing(folder):
    with open("output", "w") as output:
        process = subprocess.Popen([FLUX, "plugin", "dev", folder], stdout=output, stderr=output, start_new_session=True)
    try:
        yield Dev(process)
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGINT)
        process.wait(60)
        print(Path("output").read_text())


def test_the_tutorial(server, club):
    assert re.findall(r"(?m)^flux (.*)", TUTORIAL) == [f"plugin {verb} reminders" for verb in ("new", "dev", "test", "install")]
    plugin("new", "reminders")
    assert "---@meta" in Path("reminders/.flux/flux.lua").read_text()
    assert json.loads(Path("reminders/.luarc.json").read_text())["workspace.library"] == [".flux"]
    with developing("reminders") as dev:
        dev.prints(r"Loaded reminders 0\.1\.0\.")
        assert dev.answer("!ping") == "Pong!"
        source = Path("reminders/main.lua").read_text()
        write("reminders", {"main.lua": "\nif then"})
        dev.prints("main.lua:2: .*\nThe former version keeps running")
        assert dev.answer("!ping") == "Pong!"
        write("reminders", {"main.lua": source.replace("Pong!", "Again!")})
        dev.prints("Loaded")
        assert dev.answer("!ping") == "Again!"

        write("reminders", dict(re.findall(r"(?s)Replace `(\S+)`.*?```\w+\n(.*?)```", TUTORIAL)))
        dev.prints(r"Loaded reminders 1\.0\.0\.")
        message = dev.owner.post(f"/channels/{dev.channel}/messages", {"content": "Later"})
        dev.owner.put(f"/channels/{dev.channel}/messages/{message['id']}/reactions/⏰/@me")
        dev.prints(r"\[info\] scheduled reminder 1")
    assert dev.process.returncode == 0 and until(dev.is_gone)

    plugin("new", "untouched")
    assert "4 passed, 0 failed" in plugin("test", "reminders", "untouched", "--timeout", "60")
    assert "Installed reminders 1.0.0." in plugin("install", "reminders")
    Plugin(club.owner, club.guild, "reminders").enable()
    assert "nothing was done" in plugin("remove", "reminders", status=64)
    assert re.search(r"reminders +Reminders +1.0.0 +no +1", plugin("list"))
    plugin("remove", "reminders", "--yes")
    assert "reminders" not in plugin("list")
    assert "cannot be removed" in plugin("remove", "greeting", "--yes", status=1)


def test_bad_folders_are_refused(server):
    assert "lower-case" in plugin("new", "Two Words", status=64)
    assert "no plugin.yaml" in plugin("dev", status=1)
    plugin("new", "folders")
    write("folders", {"test.lua": "\ntest(", ".#main.lua": "an editor's file", "large.lua": "--" + "é\\" * 160_000})
    assert "nothing was changed" in plugin("new", "folders", status=73)
    assert "test.lua:2: " in plugin("test", "folders", status=1)
    plugin("install", "folders/")
    installed = plugin("list", "--json")
    for content, problem in [(b"\n\nend", "a.lua:3: "), (b"\n-- caf\xe9", "a.lua:2: save the file as UTF-8"), (b" " * 40_000, "512 kB")]:
        Path("folders/a.lua").write_bytes(content)
        assert problem in plugin("install", "folders", status=1)
    Path("folders/a.lua").unlink()
    os.mkfifo("folders/a.lua")
    assert "cannot be read" in plugin("install", "folders", status=1)
    assert plugin("list", "--json") == installed
    plugin("remove", "folders", "--yes")


FORMS = """
local function respond(interaction, kind, data)
  flux.post("/interactions/" .. interaction.id .. "/" .. interaction.token .. "/callback", { type = kind, data = data })
end
local function row(component) return { { type = 1, components = { component } } } end
flux.command("form", function(interaction)
  flux.reply(interaction, { content = "?", ephemeral = true, components = row({ type = 2, style = 1, label = "Go", custom_id = "go" }) })
end)
flux.component("go", function(interaction)
  respond(interaction, 9, { custom_id = "done", title = "T", components = row({ type = 4, style = 1, label = "L", custom_id = "a" }) })
end)
flux.component("done", function(interaction, _, values) respond(interaction, 7, { content = values.a }) end)
flux.command("Look up", function(interaction)
  respond(interaction, 5)
  flux.post("/webhooks/" .. flux.bot_id .. "/" .. interaction.token, { content = interaction.data.target_id })
end)
flux.command("broken", function() error("on purpose") end)
"""
TESTS = """test("unequal", function(t) t.equal({ 1 }, { 1, 2 }) end)
test("silent", function(t) t.next_message(t.channel_id) end)
test("refused", function(t) t.owner:send(t.channel_id, "") end)
test("endless", function() while true do end end)
test("logged", function(t) t.enable() t.owner:command(t.channel_id, "broken") end)
test("forms", function(t)
  t.enable()
  local modal = t.owner:click(t.owner:command(t.channel_id, "form"), "go")
  t.equal(t.owner:submit(modal, { a = "typed" }).content, "typed")
  local reply = t.owner:command(t.channel_id, "Look up", { target_id = t.bot_id })
  t.equal(reply.content, t.bot_id)
  t.owner:react(reply, "⭐")
  t.owner:unreact(reply, "⭐")
end)
"""


@pytest.mark.long
def test_failures_are_reported_with_their_line():
    commands = [{"name": "form", "description": "D"}, {"name": "broken", "description": "D"}, {"name": "Look up", "type": "USER"}]
    write("trial", {**files("trial", FORMS, commands=commands), "test.lua": TESTS})
    output = plugin("test", "trial", "--timeout", "5", status=1)
    for part in ["test.lua:1: expected [1,2], but got [1]", "test.lua:2: timed out", "test.lua:3: POST /channels/", "FAIL  trial: endless",
                 "the plugin logged an error", "main.lua:17: on purpose", "ok    trial: forms", "1 passed, 5 failed"]:
        assert part in output, output
    assert "no test" in plugin("test", "trial", "--filter", "other", status=64)


@pytest.mark.long
def test_dev_fills_settings_and_is_cleaned_up_after_a_kill(monkeypatch):
    monkeypatch.setenv("FLUX_DATA_DIR", "real")
    source = 'flux.on("CONFIGURE", function() print(flux.settings.channel, flux.settings.text) end)'
    channel, role = ({"key": kind, "type": kind, "label": "L", "required": True} for kind in ("channel", "role"))
    text = {"key": "text", "type": "text", "label": "L"}
    write("trial", files("trial", source, settings=[role]))
    with developing("trial") as killed:
        killed.prints("cannot be turned on: settings.role: .*\nSet it up at")
        for default in "first", "second":
            write("trial", files("trial", source, settings=[channel, {**text, "default": default}]))
            killed.prints(f"{killed.channel} {default}")
        killed.process.kill()
        killed.process.wait()
    with developing("trial") as closed:
        until(killed.is_gone)
        closed.process.send_signal(signal.SIGHUP)
        assert closed.process.wait(60) == 0
    assert until(closed.is_gone) and not Path("real").exists()
