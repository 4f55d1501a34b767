"""The chat in a community with many channels, strangers and moderators."""

import re
import secrets

import pytest
from playwright.sync_api import expect
from support import scenes
from support.chat import field, link, log, message, say
from support.inbox import inbox_of
from support.menus import item
from support.people import PASSWORD
from support.phone import PHONE, hold
from support.pictures import png

scene = scenes.scene


def test_the_marked_username_logs_in(server, people):
    ada = people("ada", server.nodes[0])
    page = ada.go("/register")
    username = page.locator("[autocomplete=username]")
    page.get_by_label("Name", exact=True).fill("Zoë Berg")
    expect(username).to_have_value("zoe.berg")
    ada.check_access("sign-up")
    username.fill("佐藤")
    page.get_by_role("textbox", name="Password").fill(PASSWORD)
    page.keyboard.press("Enter")
    expect(username).to_be_focused()
    username.fill(chosen := f"Zoe{secrets.token_hex(4)}")
    page.keyboard.press("Enter")
    page.get_by_role("navigation", name="Communities").wait_for()
    assert ada.call("POST", "/auth/login", {"login": chosen, "password": PASSWORD})["user"]["global_name"] == "Zoë Berg"


@pytest.mark.gate
def test_age_restricted_content_shows_nowhere_unasked(scene):
    ada, ben, place = scene()
    page, guild, other = ada.page, place["guild"], place["other"]
    me = ada.call("GET", "/users/@me")["id"]
    thread = ben.call("POST", f"/channels/{other}/threads", {"name": "grisly title", "type": 11})["id"]
    [sent] = say(ben, {"channel": thread}, f"<@{me}> grisly accident")
    say(ben, place, f"see <#{thread}> {page.evaluate('origin')}/channels/{guild}/{thread}/{sent}")
    ben.call("POST", f"/channels/{place['channel']}/messages", {"message_reference": {"type": 1, "channel_id": thread, "message_id": sent}})
    ada.call("PATCH", f"/channels/{other}", {"nsfw": True, "topic": "grisly topic"})
    # What a screen reader was told before the restriction stays until the next announcement.
    say(ben, place, f"once more <#{thread}>")
    expect(page.locator(".hidden[aria-live]").filter(has_text="once more")).to_have_count(1)

    def hides(notice):
        expect(notice).to_contain_text("Age-restricted")
        assert "grisly" not in page.content()

    hides(message(page, "Forwarded"))
    page.keyboard.press("Control+i")
    hides(inbox_of(page).get_by_role("listitem"))
    hides(page.get_by_role("main").get_by_role("heading", level=2))
    page.get_by_role("tab", name="Mentions").click()
    hides(page.locator(".inbox .message-card"))
    page.keyboard.press("Control+i")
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


def test_a_long_sidebar(scene):
    ada, ben, place = scene()
    page = ada.page
    for number in range(45):
        ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": f"peak-{number}", "type": 2 if number > 41 else 0})
    link(page, "peak-44").wait_for()
    assert page.evaluate("document.documentElement.scrollHeight <= innerHeight")

    far = link(page, "peak-39")
    say(ben, {"channel": far.get_attribute("href").split("/")[-1]}, f"<@{ada.call('GET', '/users/@me')['id']}> up here")
    pointer = page.get_by_role("button", name="New mentions")
    pointer.wait_for()
    ada.check_access("mentions out of view")
    pointer.click()
    expect(far).to_be_in_viewport()
    expect(pointer).to_have_count(0)
    page.keyboard.press("Control+k")
    page.get_by_role("combobox").fill("huts")
    page.keyboard.press("Enter")
    expect(link(page, "huts")).to_be_in_viewport()

    for name in ("peak-39", "tour"):
        link(page, name).click(button="right")
        item(page, "Mute").click()
    page.get_by_role("navigation", name="Communities").get_by_role("link", name="Alpine").click(button="right")
    page.get_by_role("menuitemcheckbox", name="Hide muted channels").click()
    expect(link(page, "tour")).to_have_count(0)
    expect(far).to_be_visible()

    page.keyboard.press("Control+i")
    inbox = inbox_of(page)
    inbox.get_by_role("tab", name="Unreads").click()
    expect(inbox).to_contain_text("up here")
    ada.check_access("unreads")
    inbox.get_by_role("button", name="Mark as read").click()
    expect(inbox).to_contain_text("You are all caught up")
    inbox.get_by_role("button", name="Close inbox").click()
    expect(link(page, "huts")).to_be_visible()
    expect(far).to_have_count(0)


def choose(page, text, *names):
    message(page, text).get_by_text(text).click(button="right")
    for name in names:
        item(page, name).click()


@pytest.mark.parametrize("device", [{}, PHONE], ids=["desktop", "phone"])
def test_a_moderator_removes_reactions_and_acts_on_an_alert(scene, device):
    ada, ben, place = scene(**device)
    page = ada.page
    [sent] = say(ada, place, "sad news")
    for emoji in "🎉🥳🍾":
        ben.call("PUT", f"/channels/{place['channel']}/messages/{sent}/reactions/{emoji}/@me")
    choose(page, "sad news", "View reactions")
    expect(page.get_by_role("tab")).to_have_count(3)
    ada.check_access("reactions")
    page.get_by_role("button", name=f"Remove {ben.name}’s reaction").click()
    page.get_by_role("button", name="Remove all 🥳").click()
    page.get_by_role("dialog", name="Remove all").get_by_role("button", name="Remove all").click()
    expect(page.get_by_role("dialog")).to_have_count(1)
    expect(page.get_by_role("tab")).to_have_count(1)
    page.keyboard.press("Escape")
    if device:
        hold(page, log(page).get_by_text("sad news"))
    else:
        log(page).get_by_text("sad news").click(button="right")
    expect(item(page, "Delete")).to_be_in_viewport()
    ada.check_access("message menu")
    item(page, "More").click()
    ada.check_access("rare items")
    item(page, "Remove all reactions").click()
    page.get_by_role("button", name="Remove all reactions").click()
    expect(page.locator(".reactions")).to_have_count(0)

    rule = {"name": "Scams", "event_type": 1, "trigger_type": 1, "enabled": True, "trigger_metadata": {"keyword_filter": ["lottery"]}}
    ada.call("POST", f"/guilds/{place['guild']}/auto-moderation/rules", rule | {"actions": [{"type": 2, "metadata": {"channel_id": place["channel"]}}]})
    say(ben, {"channel": place["other"]}, "win the lottery")
    alert = message(page, "AutoMod flagged")
    expect(alert.get_by_role("definition")).to_have_text(["Scams", "#huts", "lottery"])
    alert.get_by_role("button", name="Timeout").click()
    page.get_by_role("dialog").get_by_role("button", name="Timeout").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(message(page, "good evening").get_by_role("img", name="In timeout")).to_be_visible()
    ada.check_access("AutoMod alert")


def test_a_screen_reader_hears_everything_and_keeps_its_place(scene):
    ada, ben, place = scene()
    page, path = ada.page, f"/channels/{place['channel']}/messages"
    page.locator(".below [aria-live]").evaluate("""(region) => {
        window.heard = "";
        new MutationObserver(() => { heard += region.textContent; }).observe(region, { childList: true, subtree: true });
    }""")
    first, _ = say(ben, place, "rope", "helmet")
    ben.call("POST", path, {"embeds": [{"title": "Forecast"}]})
    ben.call("POST", path, {"message_reference": {"type": 1, "channel_id": place["channel"], "message_id": first}})
    wanted = [": rope", ": helmet", ": Forecast", ": Forwarded, rope"]
    ada.until(lambda: [one for one in wanted if one in page.evaluate("heard")], wanted)

    page.keyboard.press("Tab")
    message(page, "helmet").press("Backspace")
    page.get_by_role("dialog").get_by_role("button", name="Delete").press("Enter")
    expect(message(page, "Forecast")).to_be_focused()


def test_pictures_stand_still_and_show_in_pins(scene):
    ada, _, place = scene(reduced_motion="reduce")
    page, path = ada.page, f"/channels/{place['channel']}/messages"
    page.locator(".composer [type=file]").set_input_files([{"name": name, "mimeType": "image/png", "buffer": png(200, 90)} for name in ("a.png", "b.png")])
    field(page).fill("two views")
    page.keyboard.press("Enter")
    picture = page.locator("[data-message] .picture img").first
    expect(picture).to_have_attribute("src", re.compile("animated=false"))
    picture.hover()
    expect(picture).not_to_have_attribute("src", re.compile("animated=false"))
    choose(page, "two views", "More", "Remove attachment")
    page.get_by_role("radio", name="b.png").check()
    page.get_by_role("button", name="Remove attachment").click()
    ada.until(lambda: [one["filename"] for one in ada.stored(place["channel"])[-1]["attachments"]], ["a.png"])

    forward = {"message_reference": {"type": 1, "channel_id": place["channel"], "message_id": ada.stored(place["channel"])[-1]["id"]}}
    poll = {"poll": {"question": {"text": "When?"}, "answers": [{"poll_media": {"text": day}} for day in ("Friday", "Sunday")]}}
    for body in (forward, poll):
        ada.call("PUT", f"{path}/pins/{ada.call('POST', path, body)['id']}")
    page.get_by_role("button", name="Pinned").click()
    expect(page.locator(".pins")).to_contain_text("Sunday")
    expect(page.locator(".pins .picture")).to_be_visible()
    ada.check_access("pins")


def test_a_forum_is_duplicated_and_read_at_400_percent(scene):
    ada, ben, place = scene()
    page, channels = ada.page, f"/guilds/{place['guild']}/channels"
    overwrites = [{"id": place["guild"], "type": 0, "allow": "0", "deny": "64"}]
    forum = ada.call("POST", channels, {"name": "gear", "type": 15, "available_tags": [{"name": "Boots"}], "permission_overwrites": overwrites})["id"]
    ben.call("POST", f"/channels/{forum}/threads", {"name": "Wet socks", "message": {"content": "Any ideas?"}})
    field(page).fill("see #wet s")
    page.get_by_role("option", name="Wet socks").wait_for()
    page.keyboard.type("\n\n")
    expect(log(page).get_by_role("link", name="#Wet socks")).to_be_visible()
    link(page, "gear").click(button="right")
    item(page, "More").click()
    item(page, "Duplicate channel").click()
    expect(link(page, "gear")).to_have_count(2)
    forums = [(one["permission_overwrites"], one["available_tags"][0]["name"]) for one in ada.call("GET", channels) if one["type"] == 15]
    assert forums == [(overwrites, "Boots")] * 2

    page.set_viewport_size({"width": 320, "height": 200})
    card = ada.go(f"/channels/{place['guild']}/{forum}").get_by_role("article")
    card.scroll_into_view_if_needed()
    expect(card).to_be_in_viewport(ratio=0.9)
    card.get_by_role("link").click()
    for part in (message(page, "Any ideas?"), field(page)):
        part.scroll_into_view_if_needed()
        expect(part).to_be_in_viewport(ratio=0.9)


@pytest.mark.parametrize("device", [{}, PHONE], ids=["desktop", "phone"])
def test_the_picker_and_a_profile_card(scene, device):
    ada, ben, place = scene(**device)
    page = ada.page
    page.get_by_role("button", name="Emoji", exact=True).click()
    for tab in ("GIFs", "Emoji"):
        page.get_by_role("tab", name=tab, exact=True).click()
        expect(page.get_by_role("searchbox", name=f"Search {tab}")).to_be_in_viewport(ratio=1)
        ada.check_access(tab)
    page.keyboard.press("Escape")

    role = ada.call("POST", f"/guilds/{place['guild']}/roles", {"name": "Guides", "unicode_emoji": "🧭"})["id"]
    member = ben.call("PATCH", "/users/@me", {"pronouns": "he/him"})["id"]
    ada.call("PUT", f"/guilds/{place['guild']}/members/{member}/roles/{role}")
    expect(log(page).get_by_role("img", name="Guides")).to_be_visible()
    log(page).get_by_role("button", name=ben.name, exact=True).click()
    expect(page.get_by_role("dialog")).to_contain_text("he/him")
    ada.check_access("profile card")
    page.get_by_role("button", name="More options for").click()
    expect(item(page, "Report")).to_be_visible()


def test_the_rules_in_a_forum_and_in_the_menu(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.make_account()
    ben.make_account()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    forum = ada.call("POST", f"/guilds/{guild}/channels", {"name": "gear", "type": 15})["id"]
    terms = {"field_type": "TERMS", "label": "Rules", "required": True, "values": ["Leave no litter"]}
    ada.call("PATCH", f"/guilds/{guild}/member-verification", {"enabled": True, "form_fields": [terms]})
    ben.call("POST", "/invites/" + ada.call("POST", f"/channels/{forum}/invites", {})["code"], {})
    page = ben.go(f"/channels/{guild}/{forum}")
    page.get_by_role("dialog").get_by_role("button", name="Close").click()
    page.get_by_role("main").get_by_role("button", name="Complete").click()
    page.get_by_role("switch").check()
    page.get_by_role("button", name="Submit").click()
    expect(page.get_by_role("button", name="New post")).to_be_visible()
    page.get_by_role("navigation", name="Communities").get_by_role("link", name="Club").click(button="right")
    item(page, "Rules").click()
    expect(page.get_by_role("dialog", name="Rules")).to_contain_text("Leave no litter")
