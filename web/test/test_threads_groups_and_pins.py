"""Threads, groups, a guild's own names, avatars and emoji, notification settings, pins, and files that play."""

import re
import wave
from contextlib import closing
from http.client import HTTPConnection

import pytest
from playwright.sync_api import Locator, Page, expect
from support.chat import club, field, message, say, write
from support.hands import Mouse
from support.menus import press
from support.people import PASSWORD, Person
from support.pictures import PICTURE
from support.talk import ask
from support.themes import look

# A few frames of WebM, recorded by the browser.
FILM = """async () => {
  const canvas = Object.assign(document.createElement("canvas"), { width: 64, height: 48 });
  const pen = canvas.getContext("2d");
  const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: "video/webm;codecs=vp8" });
  const parts = [];
  recorder.ondataavailable = ({ data }) => data.size && parts.push(data);
  recorder.start(50);
  for (let frame = 0; parts.length < 5; frame += 1) {
    pen.fillRect(frame % 64, 0, 1, 48);
    await new Promise(requestAnimationFrame);
  }
  await new Promise((done) => { recorder.onstop = done; recorder.stop(); });
  return [...new Uint8Array(await new Blob(parts).arrayBuffer())];
}"""


@pytest.fixture
def two(server, people) -> tuple[Person, Person]:
    pair = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    for person in pair:
        person.register()
    return pair


def listed(page: Page, name: str) -> Locator:
    return page.locator("nav.channels").get_by_role("link", name=name)


def in_full_view(page: Page) -> None:
    page.get_by_role("link", name="Open in full view").click()
    expect(field(page)).to_have_count(1)


def is_loaded(picture: Locator) -> None:
    expect(picture).not_to_have_js_property("naturalWidth", 0)


@pytest.mark.gate
def test_a_thread_from_its_start_to_its_end(two):
    ada, ben = two
    place = club(ada, ben)
    ben.go(place["address"])
    write(ben, "Who brings a rope?")
    Mouse().press_on(message(ada.page, "a rope"), "More")
    press(ada.page, "Create thread")
    ada.page.get_by_label("Thread name").fill("Ropes")
    ada.page.keyboard.press("Enter")
    expect(ada.page.locator(".thread-starter")).to_contain_text("Who brings a rope?")
    look(ada, "thread-beside")
    in_full_view(ada.page)
    write(ada, "I have sixty metres")

    link = message(ben.page, "a rope").get_by_role("link", name="Ropes")
    expect(link).to_contain_text("1 message")
    expect(listed(ben.page, "Ropes")).to_have_count(0)
    link.click()
    in_full_view(ben.page)
    write(ben, "That will do")
    expect(message(ada.page, "That will do")).to_be_visible()
    ben.page.get_by_role("link", name="Thread in #tour").click()
    write(ada, "See you there")
    expect(listed(ben.page, "Ropes")).to_contain_text("unread")

    press(ada.page, "Thread options", "Archived")
    expect(listed(ben.page, "Ropes")).to_contain_text("unread")
    press(ben.page, "Threads")
    ben.page.get_by_role("tab", name="Archived", exact=True).click()
    archived = ben.page.get_by_role("dialog").get_by_role("link", name="Ropes")
    expect(archived).to_contain_text("3 messages")
    look(ben, "threads")
    archived.click()
    ben.page.reload()
    expect(message(ben.page, "See you there")).to_be_visible()
    in_full_view(ben.page)
    write(ben, "One more thing")
    expect(message(ada.page, "One more thing")).to_be_visible()

    press(ada.page, "Thread options", "Locked")
    expect(ben.page.get_by_text("This thread is locked.")).to_be_visible()
    press(ada.page, "Thread options", "Delete thread", "Delete thread")
    expect(ben.page.get_by_role("heading", name="Channel not found")).to_be_visible()
    expect(message(ada.page, "a rope")).not_to_contain_text("Ropes")

    press(ada.page, "Threads", "Create thread")
    ada.page.get_by_role("switch", name="Private").check()
    ada.page.get_by_label("Thread name").fill("Surprise")
    with ada.page.expect_response("**/threads") as started:
        ada.page.keyboard.press("Enter")
    assert started.value.json()["thread_metadata"]["invitable"] is False
    press(ada.page, "Thread options", "Thread members")
    ada.page.get_by_label("Add members").fill("ben")
    press(ada.page, f"Add {ben.name}")
    expect(listed(ben.page, "Surprise")).to_be_visible()
    look(ada, "thread-people")
    press(ada.page, f"Remove {ben.name}")
    expect(listed(ben.page, "Surprise")).to_have_count(0)


def test_a_group_of_friends(two, server, people):
    ada, ben = two
    cem = people("cem", server.nodes[0], bare=True)
    cem.register()
    for friend in (ben, cem):
        ada.call("POST", "/users/@me/relationships", {"username": friend.name})
        friend.call("PUT", f"/users/@me/relationships/{ada.call('GET', '/users/@me')['id']}", {})
    press(ada.page, "Create group")
    for friend in (ben, cem):
        ada.page.get_by_role("checkbox", name=friend.name).check()
    look(ada, "group-new")
    press(ada.page, "Create group")
    write(ada, "Saturday at six?")
    ben.page.locator(".conversations a").filter(has_text=f"{ada.name}: Saturday at six?").click()
    expect(listed(ben.page, "3 members")).to_be_visible()
    write(ben, "Six is fine")
    expect(message(ada.page, "Six is fine")).to_be_visible()

    ada.page.get_by_role("heading", level=1).get_by_role("button").click()
    ada.page.get_by_label("Group name").fill("Rope team")
    ada.call("PATCH", f"/channels/{ada.page.url.split('/')[-1]}", {"icon": PICTURE})
    is_loaded(listed(ben.page, "3 members").locator("img"))
    look(ada, "group")
    press(ada.page, f"Remove {cem.name}", "Save")
    expect(message(ben.page, f"removed {cem.name}")).to_be_visible()
    expect(listed(ben.page, "Rope team")).to_contain_text("2 members")
    menu = "Options for Rope team"
    press(ada.page, menu, "Add friends")
    ada.page.get_by_role("checkbox", name=cem.name).check()
    expect(ada.page.get_by_role("switch", name="Show earlier messages")).not_to_be_checked()
    look(ada, "group-add")
    press(ada.page, "Add friends")
    expect(message(ben.page, f"added {cem.name}")).to_be_visible()
    group = ada.page.url.split("/")[-1]
    page = cem.page
    page.goto(ada.page.url)
    write(ada, "Welcome")
    expect(message(page, "Welcome")).to_be_visible()
    expect(page.get_by_text("Six is fine")).to_have_count(0)
    cem.call("DELETE", f"/channels/{group}/recipients/@me")
    expect(listed(ada.page, "Rope team")).to_contain_text("2 members")
    press(ada.page, menu, "Add friends")
    ada.page.get_by_role("checkbox", name=cem.name).check()
    ada.page.get_by_role("switch", name="Show earlier messages").check()
    press(ada.page, "Add friends")
    listed(page, "Rope team").click()
    expect(message(page, "Six is fine")).to_be_visible()

    field(ben.page).fill("half a thought")
    press(ben.page, menu, "Notifications")
    with ben.page.expect_response("**/@me/settings"):
        ben.page.get_by_role("combobox", name="Mute", exact=True).select_option(label="For 1 hour")
    ben.go("/channels/@me/friends")
    expect(listed(ben.page, "Rope team")).to_contain_text("draft, muted")
    listed(ben.page, "Rope team").click()
    expect(field(ben.page)).to_have_value("half a thought")
    press(ben.page, menu, "Leave group", "Leave group")
    expect(message(ada.page, f"{ben.name} left")).to_be_visible()
    expect(listed(ben.page, "Rope team")).to_have_count(0)


def test_a_guild_has_its_own_names_avatars_emoji_and_notifications(two):
    ada, ben = two
    place = club(ada, ben)
    guild = place["guild"]
    ben.go(place["address"])
    ada.call("POST", f"/guilds/{guild}/emojis", {"name": "summit", "image": PICTURE})
    field(ben.page).press_sequentially("On top :summi")
    ben.page.get_by_role("option", name=":summit:").click()
    field(ben.page).press("Enter")
    said = message(ada.page, "On top")
    is_loaded(said.get_by_alt_text(":summit:"))
    Mouse().press_on(said, "Add reaction")
    press(ada.page, "summit")
    is_loaded(ben.page.get_by_role("button", name=":summit:, 1 reaction").locator("img"))

    ben.call("PATCH", f"/guilds/{guild}/members/@me", {"nick": "Warden", "avatar": PICTURE})
    avatar = f"img[src^='/guilds/{guild}/users/']"
    field(ada.page).press_sequentially("@Ward")
    is_loaded(ada.page.get_by_role("option", name="Warden").locator(avatar))
    field(ada.page).clear()
    said.get_by_role("button", name="Warden", exact=True).click()
    for shown in (said, ada.page.get_by_role("complementary"), ada.page.get_by_role("dialog")):
        expect(shown).to_contain_text("Warden")
        is_loaded(shown.locator(avatar))
    look(ada, "guild-profile")

    listed(ben.page, "tour").click(button="right")
    press(ben.page, "Notifications")
    with ben.page.expect_response("**/settings"):
        ben.page.get_by_role("radio", name="All messages").check()
    with ben.page.expect_response("**/settings"):
        ben.page.get_by_role("combobox", name="Mute", exact=True).select_option(label="For 8 hours")
    look(ben, "notifications")
    ben.page.reload()
    listed(ben.page, "muted").click(button="right")
    press(ben.page, "Notifications")
    expect(ben.page.get_by_role("radio", name="All messages")).to_be_checked()
    expect(ben.page.get_by_role("combobox", name="Mute", exact=True)).to_have_value("until")


def test_a_pin_shows_before_the_answer_and_goes_with_a_refusal(server, people):
    ada = people("ada", server.nodes[0], service_workers="block")
    ada.register()
    say(ada, club(ada), "The key is under the stone")
    held = []
    ada.page.route("**/messages/pins/*", lambda route: held.append(route), times=1)
    Mouse().press_on(message(ada.page, "The key"), "More")
    press(ada.page, "Pin", "Pinned messages")
    expect(ada.page.get_by_role("dialog")).to_contain_text("The key")
    held[0].abort()
    expect(ada.page.get_by_role("dialog")).not_to_contain_text("The key")
    press(ada.page, "Try again")
    expect(message(ada.page, "pinned a message")).to_be_visible()
    expect(message(ada.page, "The key").get_by_role("img", name="Pinned")).to_be_visible()


@pytest.mark.parametrize("kind", ["role", "channel"])
def test_a_deletion_shows_before_the_answer_and_is_undone_by_a_refusal(server, people, kind):
    ada = people("ada", server.nodes[0], service_workers="block")
    ada.register()
    guild = club(ada)["guild"]
    made = ada.call("POST", f"/guilds/{guild}/{kind}s", {"name": "guides"})["id"]
    page = ada.go(f"/channels/{guild}/settings/{kind}s/{made}")
    held = []
    page.route(f"**/api/**/{made}", lambda route: held.append(route), times=1)
    press(page, f"Delete {kind}", f"Delete {kind}")
    expect(page).to_have_url(re.compile(f"{kind}s$"))
    expect(page.get_by_role("link", name="guides")).to_have_count(0)
    ada.until(lambda: len(held), 1)
    held[0].abort()
    expect(page.get_by_role("link", name="guides")).to_be_visible()
    press(page, "Try again")
    ada.until(lambda: len(ada.call("GET", f"/guilds/{guild}/{kind}s")), 1)


def test_dropped_sound_and_video_play_and_channels_are_dragged(two, tmp_path):
    ada, ben = two
    place = club(ada, ben)
    ben.go(place["address"])
    sound, film = tmp_path / "horn.wav", tmp_path / "ridge.webm"
    with wave.open(str(sound), "wb") as out:
        out.setparams((1, 1, 8000, 0, "NONE", ""))
        out.writeframes(bytes(range(100, 150)) * 40)
    film.write_bytes(bytes(ada.page.evaluate(FILM)))
    tools = ada.context.new_cdp_session(ada.page)
    drag = {"x": 600, "y": 300, "data": {"items": [], "files": [str(sound), str(film)], "dragOperationsMask": 1}}
    for step in ("dragEnter", "dragOver"):
        tools.send("Input.dispatchDragEvent", {"type": step, **drag})
    expect(ada.page.locator(".drop")).to_be_visible()
    tools.send("Input.dispatchDragEvent", {"type": "drop", **drag})
    expect(ada.page.locator(".composer")).to_contain_text(film.name)
    write(ada, "From the ridge")
    for kind in ("audio", "video"):
        player = message(ben.page, "From the ridge").locator(kind)
        player.evaluate("(player) => player.play()")
        expect(player).to_have_js_property("ended", True)
    expect(player).to_have_js_property("videoWidth", 64)

    ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "gear", "type": 0})
    expect(listed(ben.page, "")).to_have_text([re.compile("tour"), re.compile("gear")])
    listed(ada.page, "gear").drag_to(listed(ada.page, "tour"), target_position={"x": 40, "y": 3})
    expect(listed(ben.page, "")).to_have_text([re.compile("gear"), re.compile("tour")])


def test_a_large_guild_loads_its_members_on_demand(two, server):
    ada, ben = two
    place = club(ben, ada)
    code = ben.call("POST", f"/channels/{place['channel']}/invites", {})["code"]
    with closing(HTTPConnection("127.0.0.1", server.nodes[0].client)) as line:
        for number in range(50):
            account = {"username": f"{number}.{ada.name}", "password": PASSWORD, "return_token": True}
            ask(line, ask(line, None, "/auth/register", account)["token"], f"/invites/{code}", {})
    ben.call("PATCH", f"/guilds/{place['guild']}/members/@me", {"nick": "Warden"})
    # The lowest threshold that the gateway takes spares 200 more accounts.
    ada.page.add_init_script(
        """const { send } = WebSocket.prototype;
        WebSocket.prototype.send = function (text) { send.call(this, text.replace('"large_threshold":250', '"large_threshold":50')); };"""
    )
    sent = []
    ada.page.on("websocket", lambda socket: socket.on("framesent", lambda text: sent.append(text)))
    warden = ada.go(place["address"]).get_by_role("complementary").get_by_role("button", name="Warden")
    expect(warden.locator("i.online")).to_be_visible()
    assert any('"op":14' in text for text in sent) and not any('"online":true' in text for text in sent)
    ben.call("PATCH", "/users/@me/settings", {"status": "dnd"})
    expect(warden.locator("i.dnd")).to_be_visible()
