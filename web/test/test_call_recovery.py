"""What brings a person back into a call and what must not, the call's sounds, and the card of a ring."""

import os
import signal

import pytest
from playwright.sync_api import expect
from support.hands import Keys
from support.nodes import serve
from support.themes import look
from voices import button, gather, hears, join, link, panel, room, sees, share, watch

keys = Keys()
# Collects the sounds of the page's own making as `played`.
PLAYED = """window.played = [];
const { play } = HTMLMediaElement.prototype;
HTMLMediaElement.prototype.play = function () {
  return play.call(this).then(() => this.src.startsWith("blob:") && played.push(this.src));
};"""
# Makes the server refuse to resume this page's session.
SPOIL_RESUME = """() => {
  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function (data) {
    const { op, d } = JSON.parse(data);
    send.call(this, op === 6 ? JSON.stringify({ op, d: { ...d, session_id: "gone" } }) : data);
  };
}"""
LEAP = "() => { const { now } = Date; Date.now = () => now() + 60_000; }"


@pytest.fixture
def two(server, people):
    return people("ada", server.nodes[0]), people("ben", server.nodes[-1])


def rejoin(person):
    return person.page.get_by_role("button", name="Rejoin")


def present(person):
    return person.page.get_by_role("list", name="In Lounge").get_by_role("listitem")


def look_at_both_widths(person, screen):
    for width in 360, 1280:
        person.page.set_viewport_size({"width": width, "height": 800})
        look(person, f"{screen}-{width}")


def test_a_reload_and_a_long_outage_keep_the_mute_and_the_stream(two):
    ada, ben = two
    gather(ada, ben)
    for one in two:
        join(one)
    share(ada)
    watch(ben, ada)
    button(ben, "Mute").click()

    def is_back():
        expect(panel(ben)).to_contain_text("ConnectedLounge")
        sees(ben)
        expect(present(ada).filter(has_text=ben.name).get_by_role("img", name="Muted")).to_be_visible()
        expect(rejoin(ben)).to_have_count(0)

    asked = []
    ben.page.on("dialog", lambda dialog: (asked.append(dialog.type), dialog.accept()))
    # As if another tab had unmuted during the reload.
    ben.page.evaluate("""localStorage["flux-voice"] = localStorage["flux-voice"].replace('"isMuted":true', '"isMuted":false')""")
    ben.page.reload()
    is_back()
    assert asked == ["beforeunload"]

    ben.line.cut()
    ben.page.evaluate("peers.at(-1).close()")
    expect(panel(ben)).to_contain_text("Reconnecting")
    ben.page.evaluate(LEAP)
    expect(ben.page.get_by_text("You were disconnected from Lounge.")).to_be_visible()
    ben.line.mend()
    keys.press(rejoin(ben))
    is_back()

    # Any other way back to the page only offers the call.
    ben.go("/channels/@me")
    expect(rejoin(ben)).to_be_visible()
    assert ben.page.evaluate("captures.length") == 0
    ada.page.reload()
    ada.page.get_by_role("button", name="Share again").click()
    ada.until(lambda: ada.page.evaluate("captures.some((one) => one.kind === 'video')"), True)


@pytest.mark.parametrize("resumes", [True, False], ids=["resumed", "new session"])
def test_nobody_returns_who_was_removed_during_an_outage(two, resumes):
    ada, ben = two
    guild = gather(ada, ben)["guild_id"]
    member = f"/guilds/{guild}/members/{ben.call('GET', '/users/@me')['id']}"
    if not resumes:
        ben.page.evaluate(SPOIL_RESUME)
    for removal in ("PATCH", member, {"channel_id": None}), ("DELETE", member):
        join(ben)
        connections = ben.page.evaluate("peers.length")
        ben.line.cut()
        ada.call(*removal)
        expect(present(ada)).to_have_count(0)
        expect(panel(ben)).to_contain_text("Reconnecting")
        ben.line.mend()
        expect(panel(ben)).to_have_count(0)
        assert (ben.page.evaluate("peers.length"), present(ada).count()) == (connections, 0)
    expect(rejoin(ben)).to_have_count(0)


def test_a_kick_says_that_the_call_has_ended(two):
    ada, ben = two
    guild = gather(ada, ben)["guild_id"]
    join(ben)
    ada.call("DELETE", f"/guilds/{guild}/members/{ben.call('GET', '/users/@me')['id']}")
    expect(ben.page.get_by_text("You were disconnected from the call.")).to_be_visible()
    expect(panel(ben)).to_have_count(0)


def test_leaving_the_community_ends_its_call_without_a_notice(two):
    ada, ben = two
    guild = gather(ada, ben)["guild_id"]
    join(ben)
    ben.page.locator(f".rail a[href*='{guild}']").click(button="right")
    ben.page.get_by_role("menuitem", name="Leave").click()
    ben.page.get_by_role("dialog").get_by_role("button", name="Leave").click()
    expect(ben.page.locator(f".rail a[href*='{guild}']")).to_have_count(0)
    expect(panel(ben)).to_have_count(0)
    # `expect` would wait until the toast has gone by itself.
    assert ben.page.get_by_text("You were disconnected").count() == 0


def test_a_call_and_its_stream_outlast_a_restart(people, request):
    server = serve(os.environ["FLUX"], 1)
    request.addfinalizer(server.stop)
    [node] = server.nodes
    two = ada, ben = people("ada", node), people("ben", node)
    gather(ada, ben)
    for one in two:
        join(one)
    share(ada)
    watch(ben, ada)
    for ending in signal.SIGTERM, signal.SIGKILL:
        node.process.send_signal(ending)
        node.process.wait(60)
        expect(panel(ben)).to_contain_text("Reconnecting")
        node.start()
        expect(panel(ben)).to_contain_text("ConnectedLounge")
        sees(ben)
        hears(ada)


def test_a_closed_media_port_is_named(server, people):
    ada = people("ada", server.nodes[0])
    gather(ada)
    # Without candidates, no packet reaches the server.
    ada.page.evaluate("""() => {
      const { prototype } = RTCPeerConnection, { setRemoteDescription } = prototype;
      prototype.setRemoteDescription = function ({ type, sdp }) {
        window.port = sdp.match(/ (\\d+) typ host/)[1];
        return setRemoteDescription.call(this, { type, sdp: sdp.replace(/a=candidate.*\\r\\n/g, "") });
      };
    }""")
    link(ada, "Lounge").click()
    port = ada.page.wait_for_function("() => window.port").json_value()
    ada.page.evaluate(LEAP)
    notice = ada.page.get_by_text(f"voice port {port} cannot be reached")
    expect(notice).to_be_visible()
    look_at_both_widths(ada, "call-closed-port")
    ada.page.reload()
    expect(notice).to_be_visible()
    keys.press(rejoin(ada))
    expect(panel(ada)).to_contain_text("ConnectedLounge")


def test_each_change_sounds_until_that_is_turned_off(two):
    ada, ben = two
    ada.context.add_init_script(PLAYED)
    gather(ada, ben)
    mute, deafen = button(ada, "Mute").click, button(ada, "Deafen").click
    changes = [lambda: join(ada), lambda: join(ben), mute, mute, deafen, deafen, button(ben, "Disconnect").click]
    for count, change in enumerate(changes, 1):
        change()
        ada.until(lambda: ada.page.evaluate("[played.length, new Set(played).size]"), [count, count])
    panel(ada).get_by_role("link", name="Voice settings").click()
    keys.press(ada.page.get_by_role("switch", name="Call sounds"))
    join(ben)
    hears(ada)
    assert ada.page.evaluate("played.length") == len(changes)


def test_a_ring_leaves_the_keyboard_alone(two):
    ada, ben = two
    ben.context.add_init_script(PLAYED)
    gather(ada, ben)
    direct, page = ada.direct(ben), ben.page
    card, field = page.get_by_role("dialog", name=f"Call from {ada.name}"), page.locator(".composer textarea")
    field.click()
    page.keyboard.type("first half")
    ada.go(f"/channels/@me/{direct}").get_by_role("button", name="Start a call").click()
    expect(card).to_be_visible()
    page.keyboard.type(", second half\n")
    expect(page.get_by_role("article").last).to_contain_text("first half, second half")
    page.wait_for_function("() => played.length > 0")
    look_at_both_widths(ben, "call-ring")

    for path, unwanted, wanted in (
        ("/users/@me/settings", {"status": "dnd"}, {"status": "online"}),
        ("/users/@me/guilds/@me/settings", *({"channel_overrides": [{"channel_id": direct, "muted": muted}]} for muted in (True, False))),
    ):
        ada.call("POST", f"/channels/{direct}/call/ring", {})
        for settings, count in (unwanted, 0), (wanted, 1):
            ben.call("PATCH", path, settings)
            expect(card).to_have_count(count)

    page.keyboard.press("Control+K")
    expect(page.locator("dialog:modal")).to_be_visible()
    card.get_by_role("button", name="Accept").click(trial=True)
    page.keyboard.press("Escape")
    expect(page.locator("dialog:modal")).to_have_count(0)

    ben.until(lambda: page.title().startswith("(1)"), True)
    field.focus()
    card.get_by_role("button", name="Decline").click()
    expect(field).to_be_focused()
    expect(room(ada)).to_contain_text("No one else is in the call.")
    ben.until(lambda: page.title().startswith("(1)"), False)
    button(ada, "Disconnect").click()
    expect(ben.go(f"/channels/@me/{direct}").get_by_role("article")).to_contain_text("started a call that lasted")
