"""Devices that come and go, volumes, and push to talk."""

import re

import pytest
from playwright.sync_api import expect
from support.hands import Keys
from support.themes import look
from voices import LOUDNESS, PLAYERS, button, gather, hears, join, panel, room, stands_still

keys = Keys()
HEADSET = "Fake Audio Input 2"
# A headless browser has no plugs and no prompt. `unplug(text)` removes the devices with that in their names, and restores the others.
PLUGS = """() => {
  const media = navigator.mediaDevices, enumerate = media.enumerateDevices.bind(media), { getUserMedia } = media;
  const answered = new Promise((done) => { window.allow = done; });
  let missing;
  const isPlugged = ({ label }) => !label.includes(missing);
  media.enumerateDevices = async () => (await enumerate()).filter(isPlugged);
  media.getUserMedia = async (wanted) => {
    await answered;
    const ids = (await media.enumerateDevices()).filter(({ kind }) => kind === "audioinput").map((one) => one.deviceId);
    if (ids.length === 0) throw new DOMException("", "NotFoundError");
    if (wanted.audio.deviceId && !ids.includes(wanted.audio.deviceId.exact)) throw new OverconstrainedError("deviceId");
    return getUserMedia(wanted);
  };
  window.unplug = (text) => {
    missing = text;
    const track = captures.at(-1);
    if (track.readyState === "live" && !isPlugged(track)) track.stop(), track.dispatchEvent(new Event("ended"));
    media.dispatchEvent(new Event("devicechange"));
  };
  window.muteBySystem = (value) =>
    Object.defineProperty(captures.at(-1), "muted", { value, configurable: true }).dispatchEvent(new Event(value ? "mute" : "unmute"));
}"""


@pytest.fixture
def two(server, people):
    both = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    for one in both:
        one.context.add_init_script(PLAYERS)
    return both


def row(person, other):
    return person.page.get_by_role("list", name="In Lounge").get_by_role("button", name=other.name)


def volumes(person):
    return person.page.evaluate("players.filter((one) => one.srcObject).map((one) => one.volume).sort()")


def test_devices_are_followed_and_a_mute_holds(two):
    ada, ben = two
    gather(ada, ben)
    page, warning, muted = ada.page, room(ada).get_by_role("alert"), row(ben, ada).get_by_role("img", name="Muted")

    def uses(label, is_open):
        ada.until(lambda: page.evaluate("captures.filter((one) => one.readyState === 'live').map((one) => [one.label, one.enabled])"), [[label, is_open]])
        expect(muted).to_have_count(0 if is_open else 1)

    page.evaluate(PLUGS)
    join(ben)
    join(ada)
    expect(warning).to_contain_text("If your browser asks")
    expect(muted).to_be_visible()
    hears(ada)
    page.evaluate("allow()")
    hears(ben)
    default = page.evaluate("captures[0].label")

    keys.press(button(ada, "Audio devices"))
    page.get_by_label("Microphone", exact=True).select_option(label=HEADSET)
    [speaker] = page.get_by_label("Speakers", exact=True).select_option(label="Fake Audio Output 2")
    look(ada, "voice-devices")
    page.keyboard.press("Escape")
    uses(HEADSET, True)
    for missing, label, sink in ("2", default, ""), (None, HEADSET, speaker):
        page.evaluate("(text) => unplug(text)", missing)
        expect(page.get_by_text(f"Microphone changed to {label}")).to_be_visible()
        uses(label, True)
        ada.until(lambda: page.evaluate("players.findLast((one) => one.srcObject).sinkId"), sink)

    # Her only microphone comes back as it was, unless she has pressed the key meanwhile.
    for presses, is_open in (0, True), (1, False), (0, False):
        page.evaluate("unplug('Input')")
        expect(warning).to_contain_text("No microphone found")
        if presses:
            page.keyboard.press("Control+Shift+M")
            ada.until(lambda: page.evaluate("JSON.parse(localStorage['flux-voice']).isMuted"), True)
        page.evaluate("unplug()")
        uses(HEADSET, is_open)
    page.keyboard.press("Control+Shift+M")

    for is_muted in True, False, True:
        page.evaluate("(value) => muteBySystem(value)", is_muted)
        uses(HEADSET, not is_muted)
    expect(warning).to_contain_text("Your system has muted")
    page.evaluate("unplug('2')")
    uses(default, False)

    # The key also retries a microphone that returned without an event.
    page.evaluate("unplug('Input')")
    expect(warning).to_contain_text("No microphone found")
    page.evaluate("navigator.mediaDevices.dispatchEvent = () => {}; unplug()")
    page.keyboard.press("Control+Shift+M")
    uses(HEADSET, True)
    hears(ben)


def test_joining_muted_and_volumes(two):
    ada, ben = two
    gather(ada, ben, sound="music")
    page = ada.page
    keys.press(page.get_by_role("button", name="Mute", exact=True))
    look(ada, "voice-outside")
    for one in two:
        join(one)
    expect(row(ben, ada).get_by_role("img", name="Muted")).to_be_visible()
    assert not page.evaluate("captures[0].enabled")
    expect(panel(ada)).to_contain_text(re.compile(r"\d+ ms"))
    button(ada, "Mute").click()
    hears(ben)

    button(ada, "Audio devices").click()
    page.get_by_role("slider", name="Output volume").fill("50")
    for percent, check in ("0", stands_still), ("150", hears):
        page.get_by_role("slider", name="Input volume").fill(percent)
        check(ben)
    page.keyboard.press("Escape")
    for name, volume in ("Mute", 0), ("Unmute", 0.5), ("Mute", 0):
        row(ada, ben).click()
        keys.press(page.get_by_role("dialog").get_by_role("button", name=name, exact=True))
        ada.until(lambda: volumes(ada), [volume])
    expect(row(ada, ben).get_by_role("img", name="Muted by you")).to_be_visible()

    button(ada, "Audio devices").click()
    assert page.evaluate(LOUDNESS) == 0
    test = page.get_by_role("button", name="Test speakers")
    ada.until(lambda: test.click() or page.evaluate(LOUDNESS) > 0.005, True)


def test_forced_push_to_talk_and_its_keys(two):
    ada, ben = two
    lounge, page = gather(ada, ben), ben.page
    for one in two:
        join(one)
    hears(ada)
    rules = f"/channels/{lounge['id']}/permissions/{lounge['guild_id']}"
    ada.call("PUT", rules, {"type": 0, "allow": "0", "deny": str(1 << 25)})
    expect(room(ben)).to_contain_text("requires push to talk. Hold F8")
    stands_still(ada)

    panel(ben).get_by_role("link", name="Voice settings").click()
    field = page.get_by_label("Shortcut")
    field.press("Shift+Tab")
    expect(field).to_have_value("F8")
    field.press("ShiftLeft")
    expect(field).to_have_value("Shift Left")
    page.get_by_role("slider", name="Release delay").fill("500")
    look(ben, "voice-keys")
    page.keyboard.down("ShiftLeft")
    hears(ada)
    page.evaluate("addEventListener('keyup', () => setTimeout(() => { window.stayedOpen = captures.at(-1).enabled; }, 300))")
    page.keyboard.up("ShiftLeft")
    stands_still(ada)
    assert page.evaluate("stayedOpen")

    # Playwright's mouse has no side buttons.
    field.hover()
    tools, box = ben.context.new_cdp_session(page), field.bounding_box()

    def back_button(kind):
        tools.send("Input.dispatchMouseEvent", {"type": kind, "button": "back", "clickCount": 1, "x": box["x"] + 9, "y": box["y"] + 9})

    for kind in "mousePressed", "mouseReleased":
        back_button(kind)
    box["y"] -= 30
    for kind, check in ("mousePressed", hears), ("mouseReleased", stands_still):
        back_button(kind)
        check(ada)
    expect(field).to_have_value("Mouse 4")
    ada.call("DELETE", rules)
    expect(page.get_by_text("no longer required")).to_be_visible()
    hears(ada)


def test_a_priority_speaker_lowers_the_others(two, server, people):
    (ada, ben), cem = two, people("cem", server.nodes[0])
    gather(ada, ben, cem, priorityKey="F9", pushToTalk=True)
    for one in ada, ben, cem:
        join(one)
    cem.page.keyboard.down("F9")
    assert not cem.page.evaluate("captures.at(-1).enabled")
    for end, left in (lambda: ada.page.keyboard.up("F9"), [1, 1]), (button(ada, "Disconnect").click, [1]):
        ada.page.keyboard.down("F9")
        hears(ben)
        ben.until(lambda: volumes(ben), [0.2, 1])
        end()
        ben.until(lambda: volumes(ben), left)
