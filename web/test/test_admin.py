"""Reports, the administrator's pages, push and the status page."""

import json
import re
import subprocess

import pytest
from playwright.sync_api import expect
from support.hands import Mouse
from support.nodes import ORIGIN


def look(person, screen):
    """Asks axe in both themes."""
    for theme in ("dark", "light"):
        person.page.emulate_media(color_scheme=theme)
        expect(person.page.locator("html")).to_have_attribute("data-theme", theme)
        assert not person.ask_axe(screen, colors=theme == "dark")


def press(within, name):
    within.get_by_role("button", name=name, exact=True).click()


def follow(page, name):
    page.get_by_role("link", name=name, exact=True).first.click()


@pytest.fixture
def club(server, people):
    """Ada administers the server and owns a guild, in which Ben has written."""
    node = server.nodes[0]
    ada, ben = people("ada", node), people("ben", server.nodes[-1])
    ada.register()
    ben.register()
    subprocess.run([node.program, "admin", "user", "promote", ada.name, "--admin", f"127.0.0.1:{node.admin}"], check=True)
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channel = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    ben.call("POST", "/invites/" + ada.call("POST", f"/channels/{channel}/invites", {})["code"], {})
    ben.call("POST", f"/channels/{channel}/messages", {"content": "Buy <b>pills</b> today"})
    for one in (ada, ben):
        one.go(f"/channels/{guild}/{channel}")
    return ada, ben


def test_a_report_reaches_moderators_and_administrators(club):
    ada, ben = club
    page, dialog = ada.page, ada.page.get_by_role("dialog")
    Mouse().press_on(page.get_by_role("article").filter(has_text="pills"), "More")
    page.get_by_role("menuitem", name="Report").click()
    dialog.get_by_label("Details").fill("The third time this week")
    look(ada, "report")
    press(dialog, "Submit report")
    follow(page, "View reports")
    expect(page.get_by_role("blockquote")).to_contain_text("Buy <b>pills</b> today")
    look(ada, "queue")
    press(page, "Escalate to administrators")
    dialog.get_by_label("Note").press("Enter")
    expect(page.get_by_text("No results")).to_be_visible()

    ada.go("/admin/reports")
    expect(ben.page.get_by_role("article").filter(has_text="pills")).to_be_visible()
    press(page, "Delete message")
    press(dialog, "Delete message")
    expect(ben.page.get_by_role("article").filter(has_text="pills")).to_have_count(0)
    page.get_by_role("tab", name="Resolved").click()
    expect(page.get_by_text(f"Handled by {ada.name}")).to_be_visible()
    expect(ben.go("/admin").get_by_text("Only the server’s administrators")).to_be_visible()


def test_the_administrators_day(club):
    ada, ben = club
    page = ada.go("/admin")
    dialog = page.get_by_role("dialog")
    page.get_by_label("Announcement text").fill("We move at ten.")
    press(page, "Publish")
    expect(ben.page.get_by_text("We move at ten.")).to_be_visible()
    look(ada, "overview")
    look(ben, "announcement")
    press(ben.page, "Got it")
    expect(ben.page.get_by_text("We move at ten.")).to_have_count(0)
    press(page, "Remove announcement")

    follow(page, "IP bans")
    page.get_by_label("IP address or range").fill("192.0.2.7")
    press(page, "Ban")
    look(ada, "addresses")
    press(page, "Unban: 192.0.2.7")
    follow(page, "Settings")
    expect(page.get_by_label("Anyone")).to_be_checked()
    look(ada, "settings")
    follow(page, "Communities")
    follow(page, "Club")
    look(ada, "guild")
    follow(page, ben.name)
    press(page, "Change: Quota")
    dialog.get_by_label("Quota in MB").fill("1")
    press(dialog, "Save")
    expect(page.get_by_text("1 MB")).to_be_visible()

    for name, size in (("small.bin", 600_000), ("second.bin", 600_000)):
        ben.page.locator("input[type=file]").set_input_files({"name": name, "mimeType": "text/plain", "buffer": bytes(size)})
        press(ben.page, "Send")
    expect(ben.page.get_by_text("your storage quota is full")).to_be_visible()
    page.get_by_role("main").get_by_role("link", name="Files").click()
    expect(page.get_by_text("small.bin")).to_be_visible()
    look(ada, "files")
    press(page, "Remove these files")
    press(dialog, "Remove these files")
    expect(ben.page.get_by_role("article").filter(has_text="small.bin")).to_have_count(0)

    follow(page, "Accounts")
    page.get_by_role("searchbox").fill(ben.name)
    look(ada, "accounts")
    follow(page, ben.name)
    press(page, f"Lock: {ben.name}")
    press(dialog, "Lock")
    expect(ben.page.get_by_label("Password", exact=True)).to_be_visible()
    look(ada, "account")
    press(page, "Unlock")
    press(page, "Reset password")
    press(dialog, "Reset password")
    password = page.get_by_role("textbox", name="New password").input_value()
    assert ben.call("POST", "/auth/login", {"login": ben.name, "password": password})["user"]["username"] == ben.name


def test_somebody_online_gets_a_new_name_and_a_notice(club):
    ada, ben = club
    expect(ben.page.get_by_role("article").filter(has_text="pills")).to_be_visible()
    page = ada.go("/admin/online")
    dialog = page.get_by_role("dialog")
    expect(page.get_by_role("link", name=ben.name)).to_be_visible()
    look(ada, "online")
    follow(page, ben.name)
    press(page, "Edit profile")
    dialog.get_by_label("Display name").fill("Benjamin")
    look(ada, "edit-profile")
    press(dialog, "Save")
    expect(ben.page.get_by_role("article").filter(has_text="pills")).to_contain_text("Benjamin")

    press(page, f"Send a notice: {ben.name}")
    dialog.get_by_label("Text").fill("No <b>advertising</b>, please.")
    press(dialog, "Send a notice")
    notice = ben.page.get_by_text("No <b>advertising</b>, please.")
    expect(notice).to_be_visible()
    look(ada, "notice-sent")
    ben.page.reload()
    expect(notice).to_be_visible()
    look(ben, "notice")
    press(ben.page, "Got it")
    expect(notice).to_have_count(0)


def test_a_file_is_quarantined_and_released(club):
    ada, ben = club
    ben.page.locator("input[type=file]").set_input_files({"name": "odd.bin", "mimeType": "text/plain", "buffer": b"odd"})
    press(ben.page, "Send")
    link = ben.page.locator("a[href$='/odd.bin']").first.get_attribute("href")

    def status():
        return ben.page.evaluate("async (link) => (await fetch(link, { cache: 'no-store' })).status", link)

    page = ada.go("/admin/files")
    for button, text in ("Quarantine: odd.bin", "A virus?"), ("Quarantine by link", link):
        press(page, button)
        page.get_by_role("dialog").get_by_role("textbox").fill(text)
        press(page.get_by_role("dialog"), "Quarantine")
        ben.until(status, 404)
        look(ada, "quarantine")
        page.get_by_role("button", name="Release: odd.bin").first.click()
        ben.until(status, 200)


def test_old_messages_are_counted_and_deleted(club):
    ada, ben = club
    message = ben.page.get_by_role("article").filter(has_text="pills")
    expect(message).to_be_visible()
    page = ada.go("/admin/guilds/" + ada.call("GET", "/users/@me/guilds")[0]["id"])
    page.get_by_role("main").get_by_role("link", name="Old messages").click()
    page.get_by_label("Username or ID").fill(ben.name)
    page.get_by_label("Older than").fill("30")
    expect(page.get_by_text("Messages: 0.")).to_be_visible()

    # The test cannot wait for a day, so the request for one day asks for all up to the newest message.
    channel = ben.page.url.split("/")[-1]
    end = int(ben.call("GET", f"/channels/{channel}/messages")[0]["id"]) + 1
    page.route(re.compile("older_than_seconds=86400&"), lambda route: route.continue_(
        url=route.request.url.replace("older_than_seconds=86400&", f"before={end}&" if route.request.method == "GET" else "")))
    ben.call("POST", f"/channels/{channel}/messages", {"content": "Still young"})
    page.get_by_label("Older than").fill("1")
    expect(page.get_by_role("button", name="Delete these messages")).to_be_visible()
    look(ada, "old-messages")
    press(page, "Delete these messages")
    press(page.get_by_role("dialog"), "Delete these messages")
    expect(message).to_have_count(0)
    expect(page.get_by_text("Messages: 0.")).to_be_visible()
    expect(ben.page.get_by_role("article").filter(has_text="Still young")).to_be_visible()


# Chromium subscribes only at its maker's service, so this stands in for that one step. The keys are real.
SUBSCRIBE = """PushManager.prototype.subscribe = async () => {
  const { publicKey } = await crypto.subtle.generateKey({ name: "ECDH", namedCurve: "P-256" }, true, ["deriveBits"]);
  const p256dh = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.exportKey("raw", publicKey))));
  const endpoint = location.origin + "/push";
  return { endpoint, toJSON: () => ({ endpoint, keys: { p256dh, auth: btoa("sixteen bytes...") } }) };
}"""


def test_push_is_switched_on_and_shown(server, people):
    ada = people("ada", server.nodes[0], keeps=True, permissions=["notifications"])
    ada.context.add_init_script(SUBSCRIBE)
    ada.register()
    page = ada.go("/settings/notifications")
    page.evaluate("navigator.serviceWorker.ready")
    page.get_by_role("switch", name="Notify this device").click()
    expect(page.get_by_role("button", name="Send a test")).to_be_visible()
    look(ada, "push")

    def shown():
        return page.evaluate("""async () => (await (await navigator.serviceWorker.ready).getNotifications())
            .map(({ title, body, data }) => [title, body, data])""")

    tools = ada.context.new_cdp_session(page)
    tools.send("ServiceWorker.enable")
    push = {"type": "message", "guild_id": "1", "channel_id": "2", "message_id": "3", "channel_name": "talk", "author_name": "Ben", "text": "hi"}

    def deliver():
        # Chromium forgets a notification that is listed while it is being shown, so the push is repeated.
        found = shown()
        if not found:
            tools.send("ServiceWorker.deliverPushMessage", {"origin": ORIGIN, "registrationId": "0", "data": json.dumps(push)})
        return found

    ada.until(deliver, [["Ben · #talk", "hi", "/channels/1/2/3"]])

    # The push service replaces the endpoint after the access cookie has expired.
    replaced = page.evaluate("async () => (await (await navigator.serviceWorker.ready).pushManager.subscribe()).toJSON()")
    replaced["endpoint"] += "/new"
    ada.context.clear_cookies(name="flux_access")
    ada.context.service_workers[0].evaluate("""(json) => new Promise((waitUntil) => {
        PushManager.prototype.subscribe = async () => ({ toJSON: () => json });
        dispatchEvent(Object.assign(new Event("pushsubscriptionchange"), { waitUntil }));
    })""", replaced)
    assert ada.call("GET", "/users/@me/push")["endpoint"] == replaced["endpoint"]
    page.get_by_role("switch", name="Notify this device").click()
    ada.until(lambda: ada.call("GET", "/users/@me/push")["endpoint"], None)


def test_the_status_page(server, people):
    ada = people("ada", server.nodes[0], proxy=None)
    page = ada.go(f"http://127.0.0.1:{server.nodes[0].admin}/")
    expect(page.get_by_role("status")).to_have_text("Ready.")
    expect(page.get_by_role("cell", name="alive")).to_have_count(len(server.nodes))
    expect(page.get_by_role("region", name="Lanes").get_by_role("row")).to_have_count(3)
    expect(page.get_by_role("listitem").filter(has_text="Processor")).not_to_contain_text("–")
    # Its colours come from CSS alone, so there is no theme to wait for.
    for theme in ("dark", "light"):
        page.emulate_media(color_scheme=theme)
        assert not ada.ask_axe("status", colors=theme == "dark")
