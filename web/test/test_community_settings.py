"""Running a community: private categories, unsaved changes and roles."""

import re

import pytest
from playwright.sync_api import expect
from support.guilds import go, join
from support.pictures import png
from support.settings import PHONE, SEND, VIEW, look, overwrites, owner, press

on_both_screens = pytest.mark.parametrize("screen", [{}, PHONE], ids=["desktop", "phone"])


def test_channels_are_synced_with_a_private_category(server, people):
    ada, guild, general = owner(server, people)
    path, closed = f"/guilds/{guild}/channels", {guild: ("0", VIEW)}
    hidden = [{"id": guild, "type": 0, "allow": "0", "deny": VIEW}]
    staff = ada.call("POST", path, {"name": "Staff", "type": 4, "permission_overwrites": hidden})["id"]
    plans, notes = (ada.call("POST", path, {"name": name})["id"] for name in ("plans", "notes"))
    muted = ada.call("POST", f"/guilds/{guild}/roles", {"name": "Muted"})["id"]
    page = ada.go(f"/channels/{guild}/{general}")

    page.get_by_role("link", name="notes").press("Alt+ArrowDown")
    press(page, "Sync permissions")
    ada.until(lambda: overwrites(ada, notes), closed)

    page.get_by_role("link", name="plans").press("Alt+ArrowDown")
    press(page, "Keep current permissions")
    expect(page.get_by_text("1 channel in a private category is not private.")).to_be_visible()
    press(page, "Review")
    press(page, "Sync all")
    expect(page.get_by_role("dialog")).to_be_hidden()
    assert overwrites(ada, plans) == closed

    ada.go(f"/channels/{guild}/settings/channels/{general}")
    page.get_by_label("Category", exact=True).select_option(staff)
    press(page, "Keep current permissions")
    expect(page.get_by_text("Not synced")).to_be_visible()
    expect(page.get_by_text("If you sync: Nobody gains or loses")).to_be_visible()
    page.get_by_label("Topic").fill("Not saved by syncing")
    press(page, "Sync now")
    expect(page.get_by_text("1 unsaved change")).to_be_visible()
    saved = ada.call("GET", f"/channels/{general}")
    assert (overwrites(ada, general), saved["parent_id"], saved["topic"]) == (closed, staff, None)
    look(ada, "channel")
    # An override grants nothing by itself.
    page.get_by_label("Add an override").click()
    press(page, "Muted")
    page.get_by_role("group", name=re.compile("^Send messages")).first.get_by_label("Deny").check()
    press(page, "Save")
    ada.until(lambda: overwrites(ada, general), {**closed, muted: ("0", SEND)})
    # Syncing drops the override for good, so it asks.
    press(page, "Sync now")
    press(page, "Sync permissions")
    ada.until(lambda: overwrites(ada, general), closed)


@on_both_screens
def test_every_way_of_leaving_unsaved_changes_asks(server, people, screen):
    ada, guild, channel = owner(server, people, **screen)
    page = ada.go(f"/channels/{guild}/settings/channels")
    page.get_by_role("link", name="general").click()
    private = page.get_by_role("switch", name="Private channel")
    private.check()
    look(ada, "private-channel")
    question = page.get_by_role("dialog", name="Discard unsaved changes?")
    for leave in (lambda: page.keyboard.press("Escape"), page.get_by_role("link", name="All channels").click, page.go_back):
        leave()
        press(question, "Cancel")
        expect(private).to_be_checked()
        expect(page).to_have_url(re.compile(channel))
    page.go_back()
    press(question, "Discard")
    page.get_by_role("link", name="general").click()
    expect(private).not_to_be_checked()


@on_both_screens
def test_a_role_is_found_changed_and_given_and_the_log_says_so(server, people, screen):
    ada, guild, channel = owner(server, people, **screen)
    lin = people("lin", server.nodes[-1])
    lin.make_account()
    join(lin, ada, channel)
    role = ada.call("POST", f"/guilds/{guild}/roles", {"name": "Guides", "color": 0x1B8A4B})["id"]
    page = ada.go(f"/channels/{guild}/settings")
    expect(page.get_by_role("navigation").get_by_role("heading")).to_have_count(6)
    look(ada, "settings")
    page.get_by_label("Search settings").fill("attach")
    page.get_by_role("navigation").get_by_role("link").click()
    page.get_by_role("link", name="Guides").click()
    page.locator("[type=file]").set_input_files({"name": "star.png", "mimeType": "image/png", "buffer": png(64, 64)})
    page.locator("dialog .button.main").click()
    expect(page.get_by_text("1 unsaved change")).to_be_visible()
    look(ada, "role-display")
    page.get_by_role("tab", name="Permissions").click()
    page.get_by_label("Search permissions").fill("attach files")
    page.get_by_role("switch", name="Attach files").uncheck()
    look(ada, "role-permissions")
    with page.expect_response(f"**/roles/{role}"):
        press(page, "Save")
    expect(page.get_by_role("switch", name="Attach files")).to_be_focused()
    page.get_by_role("tab", name="Members").click()
    page.get_by_label("Add members").click()
    press(page, lin.name)
    ada.until(lambda: lin.call("GET", f"/guilds/{guild}/members/@me")["roles"], [role])
    look(ada, "role-members")

    go(page, f"/channels/{guild}/settings/audit")
    expect(page.get_by_role("listitem").filter(has_text="updated the role Guides").locator("dl")).to_have_text("RemovedAttach filesIconchanged")
    look(ada, "audit")
    page.get_by_label("Filter by user").click()
    press(page, lin.name)
    expect(page.get_by_text("No entries found")).to_be_visible()


def test_emoji_invites_and_a_reported_member(server, people):
    ada, guild, channel = owner(server, people)
    page = ada.go(f"/channels/{guild}/settings/emoji")
    files = {"Wide hut.png": png(256, 64), "notes.png": b"no picture", "wide-hut.png": png(8, 8)}
    page.locator("[type=file]").set_input_files([{"name": name, "mimeType": "image/png", "buffer": data} for name, data in files.items()])
    expect(page.get_by_role("alert")).to_contain_text("notes.png")
    ada.until(lambda: [one["name"] for one in ada.call("GET", f"/guilds/{guild}/emojis")], ["wide_hut", "wide_hut_2"])

    page.get_by_role("link", name="Invites").click()
    expect(page.get_by_text("No invites yet")).to_be_visible()
    lin = people("lin", server.nodes[-1])
    lin.make_account()
    join(lin, ada, channel)
    expect(page.get_by_role("button", name="Revoke")).to_be_visible()

    message = lin.call("POST", f"/channels/{channel}/messages", {"content": "free coins"})["id"]
    ada.call("POST", f"/channels/{channel}/messages/{message}/reports", {"category": "spam"})
    page.get_by_role("link", name="Reports").click()
    press(page, "Timeout")
    press(page.get_by_role("dialog"), "Timeout")
    expect(page.get_by_role("dialog")).to_be_hidden()
    look(ada, "report")
    # Leaving is no way around a ban.
    lin.call("DELETE", f"/users/@me/guilds/{guild}")
    expect(page.get_by_role("button", name="Remove timeout")).to_be_hidden()
    press(page, "Ban")
    press(page.get_by_role("dialog"), "Ban")
    ada.until(lambda: len(ada.call("GET", f"/guilds/{guild}/bans")), 1)
