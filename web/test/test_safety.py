"""A profile in one community, filters, the lockdown and the audit log."""

from playwright.sync_api import expect
from support.evening import say, shown
from support.hands import Mouse
from support.people import Person
from support.pictures import png
from test_rooms import join, make_guild


def look(person: Person, screen: str) -> None:
    for scheme in ("dark", "light"):
        person.page.emulate_media(color_scheme=scheme)
        person.check_access(screen)
        person.picture(f"{screen}-{scheme}")


def club(server, people) -> tuple[Person, Person, str, str]:
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    ada.register()
    lin.register()
    guild, channel = make_guild(ada)
    join(lin, ada, channel)
    lin.go(f"/channels/{guild}/{channel}")
    return ada, lin, guild, channel


def test_a_name_and_a_picture_for_one_community(server, people):
    ada, lin, guild, channel = club(server, people)
    ada.go(f"/channels/{guild}/{channel}")
    page = lin.page
    say(lin, "Hello", Mouse())
    page.get_by_role("button", name="Community menu").click()
    page.get_by_role("menuitem", name="Edit community profile").click()
    page.get_by_label("Nickname").fill("Captain")
    page.locator("dialog input[type=file]").set_input_files({"name": "me.png", "mimeType": "image/png", "buffer": png(64, 64)})
    page.locator("dialog dialog .button.main").click()
    expect(page.locator("dialog .face img")).to_be_visible()
    look(lin, "guild-profile")
    page.get_by_role("button", name="Save").click()
    message = ada.page.get_by_role("article").filter(has_text="Hello")
    expect(message).to_contain_text("Captain")
    expect(message.locator(f"img[src^='/guilds/{guild}/users/']")).not_to_have_js_property("naturalWidth", 0)
    assert lin.call("GET", "/users/@me")["avatar"] is None


def test_a_moderator_filters_locks_down_and_reads_the_log(server, people):
    ada, lin, guild, channel = club(server, people)
    page = ada.go(f"/channels/{guild}/settings/filters")
    page.get_by_role("button", name="Block words and links").click()
    page.get_by_label("Name", exact=True).fill("Manners")
    page.get_by_label("Words", exact=True).fill("spam\n**")
    page.get_by_label("Custom message for the author").fill("No adverts, please.")
    page.get_by_label("Send alert to a channel").select_option(channel)
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("**: A keyword needs more")).to_be_visible()
    look(ada, "rule")
    page.get_by_role("textbox", name="Words", exact=True).fill("spam")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("button", name="Edit Manners")).to_be_visible()
    look(ada, "filters")
    say(lin, "Buy spam", Mouse())
    expect(shown(lin, "No adverts, please.")).to_be_visible()
    expect(shown(lin, "Manners")).to_be_visible()

    page.get_by_role("link", name="Raid protection").click()
    page.get_by_label("A member is new for").select_option(label="1 hour")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("button", name="Save")).to_be_hidden()
    switch = page.get_by_role("switch", name="Lockdown")
    switch.click()
    expect(switch).to_be_checked()
    look(ada, "safety")
    say(lin, "Let me in", Mouse())
    expect(shown(lin, "during the lockdown")).to_be_visible()
    switch.click()
    expect(switch).not_to_be_checked()
    say(lin, "http://example.org", Mouse())
    expect(shown(lin, "cannot post links yet")).to_be_visible()
    look(lin, "refused")

    page.get_by_role("link", name="Audit log").click()
    expect(page.get_by_text("was blocked by AutoMod: Manners")).to_be_visible()
    page.locator("summary").first.click()
    expect(page.get_by_text("Lockdown for members since").first).to_be_visible()
    look(ada, "audit")
    page.get_by_label("Action", exact=True).select_option(label="created an AutoMod rule")
    expect(page.locator(".audit-entries > li")).to_have_count(1)
