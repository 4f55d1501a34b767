"""A call's notification in the service worker, its message, and the wake lock."""

import json

from playwright.sync_api import expect
from support.hands import Keys
from support.nodes import ORIGIN
from support.people import PLAIN
from support.themes import look
from voices import button, equip, room

keys = Keys()
SHOWN = """async () => (await (await navigator.serviceWorker.ready).getNotifications())
    .map(({ body, actions, silent }) => [body, actions.map((one) => one.title), Boolean(silent)])"""
# A test cannot press the system's notification, and a worker opens a window only after a real press.
PRESS = """async (action) => {
    const [notification] = await registration.getNotifications();
    let opened = null;
    clients.matchAll = async () => [];
    clients.openWindow = async (path) => { opened = path };
    const waits = [];
    dispatchEvent(Object.assign(new Event("notificationclick"), { action, notification, waitUntil: (one) => waits.push(one) }));
    await waits.at(-1);
    delete clients.matchAll;
    return opened;
}"""
LOCKS = """window.locks = [];
const { request } = WakeLock.prototype;
WakeLock.prototype.request = async function (type) { return locks[locks.push(await request.call(this, type)) - 1] }"""
HIDE = """(hidden) => {
    Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
}"""
RINGING = [["Incoming call", ["Answer", "Decline"], False]]


def test_a_closed_app_is_rung(server, people):
    ada = people("ada", server.nodes[0])
    ben = people("ben", server.nodes[-1], keeps=True, permissions=["notifications", "screen-wake-lock"],
                 viewport={"width": 360, "height": 740}, has_touch=True, is_mobile=True)
    ben.context.add_init_script(LOCKS)
    for one in ada, ben:
        equip(one)
        one.make_account()
    direct = ada.direct(ben)
    address = f"/channels/@me/{direct}"
    ben.go().evaluate("navigator.serviceWorker.ready")
    ben.page.goto(PLAIN)
    tools = ben.context.new_cdp_session(ben.page)
    tools.send("ServiceWorker.enable")
    worker = ben.context.service_workers[0]

    def push(state, wanted):
        data = json.dumps({"type": "message", "call": state, "channel_id": direct, "author_name": ada.name})

        def deliver():
            # Chromium forgets a notification that is listed while it is being shown, so the push is repeated.
            if (found := ben.page.evaluate(SHOWN)) != wanted:
                tools.send("ServiceWorker.deliverPushMessage", {"origin": ORIGIN, "registrationId": "0", "data": data})
                ben.page.wait_for_timeout(300)
            return found

        ben.until(deliver, wanted)

    expect(ada.go(address).get_by_text("Whoever runs this server can read them.")).to_have_count(1)
    keys.press(ada.page.get_by_role("button", name="Start a call"))
    expect(ada.page.get_by_role("article")).to_contain_text(f"{ada.name} started a call.")
    expect(room(ada)).to_contain_text(f"Calling {ben.name}")
    push("ringing", RINGING)
    push("stopped", [])
    push("ringing", RINGING)
    push("missed", [["Missed call", [], True]])
    push("ringing", RINGING)
    ben.context.clear_cookies(name="flux_access")
    assert worker.evaluate(PRESS, "decline") is None
    expect(room(ada)).to_contain_text("No one else is in the call.")
    keys.press(button(ada, "Disconnect"))
    expect(ada.page.get_by_role("article")).to_contain_text("started a call that lasted")

    keys.press(ada.page.get_by_role("button", name="Start a call"))
    expect(room(ada)).to_contain_text(f"Calling {ben.name}")
    push("ringing", RINGING)
    assert worker.evaluate(PRESS, "answer") == address
    page = ben.go(address)
    expect(button(ben, "Disconnect")).to_be_visible()
    ada.until(lambda: len(ada.call("GET", f"/channels/{direct}/messages")[0]["call"]["participants"]), 2)

    def released():
        return page.evaluate("locks.map((one) => one.released)")

    ben.until(released, [False])
    page.evaluate(HIDE, True)
    page.evaluate(HIDE, False)
    ben.until(released, [True, False])
    for one in ben, ada:
        keys.press(button(one, "Disconnect"))
    ben.until(released, [True, True])
    keys.press(ada.page.get_by_role("button", name="Start a call"))
    expect(page.get_by_role("article")).to_have_count(3)
    keys.press(button(ada, "Disconnect"))
    expect(page.get_by_role("article")).to_contain_text([*["started a call that lasted"] * 2, f"You missed a call from {ada.name} that lasted"])
    for one in ada, ben:
        look(one, "call-messages")
