"""The inbox: unread channels, mentions, bookmarks and drafts."""

import re

import pytest
from playwright.sync_api import expect
from support import scenes
from support.chat import field, link, message
from support.guilds import join, make_guild
from support.inbox import club, inbox_of
from support.menus import item
from support.themes import check_still_themes

scene = scenes.scene


@pytest.mark.gate
def test_catching_up_by_keyboard(server, people):
    ada, bob, guild, channel, _, at_bob = club(server, people)
    second, far = make_guild(ada, "Choir")
    join(bob, ada, far)
    news, huts = (ada.call("POST", f"/guilds/{guild}/channels", {"name": name})["id"] for name in ("news", "huts"))
    thread = bob.call("POST", f"/channels/{channel}/threads", {"name": "Which rope?", "type": 11})["id"]
    direct = ada.direct(bob)
    for place, text in [(news, "Snow"), (huts, "Open"), (thread, "The red one"), (thread, "Or the blue"), (far, f"{at_bob} sing"), (direct, "Hello")]:
        ada.call("POST", f"/channels/{place}/messages", {"content": text})
    bob.call("PATCH", "/users/@me/settings", {"favorite_1": True})
    page = bob.go(f"/channels/{guild}/{channel}")
    inbox, press = inbox_of(page), page.keyboard.press
    rows, opened = inbox.get_by_role("listitem"), inbox.locator("[aria-current]")

    link(page, "huts").click(button="right")
    item(page, "Add to favorites").click()
    expect(page.get_by_role("region", name="Favorites").get_by_role("link")).to_contain_text("huts")
    bob.until(lambda: bob.call("GET", "/users/@me/settings").get(f"favorite_{huts}"), True)
    assert "favorite_1" not in bob.call("GET", "/users/@me/settings"), "a channel that is gone stays no favorite"
    page.get_by_role("button", name="Inbox").click()
    expect(inbox.get_by_role("heading", level=2)).to_have_text(["Mentions and direct messages 2", "Followed threads 1", "Favorites 1", "Channels 1"])
    expect(rows).to_contain_text(["Hello", "Choir", "The red one2 new", "#huts", "#news"])
    expect(opened).to_be_focused()
    press("ArrowDown")
    expect(message(page, "sing")).to_be_visible()
    check_still_themes(bob, "inbox-unreads")
    press("ArrowUp")
    expect(message(page, "Hello")).to_be_visible()

    # Looking has marked nothing. The second ack still waits when it is undone.
    for key, count, name in [("Escape", 4, "Choir"), ("Escape", 3, "Which rope?"), ("Control+z", 4, "1 mention"), ("Control+z", 5, "ada")]:
        press(key)
        expect(rows).to_have_count(count)
        expect(opened).to_contain_text(name)
    # The server has it all as before.
    other = bob.tab("/inbox")
    expect(other).to_have_title(re.compile(r"^\(2\)"))
    expect(inbox_of(other).get_by_role("listitem")).to_contain_text(["1 mention", "1 mention", "Which rope?", "#huts", "#news"])
    other.close()

    # A reply leaves the row in its place, and the key works in the field too.
    expect(field(page)).to_be_visible()
    page.keyboard.type("Evening")
    press("Enter")
    bob.until(lambda: [one["content"] for one in bob.stored(direct)], ["Hello", "Evening"])
    expect(rows).to_have_count(5)
    press("Escape")
    expect(message(page, "sing")).to_be_visible()
    page.keyboard.type("La la")
    press("Alt+ArrowDown")
    expect(message(page, "The red one")).to_be_visible()
    for count in (3, 2, 1):
        press("Escape")
        expect(rows).to_have_count(count)

    inbox.get_by_role("tab", name="Drafts").click()
    expect(rows).to_contain_text(["La la"])
    rows.get_by_role("button", name="Delete draft").click()
    expect(inbox).to_contain_text("No drafts")
    page.get_by_role("button", name="Undo").click()
    rows.click()
    expect(field(page)).to_have_value("La la")

    page.get_by_role("navigation", name="Communities").get_by_role("link", name="Club").click()
    expect(page).to_have_url(re.compile(f"/channels/{guild}/{channel}$"))
    press("Alt+Shift+ArrowDown")
    expect(page).to_have_url(re.compile(f"/channels/{second}/{far}$"))


@pytest.mark.gate
def test_mentions_and_bookmarks(server, people):
    ada, bob, guild, channel, say, at_bob = club(server, people)
    rope = say(f"{at_bob} bring the **rope**")
    say("@everyone we leave at six")
    page = bob.go(f"/channels/{guild}/{channel}")
    page.get_by_role("article").filter(has_text="rope").click(button="right")
    page.get_by_role("menuitem", name="Bookmark message").click()
    page.get_by_role("button", name="Inbox").click()
    inbox = inbox_of(page)
    inbox.get_by_role("tab", name="Mentions").click()
    rows = inbox.get_by_role("listitem")
    expect(rows).to_contain_text(["leave at six", "rope"])
    check_still_themes(bob, "inbox")
    inbox.get_by_role("button", name="Include @everyone", pressed=True).click()
    expect(rows).to_have_count(1)

    typo = say(f"{at_bob} and the mpa")
    expect(rows).to_have_count(2)
    ada.call("DELETE", f"/channels/{channel}/messages/{typo}")
    expect(rows).to_have_count(1)
    rows.get_by_role("button", name="Dismiss").click()
    expect(inbox).to_contain_text("No mentions")
    page.keyboard.press("Control+i")
    expect(inbox).to_be_hidden()
    expect(page).to_have_url(re.compile(f"/channels/{guild}/{channel}$"))

    page.keyboard.press("Control+i")
    inbox.get_by_role("tab", name="Saved").click()
    rows.get_by_role("link", name="#general").click()
    page.get_by_role("link", name="Jump").click()
    expect(inbox).to_be_hidden()
    page.get_by_role("article").filter(has_text="rope").click(button="right")
    expect(page.get_by_role("menuitem", name="Remove bookmark")).to_be_visible()
    # As from another device.
    bob.call("DELETE", f"/users/@me/saved-messages/{channel}/{rope}")
    expect(page.get_by_role("menuitem", name="Bookmark message")).to_be_visible()


def test_on_a_phone(server, people):
    ada, bob, guild, channel, say, at_bob = club(server, people, viewport={"width": 360, "height": 740}, has_touch=True, is_mobile=True)
    page = bob.go(f"/channels/{guild}")
    page.get_by_role("button", name="Inbox").tap()
    for number in range(27):
        say(f"{at_bob} note {number}.")
    inbox = inbox_of(page)
    inbox.get_by_role("tab", name="Mentions").click()
    rows = inbox.get_by_role("listitem")
    expect(rows).to_have_count(25)
    check_still_themes(bob, "inbox-phone")
    inbox.get_by_role("button", name="Load more").tap()
    rows.filter(has_text="note 0.").get_by_role("link", name="#general").tap()
    expect(page.get_by_role("article").filter(has_text="note 0.")).to_be_in_viewport()

    page.get_by_role("link", name="Back").tap()
    expect(rows).to_have_count(27)

    inbox.get_by_role("tab", name="Unreads").tap()
    expect(rows).to_contain_text("20+ new")
    check_still_themes(bob, "inbox-unreads-phone")
    rows.tap()
    expect(field(page)).to_be_in_viewport()
    check_still_themes(bob, "inbox-conversation-phone")
    page.locator(".inbox-bar").get_by_role("button", name="Mark as read").tap()
    expect(inbox.get_by_text("You are all caught up")).to_be_visible()
    inbox.get_by_role("button", name="Undo").tap()
    expect(field(page)).to_be_in_viewport()
    page.go_back()
    expect(rows.get_by_role("link", name="27 mentions")).to_be_visible()

    inbox.get_by_role("tab", name="Mentions").tap()
    expect(rows).to_have_count(25)
    ada.call("PUT", f"/channels/{channel}/permissions/{guild}", {"type": 0, "deny": "1024"})
    expect(inbox).to_contain_text("No mentions")


def test_the_inbox_opens_from_the_list_of_friends(server, people):
    _, bob, _, _, say, _ = club(server, people)
    page = bob.go("/channels/@me")
    say("Snow")
    page.get_by_role("button", name="Inbox").click()
    expect(inbox_of(page).get_by_role("listitem")).to_contain_text(["Snow"])


def test_a_draft_follows_the_account_until_it_is_sent(scene):
    ada, _, place = scene()
    path, empty = f"/users/@me/drafts/{place['channel']}", {"channel_id": place["channel"], "content": "", "title": ""}
    ada.call("PUT", path, {"content": "From the phone"})
    expect(field(ada.page)).to_have_value("From the phone")
    field(ada.page).fill("From the desk")
    ada.until(lambda: ada.call("PUT", path, {})["content"], "From the desk")
    field(ada.page).press("Enter")
    ada.until(lambda: ada.call("PUT", path, {}), empty)


def test_an_archived_thread_stays_listed_until_it_is_read(server, people):
    ada, bob, guild, channel, _, at_bob = club(server, people)
    thread = bob.call("POST", f"/channels/{channel}/threads", {"name": "Which rope?", "type": 11})["id"]
    ada.call("POST", f"/channels/{thread}/messages", {"content": f"{at_bob} the red one"})
    ada.call("PATCH", f"/channels/{thread}", {"archived": True})
    page = bob.go(f"/channels/{guild}/{channel}")
    listed = link(page, "Which rope?")
    expect(listed).to_be_visible()
    overwrite = f"/channels/{channel}/permissions/{guild}"
    ada.call("PUT", overwrite, {"type": 0, "deny": "1024"})
    expect(listed).to_have_count(0)
    ada.call("DELETE", overwrite)
    expect(page).to_have_title(re.compile(r"^\(1\)"))
    listed.click()
    expect(message(page, "the red one")).to_be_visible()
    expect(page).not_to_have_title(re.compile(r"^\(1\)"))
    link(page, "general").click()
    expect(listed).to_have_count(0)
