"""One community follows another's announcements, and a stranger writes to somebody."""

import pytest
from playwright.sync_api import expect
from support import pair
from support.themes import inspect

club = pair.club

SIZES = [{"width": 1280, "height": 800}, {"width": 390, "height": 800}]
sizes = pytest.mark.parametrize("size", SIZES, ids=["desktop", "phone"])


def said(person, text):
    return person.page.get_by_role("article").filter(has_text=text)


@sizes
def test_following_and_publishing(club, size):
    ada, lin, guild, channel = club
    for person in ada, lin:
        person.page.set_viewport_size(size)
    own = lin.call("POST", "/guilds", {"name": "Fans"})["id"]
    feed = lin.call("GET", f"/guilds/{own}/channels")[0]["id"]

    page = ada.go(f"/channels/{guild}/settings/channels/{channel}")
    page.get_by_role("switch", name="Announcement channel").click()
    page.get_by_role("button", name="Save", exact=True).click()
    lin.page.get_by_role("button", name="Follow", exact=True).click()
    dialog = lin.page.get_by_role("dialog")
    expect(dialog.get_by_label("Community")).to_have_value(own)
    inspect(lin, f"follow-{size['width']}")
    dialog.get_by_role("button", name="Follow", exact=True).click()
    expect(lin.page.get_by_text("Updates will appear in")).to_be_visible()
    lin.go(f"/channels/{own}/{feed}")
    expect(said(lin, "added Club #")).to_be_visible()

    message = ada.call("POST", f"/channels/{channel}/messages", {"content": "@everyone The hut opens on Friday"})
    ada.go(f"/channels/{guild}/{channel}")
    said(ada, "Friday").get_by_role("button", name="Publish").click()
    page.get_by_role("dialog").get_by_role("button", name="Publish").click()
    expect(said(ada, "Friday")).to_contain_text("Published")
    inspect(ada, f"published-{size['width']}")
    expect(said(lin, "Friday")).to_contain_text("Community")
    ada.call("PATCH", f"/channels/{channel}/messages/{message['id']}", {"content": "The hut opens on Sunday"})
    expect(said(lin, "Sunday")).to_be_visible()
    inspect(lin, f"copy-{size['width']}")

    page = lin.go(f"/channels/{own}/settings/webhooks")
    expect(page.get_by_role("heading", name="Channels followed")).to_be_visible()
    inspect(lin, f"followed-{size['width']}")
    page.get_by_role("button", name="Unfollow Club").click()
    page.get_by_role("button", name="Unfollow", exact=True).click()
    expect(page.get_by_role("heading", name="Channels followed")).to_have_count(0)


@sizes
def test_a_message_request(club, size):
    ada, lin, _, _ = club
    page = lin.page
    page.set_viewport_size(size)
    lin.go("/channels/@me")
    direct = ada.call("POST", "/users/@me/channels", {"recipient_id": lin.call("GET", "/users/@me")["id"]})["id"]
    field = ada.go(f"/channels/@me/{direct}").get_by_role("main").locator("textarea")

    def write(text):
        field.fill(text)
        field.press("Enter")

    write("Is there a **bed** left?")
    page.get_by_role("link", name="Message requests").click()
    preview = page.get_by_role("main").get_by_role("link", name="Is there a bed left?")
    expect(preview).to_be_visible()
    assert not page.title().startswith("(")
    inspect(lin, f"requests-{size['width']}")
    page.get_by_role("button", name="Ignore").click()
    expect(page.get_by_text("No message requests")).to_be_visible()

    write("Or a bench?")
    page.get_by_role("main").get_by_role("link", name="Or a bench?").click()
    bar = page.get_by_role("region", name="Message request", exact=True)
    expect(said(lin, "Or a bench?")).to_be_visible()
    inspect(lin, f"request-{size['width']}")
    bar.get_by_role("button", name="Accept").click()
    expect(bar).to_have_count(0)
    lin.go("/channels/@me")
    expect(page.get_by_role("navigation", name="Conversations").get_by_role("link", name=ada.name)).to_be_visible()
    expect(page.get_by_role("link", name="Message requests")).to_have_count(0)


def test_blocking_a_stranger(club):
    ada, lin, _, _ = club
    direct = ada.call("POST", "/users/@me/channels", {"recipient_id": lin.call("GET", "/users/@me")["id"]})["id"]
    ada.call("POST", f"/channels/{direct}/messages", {"content": "Buy now"})
    page = lin.go("/message-requests")
    page.get_by_role("button", name="Block").click()
    expect(page.get_by_text("No message requests")).to_be_visible()
    assert [one["type"] for one in lin.call("GET", "/users/@me/relationships")] == [2]
    lin.go("/settings/privacy").get_by_role("switch", name="Message requests").click()
    lin.until(lambda: lin.call("GET", "/users/@me/settings").get("message_requests"), False)
