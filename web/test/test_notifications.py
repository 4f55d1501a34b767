"""From the offer to the lock screen, and sharing to the installed app. The node's pushes go to a service on loopback."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from playwright.sync_api import expect
from support.chat import field
from support.nodes import ORIGIN, start
from support.people import PLAIN
from support.themes import look

ICON = Path(__file__).parents[1] / "public/icon-mask.png"
PHONE = {"viewport": {"width": 360, "height": 740}, "has_touch": True, "is_mobile": True}
# Chromium subscribes only at its maker's service, so this stands in for that one step.
SUBSCRIBE = """PushManager.prototype.subscribe = async () => {
  const { publicKey } = await crypto.subtle.generateKey({ name: "ECDH", namedCurve: "P-256" }, true, ["deriveBits"]);
  const p256dh = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.exportKey("raw", publicKey))));
  const endpoint = "%s";
  return { endpoint, toJSON: () => ({ endpoint, keys: { p256dh, auth: btoa("sixteen bytes...") } }) };
}"""
# Gives the worker an event, and returns what it shows and the badges that it sets.
DISPATCH = """async ([type, { push, ...more }]) => {
  const [waits, shown] = [[], []];
  registration.showNotification = async (title, { body, data, actions = [] }) => shown.push([title, body, data, actions.map((one) => one.title)]);
  navigator.setAppBadge = async (count) => { self.badge = count };
  if (more.notification) more.notification.close = () => {};
  dispatchEvent(Object.assign(new Event(type), more, { data: push && { json: () => push }, waitUntil: (one) => waits.push(one) }));
  await Promise.all(waits);
  return [shown, self.badge];
}"""


class Service(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.bodies.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(self.server.status)
        self.end_headers()


@pytest.fixture(scope="module")
def server():
    settings = ["rate_limits.enabled=off", "outgoing.allowed_networks=127.0.0.1", "web.name=Allotment", f"web.icon={ICON}"]
    yield from start(1, [word for one in settings for word in ("--set", one)])


@pytest.fixture
def service():
    with HTTPServer(("127.0.0.1", 0), Service) as one:
        one.bodies, one.status = [], 201
        threading.Thread(target=one.serve_forever, daemon=True).start()
        yield one
        one.shutdown()


def meet(server, people, script="", **options):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[0], keeps=True, **PHONE, **options)
    ben.context.add_init_script(script or "0")
    for one in ada, ben:
        one.make_account()
    direct = ben.direct(ada)
    ben.go(f"/channels/@me/{direct}").wait_for_function("() => navigator.serviceWorker.controller !== null")
    return ada, ben, direct


def write(page, text):
    field(page).fill(text)
    page.get_by_role("button", name="Send", exact=True).click()


def test_one_button_turns_notifications_on_and_a_test_says_what_is_wrong(server, people, service):
    ada, ben, direct = meet(server, people, SUBSCRIBE % f"http://127.0.0.1:{service.server_port}/", permissions=["notifications"])
    page = ben.page
    ada.go().wait_for_function("() => navigator.serviceWorker.controller !== null")
    write(page, "hello")
    expect(ada.page.get_by_role("button", name="Turn on notifications")).to_be_visible()
    look(ada, "push-offer-desktop")
    offer = page.get_by_role("button", name="Turn on notifications")
    expect(offer).to_be_visible()
    look(ben, "push-offer")
    page.evaluate("dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt() { window.asked = true } }))")
    page.get_by_role("button", name="Install app").press("Enter")
    assert page.evaluate("asked")
    offer.press("Enter")
    expect(offer).to_be_hidden()
    expect(page.get_by_role("main")).to_be_focused()

    read = {"type": "message", "channel_id": direct, "message_id": ben.stored(direct)[0]["id"], "text": "on screen", "app_badge": 1}
    assert ben.context.service_workers[0].evaluate(DISPATCH, ["push", {"push": read}]) == [[], None]

    switch = ben.go("/settings/notifications").get_by_role("switch", name="Notify this device")
    expect(switch).to_be_checked()
    service.status = 403
    page.get_by_role("button", name="Send a test").click()
    expect(page.get_by_text("the push service answered 403")).to_be_visible()
    service.status = 201
    page.get_by_role("button", name="Send a test").click()
    ben.until(lambda: len(service.bodies), 2)
    ben.context.service_workers[0].evaluate(DISPATCH, ["push", {"push": {"type": "test"}}])
    expect(page.get_by_text("The test arrived.")).to_be_visible()
    look(ben, "push-settings")

    ben.context.clear_permissions()
    page.wait_for_function("() => Notification.permission !== 'granted'")
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(switch).not_to_be_checked()
    ben.until(lambda: ben.call("GET", "/users/@me/push")["endpoint"], None)


def test_an_iphone_gets_the_steps_once(server, people):
    _, ben, _ = meet(server, people, "delete window.PushManager; delete window.Notification", user_agent="Mozilla/5.0 (iPhone)")
    write(ben.page, "hello")
    steps = ben.page.get_by_text("Add to Home Screen")
    expect(steps).to_be_visible()
    look(ben, "push-iphone")
    ben.page.get_by_role("button", name="No thanks").click()
    write(ben.page, "again")
    expect(ben.page.get_by_role("article")).to_have_count(2)
    expect(steps).to_be_hidden()


def test_a_closed_app_shows_replies_and_marks_as_read(server, people):
    ada, ben, direct = meet(server, people, permissions=["notifications"], locale="de-DE", timezone_id="UTC")
    ben.until(lambda: ben.page.evaluate("caches.match('/state/language').then((found) => found?.json())"), "de")
    ben.page.goto(PLAIN)
    message = ada.call("POST", f"/channels/{direct}/messages", {"content": "hello"})["id"]
    path = f"/channels/@me/{direct}/{message}"

    def dispatch(kind, **event):
        return ben.context.service_workers[0].evaluate(DISPATCH, [kind, event])

    push = {"type": "message", "channel_id": direct, "message_id": message, "author_name": "Ada", "count": 3, "app_badge": 5,
            "phrases": [{"text": "2 photos", "type": "photos", "value": 2}]}
    wanted = [[["Ada (3)", "2 Fotos", path, ["Antworten", "Als gelesen markieren"]]], 5]
    ben.context.clear_cookies(name="flux_access")
    assert dispatch("push", push=push | {"text": "2 photos"}) == wanted
    assert "flux_access" in [one["name"] for one in ben.context.cookies()], "a push renews the login"
    assert dispatch("push", notification={"body": "2 photos", "data": push}) == wanted

    assert dispatch("notificationclick", action="read", notification={"data": path}) == [[], 0]
    ben.until(lambda: ben.call("GET", "/users/@me/push?badge_without=1")["app_badge"], 0)
    assert dispatch("notificationclick", action="reply", reply="at eight", notification={"data": path}) == [[], 0]
    assert ada.call("GET", f"/channels/{direct}/messages")[0]["content"] == "at eight"

    [[title, _, address, _]], _ = dispatch("notificationclick", action="reply", reply="kept", notification={"data": "/channels/@me/1/2"})
    assert "nicht gesendet" in title
    expect(ben.go(address).get_by_role("dialog")).to_contain_text("kept")

    ben.page.goto(PLAIN)
    ben.line.cut()
    [[_, _, address, _]], _ = dispatch("notificationclick", action="reply", reply="in a tunnel", notification={"data": path})
    ben.line.mend()
    expect(ben.go(address).locator(".composer textarea")).to_have_value("in a tunnel")
    assert ben.page.url.endswith(direct)


def test_the_badge_is_set_only_when_it_changes(server, people):
    ada, ben, direct = meet(server, people, "window.badges = []; navigator.setAppBadge = async (count) => { badges.push(count) }")
    guild = ben.call("POST", "/guilds", {"name": "Plots"})["id"]
    page = ben.go("/settings")

    def receive(count):
        ada.call("POST", f"/channels/{direct}/messages", {"content": "hello"})
        ben.until(lambda: page.evaluate("badges.at(-1)"), count)
        return page.evaluate("badges.splice(0)")

    receive(1)
    for name in "beans", "peas":
        ben.call("POST", f"/guilds/{guild}/channels", {"name": name})
    assert receive(2) == [2]


def test_a_notification_does_not_wait_for_a_dead_connection(server, people):
    ada, ben, direct = meet(server, people, permissions=["notifications"])
    ben.page.goto(PLAIN)
    show = """(push) => new Promise((shown) => {
      registration.showNotification = async (title, options) => {
        await ServiceWorkerRegistration.prototype.showNotification.call(registration, title, options);
        shown(options.icon?.split(";")[0]);
      };
      dispatchEvent(Object.assign(new Event("push"), { data: { json: () => push }, waitUntil() {} }));
    })"""
    worker, push = ben.context.service_workers[0], {"type": "message", "channel_id": direct, "message_id": "2", "text": "hello"}
    ben.until(lambda: worker.evaluate(show, push), "data:image/png")
    ben.line.stall()
    for more in {}, {"call": "ringing"}:
        assert worker.evaluate(show, push | more | {"author_id": "3", "author_avatar": "unseen"}) is None
    ben.line.flow()


@pytest.mark.parametrize("earlier, badge", [(0, 0), (1, None)])
def test_a_declined_call_is_read_unless_more_is_unread(server, people, earlier, badge):
    ada, ben, direct = meet(server, people)
    path = f"/channels/@me/{direct}"
    ben.page.goto(PLAIN)
    ada.call("POST", "/users/@me/channels", {"recipient_id": ben.call("GET", "/users/@me")["id"]})
    if earlier:
        ada.call("POST", f"/channels/{direct}/messages", {"content": "hello"})

    def unread():
        return ben.call("GET", "/users/@me/push?badge_without=1")["app_badge"]

    ada.go(path).get_by_role("button", name="Start a call").click()
    ben.until(unread, earlier + 1)
    event = {"action": "decline", "notification": {"data": path}}
    assert ben.context.service_workers[0].evaluate(DISPATCH, ["notificationclick", event]) == [[], badge]
    ben.until(unread, 2 * earlier)


def test_the_app_has_the_servers_name_and_takes_shares(server, people):
    ada, ben, direct = meet(server, people)
    page = ben.page
    manifest = page.evaluate("fetch('/manifest.webmanifest').then((response) => response.json())")
    assert (manifest["name"], manifest["short_name"]) == ("Allotment", "Allotment")
    for path in manifest["icons"][0]["src"], "/icon-apple.png":
        assert page.evaluate("async (path) => (await (await fetch(path)).blob()).size", path) == ICON.stat().st_size
    field(page).fill("earlier")

    # The system posts such a form from outside the app.
    target = manifest["share_target"]
    page.goto("about:blank")
    page.set_content(f"""<form action="{ORIGIN}{target["action"]}" method="{target["method"]}" enctype="{target["enctype"]}">
        <input name="title" value="Map"><input name="text" value="Map of the plots"><input name="files" type="file"><button>Go</button></form>""")
    page.locator("[type=file]").set_input_files(ICON)
    page.get_by_role("button", name="Go").click()
    page.get_by_label("Share to").fill(ada.name)
    look(ben, "share")
    page.get_by_label("Share to").press("Enter")
    expect(field(page)).to_have_value("earlier\nMap of the plots")
    expect(page.get_by_text(ICON.name).or_(page.get_by_label(ICON.name)).first).to_be_visible()
    page.get_by_role("button", name="Send", exact=True).click()
    ben.until(lambda: [len(one["attachments"]) for one in ben.stored(direct)], [1])
    assert page.evaluate("caches.open('shares').then((cache) => cache.keys())") == []
