"""Scheduled events, between people in two time zones."""

from datetime import date, datetime, timedelta, timezone

import pytest
from playwright.sync_api import expect
from support.guilds import join, make_guild
from support.themes import check_still_themes

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}


def club(server, people, **options):
    ada = people("ada", server.nodes[0], timezone_id="Asia/Tokyo")
    bob = people("bob", server.nodes[-1], timezone_id="Asia/Dubai", **options)
    ada.register()
    bob.register()
    guild, channel = make_guild(ada)
    join(bob, ada, channel)
    return ada, bob, guild, channel


@pytest.mark.gate
def test_from_creation_to_the_end(server, people):
    ada, bob, guild, channel = club(server, people)
    hers, his = ada.go(f"/channels/{guild}/{channel}"), bob.go(f"/channels/{guild}/{channel}")
    hers.locator(".side header").get_by_role("button").first.click()
    hers.get_by_role("menuitem", name="Create event").click()
    form = hers.get_by_role("dialog", name="Create event")
    form.get_by_role("button", name="Create event").click()
    expect(form).to_contain_text("Enter a topic.")
    form.get_by_label("Event topic").fill("Picnic <b>")
    form.get_by_label("Where is your event?").select_option(label="Somewhere else")
    form.get_by_label("Location").fill("The park")
    form.get_by_label("Start time").fill(f"{date.today() + timedelta(days=3)}T19:00")
    ada.check_access("event form")
    form.get_by_role("button", name="Create event").click()

    his.get_by_role("button", name="1 event").click()
    card = his.get_by_role("dialog", name="Events").get_by_role("listitem")
    expect(card).to_contain_text("2:00 PM – 3:00 PM")
    expect(card.get_by_role("button", name="Start event")).to_have_count(0)
    card.get_by_role("button", name="Interested").click()
    expect(card.get_by_role("button", name="Interested")).to_have_attribute("aria-pressed", "true")
    bob.check_access("events")

    hers.get_by_role("button", name="1 event").click()
    hers.get_by_role("button", name="Picnic <b>").click()
    details = hers.get_by_role("dialog", name="Picnic <b>")
    expect(details).to_contain_text("7:00 PM – 8:00 PM")
    details.get_by_role("button", name="Start event").click()
    hers.get_by_role("dialog", name="Start event").get_by_role("button", name="Start event").click()
    expect(card).to_contain_text("Happening now")
    expect(his.get_by_role("status").filter(has_text="Picnic <b>").last).to_be_visible()
    details.get_by_role("button", name="End event").click()
    hers.get_by_role("dialog", name="End event").get_by_role("button", name="End event").click()
    expect(his.get_by_role("dialog", name="Events")).to_contain_text("There are no upcoming events.")
    details.get_by_role("tab", name="1 interested").click()
    expect(details.get_by_role("listitem")).to_contain_text("bob")


@pytest.mark.parametrize("screen", [PHONE, {}], ids=["phone", "desktop"])
def test_a_series_its_link_and_the_calendar(server, people, screen):
    ada, bob, guild, channel = club(server, people, **screen)
    size = "phone" if screen else "desktop"
    room = ada.call("POST", f"/guilds/{guild}/channels", {"name": "Lounge", "type": 2})["id"]
    role = ada.call("POST", f"/guilds/{guild}/roles", {"permissions": str(1 << 33)})["id"]
    ada.call("PUT", f"/guilds/{guild}/members/{bob.call('GET', '/users/@me')['id']}/roles/{role}")
    cover = ada.page.evaluate("""() => {
        const canvas = Object.assign(document.createElement("canvas"), { width: 800, height: 320 });
        Object.assign(canvas.getContext("2d"), { fillStyle: "teal" }).fillRect(0, 0, 800, 320);
        return canvas.toDataURL();
    }""")
    start = datetime.now(timezone.utc).replace(hour=10, minute=0, second=0) + timedelta(days=2)
    event = ada.call("POST", f"/guilds/{guild}/scheduled-events", {
        "name": "Stove talk", "description": "Bring **tea**", "entity_type": 2, "channel_id": room, "image": cover,
        "scheduled_start_time": start.isoformat()})["id"]
    path = f"/guilds/{guild}/scheduled-events/{event}"

    page = bob.go(f"/events/{guild}/{event}")
    details = page.get_by_role("dialog", name="Stove talk")

    def choose(item):
        details.get_by_role("button", name="More").click()
        page.get_by_role("menuitem", name=item).click()

    choose("Edit event")
    page.get_by_label("Event frequency").select_option(label="Every week")
    check_still_themes(bob, f"event-form-{size}")
    page.get_by_role("button", name="Save").click()
    expect(details).to_contain_text("Every week")
    assert ada.call("GET", path)["recurrence_rule"]["time_zone"] == "Asia/Dubai"
    choose("Skip this occurrence")
    page.get_by_role("button", name="Skip this occurrence").click()
    expect(details).to_contain_text("Skipped:")
    check_still_themes(bob, f"event-{size}")
    details.get_by_role("button", name="Restore").click()
    expect(details).not_to_contain_text("Skipped:")
    choose("Reschedule this occurrence")
    page.get_by_label("Start time").fill(f"{start.date()}T16:30")
    page.get_by_role("button", name="Save").click()
    expect(details.locator("time")).to_contain_text("4:30 PM")
    with page.expect_download() as download:
        choose("Add to calendar")
    assert "RRULE:FREQ=WEEKLY" in download.value.path().read_text()
    page.keyboard.press("Escape")

    check_still_themes(bob, f"events-row-{size}")
    page.get_by_role("button", name="1 event").click()
    expect(page.get_by_role("button", name="Stove talk")).to_be_visible()
    check_still_themes(bob, f"events-{size}")
    page.get_by_role("button", name="Calendar feed").click()
    page.get_by_role("button", name="Create link").click()
    feed = page.get_by_label("Your private link").input_value()
    check_still_themes(bob, f"event-feed-{size}")
    fetch = "async (url) => (await fetch(new URL(url).pathname, { credentials: 'omit' })).text()"
    assert "SUMMARY:Stove talk" in page.evaluate(fetch, feed)
    page.get_by_role("button", name="Revoke link").click()
    expect(page.get_by_role("button", name="Create link")).to_be_visible()
    assert "Stove talk" not in page.evaluate(fetch, feed)

    origin = page.evaluate("location.origin")
    ada.call("POST", f"/channels/{channel}/messages", {"content": f"{origin}/events/{guild}/{event}"})
    page = bob.go(f"/channels/{guild}/{channel}")
    linked = page.get_by_role("article").get_by_role("button", name="Stove talk")
    expect(linked).to_be_visible()
    check_still_themes(bob, f"event-card-{size}")
    page.keyboard.press("Control+k")
    page.get_by_role("combobox", name="Where would you like to go?").fill("stove")
    page.get_by_role("option", name="Stove talk").click()
    expect(details).to_be_visible()

    ada.call("PUT", f"/channels/{room}/permissions/{guild}", {"type": 0, "deny": "1024"})
    expect(page.get_by_role("dialog", name="Event")).to_contain_text("you do not have access")
    expect(page.locator(".events-row, .event-card")).to_have_count(0)
