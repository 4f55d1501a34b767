"""The chat in a community with many channels, strangers and moderators."""

import secrets

import pytest
from playwright.sync_api import expect
from support.people import PASSWORD
from test_habits import item, link, scene  # noqa: F401
from test_talk import message, say


def test_the_marked_username_logs_in(server, people):
    ada = people("ada", server.nodes[0])
    page = ada.go("/register")
    username = page.locator("[autocomplete=username]")
    page.get_by_label("Name", exact=True).fill("Zoë Berg")
    expect(username).to_have_value("zoe.berg")
    username.fill("佐藤")
    page.get_by_role("textbox", name="Password").fill(PASSWORD)
    page.keyboard.press("Enter")
    expect(username).to_be_focused()
    username.fill(chosen := f"Zoe{secrets.token_hex(4)}")
    page.keyboard.press("Enter")
    page.get_by_role("navigation", name="Communities").wait_for()
    assert ada.call("POST", "/auth/login", {"login": chosen, "password": PASSWORD})["user"]["global_name"] == "Zoë Berg"


@pytest.mark.gate
def test_age_restricted_content_shows_nowhere_unasked(scene):  # noqa: F811
    ada, ben, place = scene()
    page, guild, other = ada.page, place["guild"], place["other"]
    ada.call("PATCH", f"/channels/{other}", {"nsfw": True, "topic": "grisly topic"})
    me = ada.call("GET", "/users/@me")["id"]
    thread = ben.call("POST", f"/channels/{other}/threads", {"name": "grisly title", "type": 11})["id"]
    [sent] = say(ben, {"channel": thread}, f"<@{me}> grisly accident")
    say(ben, place, f"see <#{thread}> {page.evaluate('origin')}/channels/{guild}/{thread}/{sent}")
    ben.call("POST", f"/channels/{place['channel']}/messages", {"message_reference": {"type": 1, "channel_id": thread, "message_id": sent}})

    def hides(notice):
        expect(notice).to_contain_text("Age-restricted")
        assert "grisly" not in page.content()

    hides(message(page, "Forwarded"))
    page.keyboard.press("Control+i")
    hides(page.locator(".inbox .message-card"))
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Search messages").click()
    page.locator(".panel input").fill("accident")
    page.keyboard.press("Enter")
    hides(page.locator(".search-hit").last)
    link(page, "huts").click()
    hides(page.get_by_role("main").get_by_role("heading", level=2))
    hides(ada.go(f"/channels/{guild}/{thread}").get_by_role("main").get_by_role("heading", level=2))
    ada.check_access("age gate")
    with page.expect_response("**/settings"):
        page.get_by_role("button", name="Continue").click()
    page.reload()
    expect(message(page, "grisly accident")).to_be_visible()
    page.get_by_role("navigation", name="Communities").get_by_role("link", name="Alpine").click(button="right")
    item(page, "Hide age-restricted").click()
    hides(page.get_by_role("main").get_by_role("heading", level=2))


def test_a_long_sidebar(scene):  # noqa: F811
    ada, ben, place = scene()
    page = ada.page
    for number in range(45):
        ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": f"peak-{number}", "type": 2 if number > 41 else 0})
    link(page, "peak-44").wait_for()
    assert page.evaluate("document.documentElement.scrollHeight <= innerHeight")
