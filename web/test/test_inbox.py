"""The inbox of mentions and bookmarks."""

import pytest
from playwright.sync_api import expect
from support.inbox import club
from support.themes import check_still_themes


@pytest.mark.gate
def test_mentions_and_bookmarks(server, people):
    ada, bob, guild, channel, say, at_bob = club(server, people)
    rope = say(f"{at_bob} bring the **rope**")
    say("@everyone we leave at six")
    page = bob.go(f"/channels/{guild}/{channel}")
    page.get_by_role("article").filter(has_text="rope").click(button="right")
    page.get_by_role("menuitem", name="Bookmark message").click()
    page.get_by_role("button", name="Inbox").click()
    inbox = page.get_by_role("dialog", name="Inbox")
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
    page.keyboard.press("Escape")
    expect(inbox).to_be_hidden()

    page.keyboard.press("Control+i")
    inbox.get_by_role("tab", name="Bookmarks").click()
    rows.get_by_role("link", name="Jump").click()
    expect(inbox).to_be_hidden()
    page.get_by_role("article").filter(has_text="rope").click(button="right")
    expect(page.get_by_role("menuitem", name="Remove bookmark")).to_be_visible()
    # As from another device.
    bob.call("DELETE", f"/users/@me/saved-messages/{channel}/{rope}")
    expect(page.get_by_role("menuitem", name="Bookmark message")).to_be_visible()


def test_on_a_phone(server, people):
    ada, bob, guild, channel, say, at_bob = club(server, people, viewport={"width": 390, "height": 844}, has_touch=True, is_mobile=True)
    for number in range(27):
        say(f"{at_bob} note {number}.")
    page = bob.go(f"/channels/{guild}")
    page.get_by_role("button", name="Inbox").tap()
    inbox = page.get_by_role("dialog", name="Inbox")
    rows = inbox.get_by_role("listitem")
    expect(rows).to_have_count(25)
    check_still_themes(bob, "inbox-phone")
    inbox.get_by_role("button", name="Load more").tap()
    rows.filter(has_text="note 0.").get_by_role("link", name="Jump").tap()
    expect(page.get_by_role("article").filter(has_text="note 0.")).to_be_in_viewport()

    page.keyboard.press("Control+i")
    expect(rows).to_have_count(25)
    ada.call("PUT", f"/channels/{channel}/permissions/{guild}", {"type": 0, "deny": "1024"})
    expect(inbox).to_contain_text("No mentions")
