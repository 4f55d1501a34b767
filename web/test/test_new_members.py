"""An owner sets up rules, onboarding, a welcome screen and applications, and somebody joins through them."""

import pytest
from playwright.sync_api import expect
from support.database import sql
from support.evening import say, shown
from support.guilds import make_guild
from support.hands import Mouse
from support.themes import check_themes

PHONE = {"viewport": {"width": 390, "height": 800}}


def begin(server, people, **options):
    ada, lin = people("ada", server.nodes[0], **options), people("lin", server.nodes[-1], **options)
    ada.register()
    lin.register()
    guild, channel = make_guild(ada)
    return ada, lin, guild, channel, "/invite/" + ada.call("POST", f"/channels/{channel}/invites", {})["code"]


def save(page):
    page.locator(".unsaved").get_by_role("button", name="Save").click()
    expect(page.locator(".unsaved")).to_have_count(0)


def preview(page, text):
    page.get_by_role("button", name="Preview").click()
    expect(page.get_by_role("dialog", name="Preview")).to_contain_text(text)
    page.keyboard.press("Escape")


@pytest.mark.parametrize("options", [{}, PHONE], ids=["desktop", "phone"])
def test_a_newcomer_answers_accepts_and_is_welcomed(server, people, options):
    ada, lin, guild, channel, invite = begin(server, people, **options)
    size = "phone" if options else "desktop"
    ids = {name: ada.call("POST", f"/guilds/{guild}/channels", {"name": name})["id"] for name in ("chess", "art")}
    role = ada.call("POST", f"/guilds/{guild}/roles", {"name": "Players"})["id"]
    page = ada.go(f"/channels/{guild}/settings/overview")
    page.get_by_role("switch", name="when someone joins").check()
    page.get_by_label("Default notification settings").select_option(label="All messages")
    save(page)
    assert "ALL_MESSAGE_NOTIFICATIONS_ENABLED" in ada.call("GET", f"/guilds/{guild}")["features"]
    page = ada.go(f"/channels/{guild}/settings/access")
    page.get_by_role("switch", name="Community rules").check()
    page.get_by_role("textbox", name="Rule 1").fill("Be <b>kind</b>.")
    preview(page, "Be <b>kind</b>.")
    save(page)
    page = ada.go(f"/channels/{guild}/settings/onboarding")
    page.get_by_role("switch", name="Enable onboarding").check()
    page.get_by_label("Default channels").select_option(label="#general")
    page.get_by_role("button", name="Add a question").click()
    page.get_by_role("textbox", name="Question").fill("What do you like?")
    page.get_by_role("switch", name="Required").check()
    page.get_by_role("button", name="Add an answer").click()
    for number, name in enumerate(ids, 1):
        answer = page.get_by_role("group", name=f"Answer {number}")
        answer.get_by_role("textbox", name="Answer").fill(name.title())
        answer.get_by_role("combobox", name="Channels").select_option(label=f"#{name}")
    page.get_by_role("combobox", name="Roles").first.select_option(label="Players")
    preview(page, "What do you like?")
    check_themes(ada, f"onboarding-settings-{size}")
    save(page)
    page = ada.go(f"/channels/{guild}/settings/welcome")
    page.get_by_role("switch", name="Enable the welcome screen").check()
    page.get_by_role("button", name="Add a channel").click()
    page.get_by_label("Description").fill("Say hello")
    page.get_by_role("button", name="Emoji", exact=True).click()
    page.locator(".emoji input").fill("waving hand")
    page.locator(".emoji").get_by_role("button", name="waving hand").first.click()
    preview(page, "Say hello")
    check_themes(ada, f"welcome-settings-{size}")
    save(page)
    ada.go(f"/channels/{guild}/{channel}")

    page = lin.go(invite)
    page.get_by_role("button", name="Join").click()
    page.get_by_role("button", name="Finish").click()
    expect(page.get_by_role("alert")).to_have_text("This question needs an answer.")
    page.get_by_role("button", name="Chess").click()
    check_themes(lin, f"onboarding-{size}")
    page.get_by_role("button", name="Finish").click()
    expect(page.get_by_role("listitem").filter(has_text="Be <b>kind</b>.")).to_be_visible()
    check_themes(lin, f"rules-{size}")
    page.keyboard.press("Escape")
    hello = page.get_by_role("button", name="Say hello")
    expect(hello).to_contain_text("👋")
    check_themes(lin, f"welcome-{size}")
    hello.click()
    expect(page.locator(".composer textarea")).to_have_count(0)
    check_themes(lin, f"pending-{size}")
    page.get_by_role("button", name="Complete").click()
    page.get_by_role("switch", name="I have read").check()
    page.get_by_role("button", name="Submit").click()
    expect(shown(ada, f"{lin.name} joined")).to_be_visible()
    say(lin, "Hello", Mouse())

    page = lin.go(f"/channels/{guild}")
    links = page.get_by_role("navigation", name="Channels").get_by_role("link")
    expect(links).to_contain_text(["general", "chess"])
    expect(links).to_have_count(2)
    assert lin.call("GET", f"/users/@me/guilds/{guild}/member")["roles"] == [role]
    page.get_by_role("button", name="Channels & Roles").click()
    for name in "Chess", "Art":
        page.get_by_role("dialog").get_by_role("button", name=name).click()
    check_themes(lin, f"channels-and-roles-{size}")
    page.get_by_role("button", name="Save").click()
    expect(links).to_contain_text(["general", "art"])
    expect(links).to_have_count(2)
    assert lin.call("GET", f"/users/@me/guilds/{guild}/member")["roles"] == []
    ada.call("POST", f"/channels/{ids['chess']}/messages", {"content": "@everyone"})
    expect(links).to_have_count(3)
    page.get_by_role("button", name="Channels & Roles").click()
    page.get_by_role("tab", name="Browse channels").click()
    page.get_by_role("switch", name="art").uncheck()
    check_themes(lin, f"browse-{size}")
    page.keyboard.press("Escape")
    expect(links).to_contain_text(["general", "chess"])
    expect(links).to_have_count(2)


@pytest.mark.parametrize("options", [{}, PHONE], ids=["desktop", "phone"])
def test_an_applicant_and_a_moderator_follow_each_other_live(server, people, options):
    ada, lin, guild, channel, invite = begin(server, people, **options)
    size = "phone" if options else "desktop"
    desk = ada.go(f"/channels/{guild}/settings/access")
    desk.get_by_role("radio", name="Apply to join").check()
    desk.get_by_role("textbox", name="Question").fill("Why do you want to join?")
    check_themes(ada, f"access-settings-{size}")
    save(desk)
    ada.go(f"/channels/{guild}").get_by_role("link", name="Applications").click()
    expect(desk.get_by_text("No applications here.")).to_be_visible()

    page = lin.go(invite)
    page.get_by_role("button", name="Join").click()
    page.get_by_label("Why do you want to join?").fill("Because")
    check_themes(lin, f"application-{size}")
    page.get_by_role("button", name="Submit").click()
    expect(page.get_by_text("Application pending")).to_be_visible()
    card = desk.get_by_role("article", name=lin.name)
    expect(card).to_contain_text("Because")
    check_themes(ada, f"applications-{size}")
    card.get_by_role("button", name="Reject").click()
    desk.get_by_label("Reason").fill("Say more.")
    desk.get_by_role("dialog").get_by_role("button", name="Reject").click()
    expect(page.get_by_text("Reason: Say more.")).to_be_visible()
    expect(page.get_by_text("You can apply again or withdraw after")).to_be_visible()
    expect(page.get_by_role("button", name="Apply again")).to_have_count(0)
    check_themes(lin, f"rejected-{size}")

    sql(server, f"UPDATE join_requests SET reviewed_at = reviewed_at - interval '25 hours' WHERE guild_id = {guild}")
    page.reload()
    page.get_by_role("button", name="Apply again").click()
    expect(page.get_by_label("Why do you want to join?")).to_have_value("Because")
    page.get_by_role("button", name="Submit").click()
    expect(card).to_be_visible()
    page.get_by_role("button", name="Withdraw application").click()
    page.get_by_role("dialog").get_by_role("button", name="Withdraw application").click()
    expect(card).to_have_count(0)

    lin.go(invite).get_by_role("button", name="Join").click()
    page.get_by_label("Why do you want to join?").fill("To play chess")
    page.get_by_role("button", name="Submit").click()
    expect(card).to_contain_text("To play chess")
    page.get_by_role("link", name="Close").click()
    if size == "phone":
        page.get_by_role("button", name="Club Application pending").click()
    else:
        page.get_by_role("link", name="Club, Application pending").click()
    card.get_by_role("button", name="Approve").click()
    expect(page.get_by_role("navigation", name="Channels").get_by_role("link", name="general")).to_be_visible()


def test_registering_by_a_single_use_invite_leads_to_the_form(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    ada.register()
    guild, channel = make_guild(ada)
    ada.call("PATCH", f"/guilds/{guild}/member-verification", {"enabled": True, "form_fields": [{"field_type": "PARAGRAPH", "label": "Why?"}]})
    page = lin.go("/invite/" + ada.call("POST", f"/channels/{channel}/invites", {"max_uses": 1})["code"])
    expect(page.get_by_role("heading", name="Club")).to_be_visible()
    page.get_by_label("Name", exact=True).fill(lin.name)
    page.get_by_role("textbox", name="Password").fill("correct horse battery")
    page.keyboard.press("Enter")
    expect(page.get_by_label("Why?")).to_be_visible()
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_role("button", name="Create a community").first).to_be_visible()
    assert lin.call("GET", "/users/@me/join-request-guilds") == []


def test_waiting_applications_count_in_the_community_s_badge(server, people):
    ada, lin, guild, _, invite = begin(server, people)
    form = {"enabled": True, "form_fields": [{"field_type": "PARAGRAPH", "label": "Why?"}]}
    ada.call("PATCH", f"/guilds/{guild}/member-verification", form)
    badge = ada.go("/channels/@me").get_by_role("link", name="1 waiting to join").locator(".count")
    lin.call("POST", invite.replace("/invite/", "/invites/"), {})
    lin.call("PUT", f"/guilds/{guild}/requests/@me", {"form_fields": [{"response": "To learn."}]})
    expect(badge).to_have_text("1")
    lin.call("DELETE", f"/guilds/{guild}/requests/@me")
    expect(badge).to_have_count(0)
