"""Two people hold a poll, and one lets a service post through a webhook."""

import json
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlsplit

from playwright.sync_api import expect
from support import pair
from support.pictures import png
from support.themes import inspect

club = pair.club


def test_a_poll(club):
    ada, lin, guild, channel = club
    page = ada.go(f"/channels/{guild}/{channel}")
    page.get_by_role("button", name="Add to message").click()
    page.get_by_role("menuitem", name="Create poll").click()
    page.get_by_label("Question").fill("When do we walk?")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Enter at least two answers.")).to_be_visible()
    for day in ("Friday", "Saturday", "Sunday"):
        page.keyboard.press("Tab")
        page.keyboard.insert_text(day)
    inspect(ada, "new-poll")
    page.keyboard.press("Enter")

    def answer(person, day):
        return person.page.get_by_role("group", name="When do we walk?").get_by_role("button", name=day)

    answer(lin, "Friday").click()
    expect(answer(ada, "Friday")).to_contain_text("1 vote")
    answer(lin, "Sunday").press("Space")
    expect(answer(ada, "Friday")).to_contain_text("0 votes")
    lin.page.goto("about:blank")
    answer(ada, "Sunday").click()
    expect(answer(ada, "Sunday")).to_contain_text("2 votes")
    lin.go(f"/channels/{guild}/{channel}")
    expect(answer(lin, "Sunday")).to_contain_text("2 votes")
    expect(answer(lin, "Sunday")).to_have_attribute("aria-pressed", "true")
    inspect(ada, "poll")

    page.get_by_role("button", name="End poll").click()
    page.get_by_role("dialog").get_by_role("button", name="End poll").click()
    expect(lin.page.get_by_role("article").filter(has_text="Most votes: Sunday")).to_be_visible()
    expect(answer(lin, "Sunday")).to_be_disabled()
    lin.page.get_by_role("button", name="View votes").click()
    expect(lin.page.get_by_role("dialog").get_by_role("listitem")).to_have_count(2)
    inspect(lin, "voters")


def post(server, address, body):
    """Posts as an outside service does, and returns the status."""
    with closing(HTTPConnection("127.0.0.1", server.nodes[0].client)) as line:
        line.request("POST", urlsplit(address).path, json.dumps(body))
        return line.getresponse().status


def test_a_webhook(club, server):
    ada, lin, guild, _ = club
    page = ada.go(f"/channels/{guild}/settings/webhooks")
    page.get_by_role("button", name="Create webhook").click()
    page.get_by_label("Name", exact=True).fill("Weather")
    page.locator("dialog input[type=file]").set_input_files({"name": "sun.png", "mimeType": "image/png", "buffer": png(64, 64)})
    page.locator("dialog dialog .button.main").click()
    page.get_by_role("button", name="Save").click()
    page.get_by_role("button", name="Edit Weather").click()
    address = page.get_by_label("Webhook URL", exact=True).input_value()
    expect(page.get_by_label("only accept discord.com")).to_have_value("https://discord.com/api/webhooks/" + address.split("/webhooks/")[1])
    inspect(ada, "webhook")
    page.get_by_label("Name", exact=True).fill("Forecast")
    page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Delete Forecast")).to_be_visible()
    inspect(ada, "webhooks")

    assert post(server, f"{address}/slack", {"attachments": [{"title": "Storm on Sunday", "color": "danger"}]}) == 200
    message = lin.page.get_by_role("article").filter(has_text="Storm on Sunday")
    expect(message).to_contain_text("Forecast")
    expect(message.locator("img[src*='/avatars/']")).to_have_js_property("naturalWidth", 64)
    inspect(lin, "webhook-message")

    page.get_by_role("button", name="Delete Forecast").click()
    page.get_by_role("button", name="Delete webhook").click()
    expect(page.get_by_text("No webhooks yet")).to_be_visible()
    assert post(server, address, {"content": "again"}) == 404
