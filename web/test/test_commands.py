"""Two people use the commands, components and modal of a bot that is a web service."""

import json
import os
import re
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from playwright.sync_api import expect
from support.commands import CARD, COMMANDS, offers
from support.hands import Keys, Mouse
from support.nodes import start
from support.pictures import png
from support.themes import look

# The DER header of an Ed25519 public key (RFC 8410).
KEY_HEADER = "302a300506032b6570032100"


FORM = {"custom_id": "form", "title": "Join the hike", "components": [
    {"type": 1, "components": [{"type": 4, "custom_id": "note", "label": "Note", "style": 2}]},
    {"type": 18, "label": "Pace", "component": {"type": 21, "custom_id": "pace", "options": offers("Slow", "Brisk")}},
    {"type": 18, "label": "Remind me in", "component": {"type": 8, "custom_id": "where"}},
    {"type": 18, "label": "I have a car", "component": {"type": 23, "custom_id": "car"}}]}


class Bot(BaseHTTPRequestHandler):
    """Answers with its server's `reply`, and keeps the last interaction as `heard`."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        event = json.loads(body)
        usual = {1: {"type": 1}, 4: {"type": 8, "data": {"choices": [{"name": "Blue Lake", "value": "lake"}, {"name": "Bluff", "value": "bluff"}]}}}
        if event["type"] not in usual:
            self.server.heard = event
        self.send_response(200 if event["type"] != 1 or self.is_signed(body) else 401)
        self.end_headers()
        self.wfile.write(json.dumps(usual.get(event["type"]) or self.server.reply).encode())

    def is_signed(self, body):
        folder = self.server.folder
        (folder / "signature").write_bytes(bytes.fromhex(self.headers["X-Signature-Ed25519"]))
        (folder / "text").write_bytes(self.headers["X-Signature-Timestamp"].encode() + body)
        verify = "openssl pkeyutl -verify -pubin -keyform DER -inkey key -rawin -in text -sigfile signature"
        return subprocess.run(verify.split(), cwd=folder, capture_output=True).returncode == 0


@pytest.fixture
def server():
    yield from start(int(os.environ.get("FLUX_TEST_NODES", "1")), ["--set", "outgoing.allowed_networks=127.0.0.1"])


@pytest.fixture
def bot(tmp_path):
    with ThreadingHTTPServer(("127.0.0.1", 0), Bot) as service:
        service.folder = tmp_path
        threading.Thread(target=service.serve_forever).start()
        yield service
        service.shutdown()


def test_commands(server, people, bot):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.register()
    ben.register()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channel = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    ben.call("POST", "/invites/" + ada.call("POST", f"/channels/{channel}/invites", {})["code"], {})
    application = ada.call("POST", "/applications", {"name": "Ranger"})["id"]
    ada.call("POST", f"/oauth2/authorize?client_id={application}&scope=bot", {"guild_id": guild})
    ada.call("PUT", f"/applications/{application}/commands", COMMANDS)
    hers = ada.go(f"/settings/bots/{application}")
    (bot.folder / "key").write_bytes(bytes.fromhex(KEY_HEADER + hers.get_by_label("Public key").input_value()))
    hers.get_by_label("Interactions endpoint").fill(f"http://127.0.0.1:{bot.server_port}")
    hers.keyboard.press("Enter")
    expect(hers.get_by_text("URL saved")).to_be_visible()
    hers, his = (one.go(f"/channels/{guild}/{channel}") for one in (ada, ben))

    # A command by the keyboard, with a mistake.
    hers.get_by_role("textbox", name="Message #").fill("/")
    expect(hers.get_by_role("option").filter(has_not_text="Built-in")).to_have_count(2)
    look(ada, "picker")
    hers.keyboard.type("pl\n")
    expect(hers.get_by_role("combobox", name="goal")).to_be_focused()
    expect(hers.get_by_role("option", name="Blue Lake")).to_be_visible()
    look(ada, "options")
    for key in ["ArrowDown", "Tab", "2", "0", "Tab", "b", "e", "n", "Enter", "Enter"]:
        hers.keyboard.press(key)
    expect(hers.get_by_text("The maximum is 12.")).to_be_visible()
    hers.get_by_label("map").set_input_files({"name": "way.gpx", "mimeType": "text/xml", "buffer": b"<gpx/>"})
    hers.get_by_label("hours").fill("3")
    bot.reply = {"type": 5}
    hers.keyboard.press("Enter")
    expect(his.get_by_text("Thinking")).to_be_visible()
    expect(hers.get_by_role("textbox", name="Message #")).to_be_focused()
    goal, hours, guide, track = (one["value"] for one in bot.heard["data"]["options"][0]["options"])
    resolved = bot.heard["data"]["resolved"]
    assert (goal, hours, resolved["users"][guide]["username"], resolved["attachments"][track]["filename"]) == ("lake", 3, ben.name, "way.gpx")
    ada.call("POST", f"/webhooks/{application}/{bot.heard['token']}", {"flags": 1 << 15, "components": CARD})

    # A menu, and an answer for one person.
    bot.reply = {"type": 4, "data": {"content": "Noted", "flags": 64}}
    for food in ("Cake", "Tea"):
        his.get_by_role("combobox", name="I bring").click()
        his.get_by_role("option", name=food).click()
    his.get_by_role("button", name="Submit").click()
    expect(his.get_by_role("article").filter(has_text="Noted")).to_be_visible()
    assert bot.heard["data"]["values"] == ["cake", "tea"]
    look(ben, "components")

    # A modal keeps its content when the bot fails.
    bot.reply = {"type": 9, "data": FORM}
    Keys().press_on(his.get_by_role("article").filter(has_text="Saturday"), "Join")
    form = his.get_by_role("dialog", name="Join the hike")
    expect(form.get_by_label("Note")).to_be_focused()
    his.keyboard.type("With a dog")
    form.get_by_label("Brisk").check()
    form.get_by_role("combobox").click()
    form.get_by_role("option").first.click()
    bot.reply = {}
    form.get_by_role("button", name="Submit").click()
    expect(form.get_by_text("The bot did not respond.")).to_be_visible()
    look(ben, "modal")
    bot.reply = {"type": 7, "data": {"components": [{"type": 10, "content": "One has joined"}]}}
    form.get_by_role("button", name="Submit").click()
    expect(form).to_be_hidden()
    note, pace, where, car = (one.get("component") or one["components"][0] for one in bot.heard["data"]["components"])
    assert (note["value"], pace["value"], where["values"], car["value"]) == ("With a dog", "brisk", [channel], False)
    expect(hers.get_by_role("log")).to_contain_text("One has joined")
    expect(hers.get_by_role("log")).not_to_contain_text("Noted")

    # A text that is no command is a message, and context commands act on it and on its author.
    his.get_by_role("textbox", name="Message #").fill("/etc/hosts")
    his.keyboard.press("Enter")
    message = hers.get_by_role("article").filter(has_text="/etc/hosts")
    bot.reply = {"type": 4, "data": {"content": "Done"}}
    Mouse().press_on(message, "More")
    hers.get_by_role("menuitem", name="Translate").click()
    expect(his.get_by_role("log")).to_contain_text("used Translate")
    assert bot.heard["data"]["target_id"] == message.get_attribute("data-message")
    message.get_by_role("button", name=ben.name, exact=True).click()
    hers.get_by_role("button", name="Wave").click()
    expect(his.get_by_role("log")).to_contain_text("used Wave")

    # A rule takes a command away.
    ada.go(f"/channels/{guild}/settings/commands")
    hers.get_by_label("Permissions for").select_option(label="Ranger: /hike")
    hers.get_by_role("combobox", name="Add a role").press_sequentially("everyone\n")
    hers.get_by_role("switch", name="@everyone").uncheck()
    look(ada, "rules")
    hers.get_by_role("button", name="Save").click()
    expect(hers.get_by_role("button", name="Save")).to_be_hidden()
    his.get_by_role("textbox", name="Message #").fill("/")
    expect(his.get_by_role("option").filter(has_not_text="Built-in")).to_have_count(1)
    his.keyboard.press("Enter")
    expect(hers.get_by_role("switch", name="@everyone")).not_to_be_checked()
    expect(his.get_by_role("log")).to_contain_text("used /weather")


def test_a_layout_with_files(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channel = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    hook = ada.call("POST", f"/channels/{channel}/webhooks", {"name": "Ranger"})
    lake, hut = ({"media": {"url": f"attachment://{name}.png"}, "description": f"The {name}"} for name in ("lake", "hut"))
    layout = [{"type": 17, "accent_color": 0x1B8A4B, "components": [
        {"type": 9, "components": [{"type": 10, "content": "## Saturday\nTo the lake"}], "accessory": {"type": 11, **hut}},
        {"type": 12, "items": [lake, {**hut, "spoiler": True}]}, {"type": 14, "spacing": 2},
        {"type": 13, "file": {"url": "attachment://way.gpx"}}]},
        {"type": 17, "spoiler": True, "components": [{"type": 10, "content": "There is cake"}]}]
    files = {"lake.png": png(400, 300), "hut.png": png(300, 400), "way.gpx": b"x" * 2_000}
    parts = {f"files[{n}]": {"name": name, "mimeType": "application/octet-stream", "buffer": content} for n, (name, content) in enumerate(files.items())}
    page = ada.go(f"/channels/{guild}/{channel}")
    sent = page.request.post(f"{server.nodes[0].url}/api/webhooks/{hook['id']}/{hook['token']}?wait=true&with_components=true",
                             multipart={"payload_json": json.dumps({"flags": 1 << 15, "components": layout}), **parts}).json()
    expect(page.locator(".components .file")).to_contain_text(re.compile(r"way\.gpx2"))
    expect(page.locator(".components .picture.covered")).to_have_count(1)
    look(ada, "layout")
    page.get_by_role("button", name="Spoiler", exact=True).last.click()
    expect(page.locator(".component-spoiler")).to_have_count(0)
    page.get_by_role("button", name="The lake").click()
    expect(page.get_by_role("dialog")).to_be_visible()
    page.keyboard.press("Escape")

    # A reply quotes its text, and a forward shows all of it.
    reference = {"message_id": sent["id"], "channel_id": channel}
    ada.call("POST", f"/channels/{channel}/messages", {"content": "Count me in", "message_reference": reference})
    reply = page.get_by_role("article").filter(has_text="Count me in")
    expect(reply).to_contain_text("To the lake")
    expect(reply).not_to_contain_text("cake")
    ada.call("POST", f"/channels/{channel}/messages", {"message_reference": {**reference, "type": 1}})
    expect(page.locator(".components.forwarded").get_by_role("link", name="way.gpx", exact=True)).to_be_visible()
    page.set_viewport_size({"width": 390, "height": 800})
    look(ada, "layout-forwarded")
