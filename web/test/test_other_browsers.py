"""The stories of test_conversation.py in Firefox and WebKit. test/run gives them a network namespace of their own."""

import base64
import signal

import pytest
from support.nodes import wait_for
from support.people import PASSWORD
from support.pictures import PHOTO, as_from_a_camera
from support.webdriver import ENTER, Firefox, Visitor, WebKit

MESSAGES = "[role=log] article:not(.system) .text p"
WAITING = ".message.waits .text p"
each_engine = pytest.mark.parametrize("engine", [Firefox, WebKit], ids=["firefox", "webkit"])


def register(visitor: Visitor) -> None:
    visitor.go("/register")
    visitor.write("Name", visitor.name)
    visitor.write("Password", PASSWORD + ENTER)
    wait_for("the first screen", lambda: visitor.texts(".rail"))


def found_a_club(visitor: Visitor) -> str:
    """Returns the id of its first channel."""
    visitor.press("Add a community", "Create my own", "Create community")
    visitor.sees("main > header h1", ["general"])
    return visitor.page.evaluate("() => location.pathname").split("/")[-1]


def contents(visitor: Visitor, channel: str) -> list[str]:
    return [message["content"] for message in visitor.stored(channel)]


@pytest.mark.gate
def test_a_first_message_in_firefox(server, visitors):
    ada = visitors("ada", server.nodes[0], Firefox)
    register(ada)
    channel = found_a_club(ada)
    ada.say("Hello from **Firefox**")
    ada.until(lambda: contents(ada, channel), ["Hello from **Firefox**"])
    ada.call("POST", f"/channels/{channel}/messages", {"content": "By the gateway"})
    ada.sees(MESSAGES, ["Hello from Firefox", "By the gateway"])


@each_engine
def test_a_photo_waits_in_its_draft_and_is_sent_smaller(server, visitors, engine, tmp_path):
    ada = visitors("ada", server.nodes[0], engine)
    register(ada)
    channel = found_a_club(ada)
    # So large that it is stored as a blob, where the browser can.
    (tmp_path / "hut.jpg").write_bytes(as_from_a_camera(base64.b64decode(ada.page.evaluate(PHOTO)), b"47.3 N\0") + bytes(8 << 20))
    ada.attach(tmp_path / "hut.jpg")
    ada.until(lambda: len(ada.kept("drafts")), 1)
    ada.go(ada.page.evaluate("() => location.pathname"))
    wait_for("the draft", lambda: ada.texts(".chosen li"))
    ada.say("The hut")
    ada.until(lambda: contents(ada, channel), ["The hut"])
    [file] = ada.stored(channel)[0]["attachments"]
    assert file["size"] <= 500_000 and 1080 <= file["width"] < file["height"]


@each_engine
def test_from_the_first_minute_on(cluster, visitors, engine, tmp_path):
    ada, lin = visitors("ada", cluster.nodes[0], engine), visitors("lin", cluster.nodes[1], engine)
    for visitor in (ada, lin):
        register(visitor)
        visitor.press("Friends")
    ada.write("Username", lin.name + ENTER)
    lin.press("Pending", f"Accept request from {ada.name}")
    ada.press("All", f"Message {lin.name}")
    ada.say("Hello!")
    lin.press(f"{ada.name}, 1 unread message")
    lin.sees(MESSAGES, ["Hello!"])

    channel = found_a_club(ada)
    [link] = wait_for("the invite", lambda: [text for text in ada.texts("main input") if "/invite/" in text])
    lin.go(link[link.index("/invite/") :])
    lin.press("Join")
    lin.sees("main > header h1", ["general"])

    # The node of one is killed in the middle: nothing is lost or doubled on either screen.
    written = []
    for turn in range(6):
        for visitor in (ada, lin):
            written.append(f"{turn} by {visitor.name}")
            visitor.say(written[-1])
        if turn == 2:
            cluster.nodes[1].end(signal.SIGKILL)
            lin.line.lead_to(cluster.nodes[2].client)
    for visitor in (ada, lin):
        visitor.until(lambda: (len(visitor.texts(MESSAGES)), visitor.kept("jobs")), (len(written), []))
    stored = contents(ada, channel)
    for visitor in (ada, lin):
        assert [text for text in stored if text.endswith(visitor.name)] == [text for text in written if text.endswith(visitor.name)]
        visitor.sees(MESSAGES, stored)
        visitor.sees(WAITING, [])

    # A file, a reaction, an edit.
    (notes := tmp_path / "notes.txt").write_text("from a file")
    ada.attach(notes)
    ada.say("With notes")
    lin.sees(".file div a", ["notes.txt"])
    ada.press_on("With notes", "Add reaction")
    ada.write("Search emoji", "thumbs up" + ENTER)
    lin.sees(".reactions [aria-pressed]", ["👍1"])
    ada.press_on("With notes", "Edit")
    ada.write("Edit message", " and more" + ENTER)
    lin.until(lambda: lin.texts(MESSAGES)[-1], "With notes and more (edited)")

    # A channel that becomes private leaves the other's list.
    ada.press("Community menu", "Create channel")
    ada.write("Name", "secret" + ENTER)
    lin.until(lambda: "secret" in lin.texts(".channel .name"), True)
    ada.press("Community menu", "Settings", "Channels", "secret", "Private", "Save")
    lin.until(lambda: "secret" in lin.texts(".channel .name"), False)


@each_engine
def test_what_is_written_offline_goes_out_once_and_in_order(server, visitors, engine, tmp_path):
    ada = visitors("ada", server.nodes[0], engine)
    register(ada)
    channel = found_a_club(ada)
    place = ada.page.evaluate("() => location.pathname")
    ada.say("First")
    ada.until(lambda: ada.page.evaluate("() => navigator.serviceWorker.controller !== null"), True)
    ada.until(lambda: channel in str(ada.kept("state")) and "First" in str(ada.kept("channels")), True)

    ada.line.cut()
    texts = ["one", "two", "three", "four"]
    for text in texts[:3]:
        ada.say(text)
    (notes := tmp_path / "notes.txt").write_text("from a file")
    ada.attach(notes)
    ada.say("four")
    ada.press_on("First", "React with 👍")
    ada.until(lambda: len(ada.kept("jobs")), 5)

    # Everything is there again, and the line is still gone.
    ada.page.reopen()
    ada.go(place)
    ada.sees(MESSAGES, ["First", *texts])
    ada.sees(WAITING, texts)

    ada.line.mend()
    ada.sees(WAITING, [])
    ada.until(lambda: ada.kept("jobs"), [])
    ada.sees(MESSAGES, ["First", *texts])
    stored = ada.stored(channel)
    assert [message["content"] for message in stored] == ["First", *texts]
    assert [reaction["count"] for reaction in stored[0]["reactions"]] == [1]
    assert ada.page.evaluate("async (url) => (await fetch(url)).text()", stored[-1]["attachments"][0]["url"]) == "from a file"
