"""Keywords and quiet hours, from the settings to the inbox."""

from playwright.sync_api import expect
from support.inbox import club, inbox_of

# Notes what the page would show, with or without a service worker.
NOTE = """window.shown = [];
window.Notification = class { static permission = "granted"; constructor(_, { body }) { shown.push(body) } close() {} };
ServiceWorkerRegistration.prototype.showNotification = async (_, { body }) => shown.push(body);"""


def test_a_keyword_notifies_and_stands_in_the_inbox(server, people):
    ada, bob, guild, channel, say, _ = club(server, people)
    bob.context.add_init_script(NOTE)
    page = bob.go("/settings/notifications")
    page.get_by_label("Word or phrase").fill("Große Säge")
    page.keyboard.press("Enter")
    bob.until(lambda: bob.call("GET", "/users/@me/settings").get("notification_keywords"), ["Große Säge"])
    say("nothing")
    hit = say("die GROSSE sage")
    bob.until(lambda: page.evaluate("shown"), ["die GROSSE sage"])

    page.get_by_role("switch", name="Pause notifications every day").check()
    page.get_by_label("Time zone").select_option("Asia/Tokyo")
    page.get_by_role("region", name="unsaved").get_by_role("button", name="Save").click()
    night = {"start": "22:00", "end": "07:00", "time_zone": "Asia/Tokyo", "allowed_user_ids": []}
    bob.until(lambda: bob.call("GET", "/users/@me/settings").get("quiet_hours"), night)

    other = ada.call("POST", f"/guilds/{guild}/channels", {"name": "other"})["id"]
    page = bob.go(f"/channels/{guild}/{other}")
    page.get_by_role("button", name="Inbox, 1 keyword match").click()
    inbox = inbox_of(page)
    expect(inbox.get_by_role("listitem")).to_contain_text(["1 keyword match"])
    bob.go("/inbox")
    expect(inbox.get_by_role("region", name="Mentions and direct messages")).to_contain_text("1 keyword match")
    inbox.get_by_role("tab", name="Mentions").click()
    expect(inbox.get_by_role("listitem")).to_contain_text(["die GROSSE sage"])
    ada.call("DELETE", f"/channels/{channel}/messages/{hit}")
    expect(inbox.get_by_text("No mentions")).to_be_visible()
    expect(inbox.get_by_role("tab", name="Mentions")).to_have_text("Mentions")


def test_a_hit_returns_with_its_channel_and_after_a_block(server, people):
    ada, bob, guild, channel, *_ = club(server, people)
    bob.call("PATCH", "/users/@me/settings", {"notification_keywords": ["kiln"]})
    other = ada.call("POST", f"/guilds/{guild}/channels", {"name": "other"})["id"]
    ada.call("POST", f"/channels/{other}/messages", {"content": "in the kiln"})
    button = bob.go(f"/channels/{guild}/{channel}").get_by_role("button", name="Inbox, 1 keyword match")
    expect(button).to_be_visible()
    ada.call("DELETE", f"/channels/{other}")
    expect(button).to_have_count(0)
    ada.call("POST", f"/guilds/{guild}/deleted/{other}/restore", {})
    expect(button).to_be_visible()
    block = f"/users/@me/relationships/{ada.call('GET', '/users/@me')['id']}"
    bob.call("PUT", block, {"type": 2})
    expect(button).to_have_count(0)
    bob.call("DELETE", block)
    expect(button).to_be_visible()


def test_hits_in_posts_that_one_does_not_follow_are_among_the_unreads(server, people):
    ada, bob, guild, channel, *_ = club(server, people)
    bob.call("PATCH", "/users/@me/settings", {"notification_keywords": ["kiln"]})
    forum = ada.call("POST", f"/guilds/{guild}/channels", {"name": "help", "type": 15})["id"]
    old, live = (ada.call("POST", f"/channels/{forum}/threads", {"name": name, "message": {"content": "Help"}})["id"]
                 for name in ("Cold kiln", "Glazes"))
    ada.call("PATCH", f"/channels/{old}", {"archived": True})

    def unread():
        return {one["channel_id"] for one in bob.call("GET", "/users/@me/keyword-hits")}

    page = bob.go(f"/channels/{guild}/{channel}")
    page.get_by_role("button", name="Inbox, 1 keyword match").click()
    ada.call("POST", f"/channels/{live}/messages", {"content": "in the kiln"})
    rows = inbox_of(page).get_by_role("listitem").filter(has_text="1 keyword match")
    for name, others in ("Glazes", {old}), ("Cold kiln", set()):
        expect(rows).to_have_count(len(others) + 1)
        rows.filter(has_text=name).get_by_role("button", name="Mark as read").click()
        bob.until(unread, others)
    expect(rows).to_have_count(0)
    inbox_of(page).get_by_role("button", name="Undo").click()
    expect(rows).to_contain_text(["Cold kiln"])
