"""Voice channels, calls and stages, with Chromium's fake devices. With `-s`, the failover tests print their gaps."""

import base64
import json
import re
import signal
import time

import pytest
from playwright.sync_api import expect
from support.hands import Keys, Mouse
from support.people import CHROMIUM, DEVICES, FLAGS
from support.themes import look
from voices import LOUDNESS, PLAYERS, button, gather, hears, join, link, media_nodes, panel, room, sees, share, stands_still, stats, watch

keys = Keys()


@pytest.fixture
def two(server, people):
    return people("ada", server.nodes[0]), people("ben", server.nodes[-1])


def row(person, other, channel="Lounge"):
    return person.page.get_by_role("list", name=f"In {channel}").get_by_role("button", name=other.name)


def choose(target, name, hands=Mouse()):
    hands.press(target)
    hands.press(target.page.get_by_role("dialog").get_by_role("button", name=name, exact=True))


def open_devices(person):
    return person.page.evaluate("captures.filter((one) => one.readyState === 'live').length")


@pytest.mark.gate
def test_two_people_hear_and_see_each_other(two):
    ada, ben = two
    gather(ada, ben)
    for one in two:
        join(one, camera=True)
    for one in two:
        hears(one)
        sees(one)
    button(ben, "Disconnect").click()
    expect(row(ada, ben)).to_have_count(0)
    assert open_devices(ben) == 0


def test_a_channel_status(two):
    ada, ben = two
    lounge = gather(ada, ben)
    join(ben)
    ben.page.get_by_role("button", name="Set a channel status").click()
    ben.page.get_by_role("textbox", name="Status").fill("Chess <b>night</b>")
    ben.page.keyboard.press("Enter")
    above_people = ada.page.locator(".channel-status:has(+ .voice-people)")
    expect(above_people).to_have_text("Chess <b>night</b>")
    ada.page.reload()
    expect(above_people).to_have_text("Chess <b>night</b>")
    for is_restricted in True, False:
        ada.call("PATCH", f"/channels/{lounge['id']}", {"nsfw": is_restricted})
        expect(above_people).to_have_count(0 if is_restricted else 1)
    button(ben, "Disconnect").click()
    expect(ada.page.locator(".channel-status")).to_have_count(0)


# Notes when sound and picture last came on the present connection, and when they first come on a later one.
GAPS = """() => {
  const first = peers.length, last = {};
  window.gaps = {};
  setInterval(async () => {
    const isLater = peers.length > first;
    for (const { kind, framesDecoded, packetsReceived, timestamp } of await stats("inbound-rtp")) {
      const count = kind === "video" ? framesDecoded : packetsReceived;
      if (isLater && count) gaps[kind] ??= Math.round(timestamp - last[kind].timestamp);
      else if (!isLater && count !== last[kind]?.count) last[kind] = { count, timestamp };
    }
  }, 50);
}"""


@pytest.mark.parametrize("ending", [signal.SIGKILL, signal.SIGTERM], ids=["killed", "drained"])
def test_they_go_on_without_the_node_of_their_media(cluster, people, ending):
    two = ada, ben = people("ada", cluster.nodes[0]), people("ben", cluster.nodes[1])
    gather(ada, ben)
    join(ada)
    ada.until(lambda: len(media_nodes(cluster)), 1)
    [home] = media_nodes(cluster)
    others = [node for node in cluster.nodes if node is not home]
    # Ada will lose her main gateway too. Ben keeps his.
    for one, node in ((ada, home), (ben, others[0])):
        one.line.cut()
        one.line.lead_to(node.client)
        one.line.mend()
        one.page.reload()
        join(one, camera=True)
        one.page.evaluate(GAPS)
    for one in two:
        hears(one)
        sees(one)
    ada.line.lead_to(others[1].client)
    home.process.send_signal(ending)
    for one in two:
        one.until(lambda: len(one.page.evaluate("gaps")), 2)
        print(f"{ending.name}: {one.name} missed, in ms: {one.page.evaluate('gaps')}")
    home.process.wait(60)
    for one in two:
        hears(one)
        sees(one)
        assert one.page.evaluate("captures.length") == 2


def test_a_connection_whose_ice_fails_is_replaced(two):
    ada, ben = two
    gather(ada, ben)
    # The server answers no check that has a wrong password.
    ben.page.evaluate("""() => {
      const { prototype } = RTCPeerConnection, { setRemoteDescription } = prototype;
      prototype.setRemoteDescription = function ({ type, sdp }) {
        window.broken ??= this;
        return setRemoteDescription.call(this, { type, sdp: this === broken ? sdp.replaceAll("ice-pwd:", "ice-pwd:x") : sdp });
      };
    }""")
    join(ada)
    join(ben)
    hears(ada)
    assert ben.page.evaluate("[broken.connectionState, captures.length]") == ["closed", 1]


def test_ones_own_switches_by_keyboard(two):
    ada, ben = two
    gather(ada, ben)
    page = ada.page
    join(ada, hands=keys)
    join(ben)
    expect(row(ben, ada)).to_have_attribute("data-speaking", "true")
    page.keyboard.press("Control+Shift+M")
    expect(row(ben, ada).get_by_role("img", name="Muted")).to_be_visible()
    stands_still(ben)
    expect(row(ben, ada)).not_to_have_attribute("data-speaking", "true")
    keys.press(button(ada, "Deafen"))
    stands_still(ada, field="packetsReceived")
    keys.press(button(ada, "Mute"))
    hears(ada)
    hears(ben)

    keys.press(row(ada, ben))
    expect(page.get_by_role("slider", name="Volume")).to_be_focused()
    page.keyboard.press("Home")
    stands_still(ada)
    look(ada, "voice-person")
    for _ in range(2):
        page.keyboard.press("PageUp")
    page.keyboard.press("Escape")
    hears(ada)

    keys.press(panel(ada).get_by_role("link", name="Voice settings"))
    page.get_by_label("Microphone", exact=True).select_option(label="Fake Audio Input 2")
    keys.press(page.get_by_role("switch", name="Noise suppression"))
    opened = "captures.filter((one) => one.kind === 'audio' && one.readyState === 'live').map((one) => [one.label, one.getSettings().noiseSuppression])"
    ada.until(lambda: page.evaluate(opened), [["Fake Audio Input 2", True]])
    page.keyboard.press("Space")
    ada.until(lambda: page.evaluate("peers.at(-1).getSenders()[0].track?.label"), "Fake Audio Input 2")
    keys.press(page.get_by_role("switch", name="Push to talk"))
    page.get_by_label("Shortcut").press("t")
    keys.press(page.get_by_role("button", name="Test microphone"))
    expect(page.get_by_role("meter")).not_to_have_js_property("value", 0)
    stands_still(ben)
    look(ada, "voice-settings")
    keys.press(page.get_by_role("button", name="Stop test"))
    page.keyboard.down("t")
    hears(ben)
    page.keyboard.up("t")
    stands_still(ben)

    ada.page = ada.tab(ben.page.url)
    keys.press(button(ada, "Join"))
    expect(page.get_by_text("You joined from another tab")).to_be_visible()
    hears(ada)


def test_moderators_and_limits(two):
    ada, ben = two
    lounge = gather(ada, ben)
    guild, page = lounge["guild_id"], ada.page
    ada.go(f"/channels/{guild}/settings/channels")
    page.get_by_role("button", name="Create channel").click()
    page.get_by_role("radio", name="Voice").check()
    page.get_by_label("Name", exact=True).fill("Booth")
    page.keyboard.press("Enter")
    link(ada, "Booth").click(button="right")
    page.get_by_role("menuitem", name="Edit").click()
    page.get_by_label("User limit").fill("1")
    page.get_by_label("Bitrate").select_option("32000")
    with page.expect_response(lambda answer: answer.request.method == "PATCH"):
        page.get_by_role("button", name="Save", exact=True).click()
    page.go_back()
    join(ada, "Booth")
    ada.until(lambda: page.evaluate("peers.at(-1).getSenders()[0].getParameters().encodings[0].maxBitrate"), 32000)
    join(ben)
    link(ben, "Booth").click()
    expect(ben.page.get_by_text("This channel is full.")).to_be_visible()
    expect(panel(ben)).to_contain_text("ConnectedLounge")

    join(ada)
    for deed, undo, note, listener in (
        ("Mute for everyone", "Unmute for everyone", "has muted you", ada),
        ("Deafen member", "Undeafen member", "has deafened you", ben),
    ):
        hears(listener)
        choose(row(ada, ben), deed, keys)
        expect(ben.page.get_by_text(note)).to_be_visible()
        stands_still(listener, field="packetsReceived")
        choose(row(ada, ben), undo)
        hears(listener)
    choose(row(ada, ben), "Move to Booth")
    expect(panel(ben)).to_contain_text("ConnectedBooth")
    choose(row(ada, ben, "Booth"), "Disconnect")
    expect(ben.page.get_by_text("You were disconnected")).to_be_visible()
    assert open_devices(ben) == 0

    rules = f"/channels/{lounge['id']}/permissions/{guild}"
    ada.call("PUT", rules, {"type": 0, "allow": "0", "deny": str(1 << 21 | 1 << 9)})
    join(ben)
    expect(room(ben)).to_contain_text("do not have permission to speak")
    expect(button(ben, "Camera")).to_have_count(0)
    hears(ben)
    button(ben, "Disconnect").click()
    ada.call("PUT", rules, {"type": 0, "allow": "0", "deny": str(1 << 20)})
    expect(room(ben)).to_contain_text("do not have permission to join")


def test_a_call_rings_is_declined_and_is_answered(two, server, people):
    ada, ben = two
    gather(ada, ben)
    direct = ada.direct(ben)
    keys.press(ada.go(f"/channels/@me/{direct}").get_by_role("button", name="Start a call"))
    ringing = ben.page.get_by_role("dialog", name=f"Call from {ada.name}")
    expect(room(ada)).to_contain_text(f"Calling {ben.name}")
    expect(ringing).to_be_visible()
    look(ben, "voice-ringing")
    keys.press(ringing.get_by_role("button", name="Decline"))
    expect(room(ada)).to_contain_text("No one else is in the call.")
    button(ada, "Ring again").click()
    ben.page.reload()
    keys.press(ringing.get_by_role("button", name="Accept"))
    button(ada, "Camera").click()
    hears(ada)
    hears(ben)
    sees(ben)
    for one in two:
        button(one, "Disconnect").click()
    expect(room(ada)).to_have_count(0)

    cem = people("cem", server.nodes[0])
    cem.make_account()
    group = ada.call("POST", "/users/@me/channels", {"recipients": [ada.befriend(ben), ada.befriend(cem)]})["id"]
    ada.go(f"/channels/@me/{group}").get_by_role("button", name="Start a call").click()
    ringing.get_by_role("button", name="Accept").click()
    hears(ada)


def test_a_stage(two):
    ada, ben = two
    guild = gather(ada, ben, kind=13)["guild_id"]
    for one in two:
        join(one)
    keys.press(button(ada, "Start stage"))
    keys.write(ada.page.get_by_label("Topic"), "Winter routes\n")
    expect(room(ben)).to_contain_text("Winter routes")
    keys.press(button(ada, "Speak on stage"))
    hears(ben)
    assert open_devices(ben) == 0

    keys.press(button(ben, "Request to speak"))
    listener = room(ada).get_by_role("list", name="Audience").get_by_role("button", name=ben.name)
    expect(listener.get_by_role("img", name="Requested to speak")).to_be_visible()
    look(ada, "voice-stage")
    choose(listener, "Invite to speak", keys)
    hears(ada)
    choose(row(ada, ben), "Move to audience")
    ben.until(lambda: open_devices(ben), 0)

    # An invitation that he did not ask for leaves his microphone off.
    choose(listener, "Invite to speak")
    expect(button(ben, "Mute")).to_have_attribute("aria-pressed", "true")
    stands_still(ada)
    button(ben, "Mute").click()
    hears(ada)
    choose(button(ada, "Edit or end stage"), "End stage")
    expect(room(ben)).not_to_contain_text("Winter routes")

    # A move out of the audience leaves his microphone off too.
    button(ben, "Disconnect").click()
    join(ben)
    ada.call("POST", f"/guilds/{guild}/channels", {"name": "Booth", "type": 2})
    choose(listener, "Move to Booth")
    expect(row(ada, ben, "Booth").get_by_role("img", name="Muted")).to_be_visible()


def test_a_large_audience_costs_few_rows_and_no_tracks(server, people):
    """The listeners are events put into the page's gateway: this is about the client alone."""
    ada = people("ada", server.nodes[0])
    ada.context.add_init_script("WebSocket = class extends WebSocket { constructor(url) { super(url); window.gateway ??= this; } }")
    stage = gather(ada, kind=13)
    join(ada)
    place = {"guild_id": stage["guild_id"], "channel_id": stage["id"], "suppress": True}
    users = [{"id": str(number), "username": f"guest{number}"} for number in range(1, 1001)]
    states = [{**place, "user_id": user["id"], "member": {"user": user, "roles": []}} for user in users]
    start = time.monotonic()
    ada.page.evaluate("(data) => gateway.onmessage({ data })", json.dumps([{"op": 0, "t": "VOICE_STATE_UPDATE", "d": one} for one in states]))
    expect(room(ada)).to_contain_text("1,001 listening")
    print(f"1,000 listeners were shown after {time.monotonic() - start:.2f} s")
    expect(room(ada).get_by_role("listitem")).to_have_count(24)
    room(ada).get_by_role("searchbox").fill("guest999")
    expect(room(ada).get_by_role("listitem")).to_have_count(1)
    assert ada.page.evaluate("peers.at(-1).getTransceivers().length") == 1


def test_a_screen_with_sound_and_layers_that_follow_the_view(two):
    ada, ben = two
    gather(ada, ben, cameraHeight=360, isMuted=True)
    join(ben)
    join(ada, camera=True)
    face = button(ben, f"Focus on {ada.name}")
    shared = button(ben, f"Focus on {ada.name}’s screen")
    expect(face.locator("video")).to_have_js_property("videoHeight", 360)
    share(ada, "Better text readability", keys)
    # Nothing of a stream comes before it is opened.
    expect(button(ben, f"Watch stream: {ada.name}")).to_be_visible()
    look(ben, "voice-watch")
    assert ben.page.evaluate("peers.at(-1).getTransceivers().length") == 3
    keys.press(button(ben, f"Watch stream: {ada.name}"))
    expect(shared).to_have_attribute("aria-pressed", "true")
    expect(shared.locator("video")).to_have_js_property("videoHeight", 360)
    expect(face.locator("video")).to_have_js_property("videoHeight", 180)
    hears(ben)
    button(ada, "Camera").click()
    look(ben, "voice-screen")
    keys.press(button(ben, "Full screen"))
    expect(ben.page.locator(":fullscreen")).to_have_class(re.compile("voice-room"))
    keys.press(button(ben, "Full screen"))

    link(ben, "general").click()
    player = ben.page.get_by_role("region", name=f"{ada.name}’s screen")
    expect(player.locator("video")).to_be_visible()
    sees(ben)
    look(ben, "voice-floating")
    player.get_by_role("button", name="Pop out").click()
    expect(player).to_have_count(0)
    sees(ben)
    ben.page.evaluate("document.exitPictureInPicture()")
    player.get_by_role("button", name="Stop watching").click()
    stands_still(ben, "video", "framesDecoded")
    stands_still(ben, field="packetsReceived")
    panel(ben).get_by_role("link", name="Lounge").click()
    watch(ben, ada)
    sees(ben)
    hears(ben)
    button(ada, "Share your screen").click()
    expect(shared).to_have_count(0)
    button(ada, "Camera").click()
    sees(ben)
    assert len(stats(ben, kind="video")) <= 2


def test_a_stream_is_sharp_or_smooth(two):
    ada, ben = two
    gather(ada, ben, sound="speech")
    join(ada)
    sent = """() => {
        const sender = peers.at(-1).getSenders().find((one) => one.track?.kind === "video");
        const { degradationPreference, encodings } = sender?.getParameters() ?? {};
        return [sender?.track.contentHint, degradationPreference, encodings?.at(-1).maxFramerate, sender?.track.getSettings().height];
    }"""
    for mode, settings in ("Better text", ["detail", "maintain-resolution", 15, 1080]), ("Smoother", ["motion", "maintain-framerate", 60, 720]):
        share(ada, mode)
        ada.until(lambda: ada.page.evaluate(sent), settings)
        button(ada, "Share your screen").click()
    button(ada, "Share your screen").click()
    look(ada, "voice-share")


def test_volume_threshold_and_microphone_test(two):
    ada, ben = two
    for one in two:
        one.context.add_init_script(PLAYERS)
    gather(ada, ben, sound="music")
    for one in two:
        join(one)
    hears(ben)
    usual = ben.page.evaluate(LOUDNESS)
    row(ben, ada).click()
    ben.page.keyboard.press("End")
    ben.until(lambda: round(ben.page.evaluate(LOUDNESS) / usual), 2)
    ben.page.get_by_role("slider", name="Volume").fill("100")
    ben.until(lambda: round(ben.page.evaluate(LOUDNESS) / usual), 1)

    # The music is at about -21 dB.
    page = ada.page
    panel(ada).get_by_role("link", name="Voice settings").click()
    threshold = page.get_by_role("slider", name="Input sensitivity")
    for decibels, check in ("-12", stands_still), ("-30", hears):
        threshold.fill(decibels)
        check(ben)
    expect(page.get_by_role("meter")).not_to_have_js_property("value", 0)
    look(ada, "voice-threshold")

    button(ben, "Mute").click()
    ada.until(lambda: page.evaluate(LOUDNESS) < 0.01, True)
    page.get_by_role("button", name="Test microphone").click()
    ada.until(lambda: page.evaluate(LOUDNESS) > 0.05, True)
    stands_still(ben)
    page.get_by_role("button", name="Stop test").click()
    hears(ben)


def test_the_media_session_mutes_and_hangs_up(two):
    """A headless browser has no keys, so this calls the handlers that it has accepted."""
    ada, ben = two
    ada.context.add_init_script(PLAYERS)
    gather(ada, ben, mediaKeys=True)
    join(ada)
    is_playing = "players.some((one) => one.loop && one.duration > 5 && !one.paused)"
    ada.until(lambda: ada.page.evaluate(is_playing), True)
    for action, count in ("togglemicrophone", 1), ("pause", 1), ("play", 0), ("pause", 1), ("play", 0):
        ada.page.evaluate(f"actions.{action}()")
        expect(row(ben, ada).get_by_role("img", name="Muted")).to_have_count(count)
    ada.page.evaluate("actions.hangup()")
    expect(row(ben, ada)).to_have_count(0)
    assert ada.page.evaluate(f"[{is_playing}, actions.pause]") == [False, None]


def test_the_soundboard(two):
    ada, ben = two
    ben.context.add_init_script(PLAYERS)
    guild, page = gather(ada, ben)["guild_id"], ada.page
    # Empty frames of MP3, 26 ms each.
    frame = b"\xff\xfb\x90\x00" + bytes(413)
    ada.go(f"/channels/{guild}/settings/soundboard")
    page.get_by_role("button", name="Upload sound").click()
    page.get_by_role("dialog").locator("[type=file]").set_input_files({"name": "Air horn.mp3", "mimeType": "audio/mpeg", "buffer": frame * 150})
    expect(page.get_by_role("dialog")).to_contain_text("Air horn.mp3")
    page.get_by_role("button", name="Choose emoji").click()
    page.get_by_label("Search emoji").fill("trumpet")
    page.get_by_role("button", name="trumpet").first.click()
    page.get_by_role("slider", name="Sound volume").fill("50")
    look(ada, "voice-sound-form")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("button", name="Edit Air horn")).to_be_visible()
    look(ada, "voice-sounds")

    page.go_back()
    for one in two:
        join(one)
    button(ada, "Soundboard").click()
    ada.call("POST", f"/guilds/{guild}/soundboard-sounds", {"name": "Hush", "sound": f"data:audio/mpeg;base64,{base64.b64encode(frame).decode()}"})
    expect(page.get_by_role("button", name="Hush", exact=True)).to_be_visible()
    page.get_by_role("button", name="Air horn", exact=True).click()
    expect(room(ben).get_by_text("🎺")).to_be_visible()
    look(ada, "voice-soundboard")
    played = "players.filter((one) => one.src.includes('/soundboard-sounds/')).map((one) => [one.volume, one.ended])"
    ben.until(lambda: ben.page.evaluate(played), [[0.5, True]])
    expect(room(ben).get_by_text("🎺")).to_have_count(0)


def test_an_offer_without_a_usable_codec_ends_with_the_reason(two):
    ada, ben = two
    gather(ada, ben)
    join(ada)
    ben.page.evaluate("""() => {
      const { send } = WebSocket.prototype;
      WebSocket.prototype.send = function (data) { send.call(this, data.replaceAll("opus/", "other/")); };
    }""")
    link(ben, "Lounge").click()
    expect(ben.page.get_by_text("sound needs Opus")).to_be_visible()
    expect(row(ada, ben)).to_have_count(0)
    assert (ben.page.evaluate("peers.length"), open_devices(ben)) == (1, 0)
    expect(panel(ada)).to_contain_text("Connected")


@pytest.mark.parametrize(("flags", "options", "reason"), [
    ([DEVICES[1]], {}, "No microphone found"),
    ([DEVICES[0], "--deny-permission-prompts"], {}, "Microphone access is blocked"),
    (DEVICES, {"base_url": "http://flux.test"}, "microphone access over HTTPS"),
], ids=["missing", "denied", "insecure"])
def test_without_a_microphone_one_listens(server, other_browser, people, flags, options, reason):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1], browser=other_browser, **options)
    gather(ada, ben)
    join(ada)
    join(ben)
    expect(room(ben).get_by_role("alert")).to_contain_text(reason)
    expect(row(ada, ben).get_by_role("img", name="Muted")).to_be_visible()
    hears(ben)


@pytest.fixture
def other_browser(chromium_type, flags):
    # Without a device, Chromium would announce its addresses to the local network.
    browser = chromium_type.launch(**{**CHROMIUM, "args": [*FLAGS, *flags, "--disable-features=WebRtcHideLocalIpsWithMdns"]})
    yield browser
    browser.close()
