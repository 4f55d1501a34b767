"""The page of a call: its layout, streams, the camera's preview, the overlay, and moving people."""

import pytest
from playwright.sync_api import expect
from support.hands import Keys
from support.themes import look
from voices import button, gather, hears, join, link, panel, room, sees, share, stands_still

keys = Keys()
OPEN_VIDEOS = "captures.filter((one) => one.kind === 'video' && one.readyState === 'live')"


@pytest.fixture
def two(server, people):
    return people("ada", server.nodes[0]), people("ben", server.nodes[-1])


def row(person, other, channel="Lounge"):
    return person.page.get_by_role("list", name=f"In {channel}").get_by_role("button", name=other.name)


def test_the_call_fills_the_page_and_a_hidden_chat_stays_unread(two):
    ada, ben = two
    lounge, page = gather(ada, ben, isMuted=True), ada.page
    join(ada)
    field, call, whole = page.locator(".composer textarea"), room(ada).bounding_box(), page.locator("main").bounding_box()
    assert call["y"] + call["height"] == whole["height"]
    assert field.bounding_box()["x"] > call["x"] + call["width"]
    field.fill("A draft")
    keys.press(button(ada, "Hide chat"))
    expect(field).to_have_count(0)
    ben.call("POST", f"/channels/{lounge['id']}/messages", {"content": f"Ready? <@{ada.call('GET', '/users/@me')['id']}>"})
    expect(button(ada, "Show chat")).to_have_text("1")
    keys.press(button(ada, "Show chat"))
    expect(page.locator(".conversation")).to_contain_text("Ready?")
    expect(field).to_have_value("A draft")
    keys.press(button(ada, "Hide chat"))
    page.locator("main > header").get_by_role("button", name="Member").click()
    page.locator(".people").get_by_text(ben.name).click(modifiers=["Shift"])
    expect(field).to_have_value(f"A draft @{ben.name} ")
    keys.press(button(ada, "Hide chat"))
    keys.press(button(ada, "Full screen"))
    expect(page.locator(":fullscreen")).to_have_count(1)
    button(ada, "Disconnect").click()
    expect(page.locator(":fullscreen")).to_have_count(0)
    expect(field).to_be_visible()


def test_a_stream_from_its_preview_to_its_end(two):
    ada, ben = two
    lounge = gather(ada, ben, isMuted=True)
    join(ada)
    share(ada, "Better text")
    expect(button(ada, "0 watching")).to_be_visible()
    expect(row(ben, ada).get_by_role("img", name="Live")).to_be_visible()
    row(ben, ada).hover()
    card = ben.page.get_by_role("button", name="Watch stream", exact=True)
    expect(card.locator("img")).to_have_js_property("naturalWidth", 480)
    look(ben, "voice-preview")
    card.click()
    sees(ben)
    keys.press(button(ada, "1 watching"))
    expect(ada.page.get_by_role("dialog")).to_contain_text(ben.name)
    look(ada, "voice-viewers")
    ada.page.keyboard.press("Escape")

    hears(ben)
    volume = room(ben).get_by_role("slider", name="Stream volume")
    volume.fill("60")
    button(ben, "Mute stream").click()
    stands_still(ben)
    button(ben, "Mute stream").click()
    expect(volume).to_have_value("60")

    button(ben, "Full screen").click()
    video = room(ben).locator("video")
    ben.until(lambda: video.evaluate("(one) => [innerWidth - one.clientWidth, innerHeight - one.clientHeight]"), [0, 0])
    expect(room(ben).locator(".voice-controls > div")).to_have_css("opacity", "0")
    ben.page.evaluate("document.exitFullscreen()")
    expect(button(ben, "Full screen")).to_have_attribute("aria-pressed", "false")

    sent = "peers.at(-1).getSenders().find((one) => one.track?.kind === 'video').track"
    first = ada.page.evaluate(f"{sent}.id")
    keys.press(button(ada, "Stream settings"))
    ada.page.get_by_role("switch", name="Hide stream preview").click()
    preview = f"/channels/{lounge['id']}/stream-previews/{ada.call('GET', '/users/@me')['id']}"
    ben.until(lambda: ben.call("GET", preview), {"image": None})
    look(ada, "voice-stream-settings")
    ada.page.get_by_label("Resolution", exact=True).select_option("720")
    ada.until(lambda: ada.page.evaluate(f"[{sent}.id, {sent}.getSettings().height]"), [first, 720])
    ada.page.get_by_role("button", name="Change source").click()
    ada.until(lambda: ada.page.evaluate(f"[{sent}.id === '{first}', {OPEN_VIDEOS}.length]"), [False, 1])
    sees(ben)

    # A refusal leaves the running stream alone.
    ada.page.evaluate("""() => {
      navigator.mediaDevices.getDisplayMedia = () => Promise.reject(new DOMException("Permission denied by system", "NotAllowedError"));
    }""")
    button(ada, "Stream settings").click()
    ada.page.get_by_role("button", name="Change source").click()
    expect(ada.page.get_by_text("Check that your system allows")).to_be_visible()
    sees(ben)
    button(ben, "Stop watching").click()
    expect(button(ada, "0 watching")).to_be_visible()


def test_a_camera_preview_sends_nothing(two):
    ada, ben = two
    gather(ada, ben, isMuted=True, alwaysPreviewCamera=True)
    join(ada)
    dialog, mark = ada.page.get_by_role("dialog", name="Preview camera"), row(ben, ada).get_by_role("img", name="Camera is on")
    keys.press(button(ada, "Camera"))
    expect(dialog.locator("video")).to_have_js_property("videoHeight", 180)
    look(ada, "voice-camera")
    assert not ada.page.evaluate("peers.at(-1).getSenders().some((one) => one.track?.kind === 'video')")
    expect(mark).to_have_count(0)
    ada.page.keyboard.press("Escape")
    ada.until(lambda: ada.page.evaluate(f"{OPEN_VIDEOS}.length"), 0)
    keys.press(button(ada, "Preview camera"))
    keys.press(dialog.get_by_role("button", name="Turn on camera"))
    expect(mark).to_be_visible()
    ada.until(lambda: ada.page.evaluate(f"{OPEN_VIDEOS}.length"), 1)


def test_the_overlay_and_dragging_people(two):
    ada, ben = two
    guild, page = gather(ada, ben)["guild_id"], ada.page
    ada.call("POST", f"/guilds/{guild}/channels", {"name": "Booth", "type": 2})
    for one in two:
        join(one)
    button(ada, "Mute").click()
    button(ada, "Game overlay").click()
    page.evaluate("void Object.defineProperty(document, 'hidden', { value: true })")
    speaking = """[...(documentPictureInPicture.window?.document.querySelectorAll("[data-speaking] bdi") ?? [])]
        .map((one) => [one.textContent, getComputedStyle(one).fontWeight])"""
    for expected in [], [[ben.name, "650"]]:
        button(ben, "Mute").click()
        ada.until(lambda: page.evaluate(speaking), expected)

    expect(row(ben, ada)).to_have_attribute("draggable", "false")
    channels = ada.call("GET", f"/guilds/{guild}/channels")
    for target in "general", "Booth":
        row(ada, ben).drag_to(link(ada, target))
    expect(panel(ben)).to_contain_text("ConnectedBooth")
    assert ada.call("GET", f"/guilds/{guild}/channels") == channels
    row(ben, ben, "Booth").drag_to(link(ben, "Lounge"))
    expect(panel(ben)).to_contain_text("ConnectedLounge")
    button(ada, "Disconnect").click()
    ada.until(lambda: page.evaluate("Boolean(documentPictureInPicture.window)"), False)
