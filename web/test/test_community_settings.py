"""Running a community: private categories, unsaved changes, roles and raids."""

import re

import pytest
from playwright.sync_api import expect
from support.people import Person
from test_rooms import make_guild

VIEW, SEND = str(1 << 10), str(1 << 11)
PHONE = {"viewport": {"width": 390, "height": 800}, "has_touch": True, "is_mobile": True}
on_both_screens = pytest.mark.parametrize("screen", [{}, PHONE], ids=["desktop", "phone"])


def owner(server, people, **screen) -> tuple[Person, str, str]:
    ada = people("ada", server.nodes[0], **screen)
    ada.make_account()
    return ada, *make_guild(ada)


def press(place, name: str) -> None:
    place.get_by_role("button", name=name, exact=True).click()


def overwrites(person: Person, channel: str) -> dict[str, tuple[str, str]]:
    return {one["id"]: (one["allow"], one["deny"]) for one in person.call("GET", f"/channels/{channel}")["permission_overwrites"]}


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
    press(page, "Sync now")
    # An override grants nothing by itself.
    page.get_by_label("Add an override").click()
    press(page, "Muted")
    page.get_by_role("group", name=re.compile("^Send messages")).first.get_by_label("Deny").check()
    press(page, "Save")
    ada.until(lambda: overwrites(ada, general), {**closed, muted: ("0", SEND)})


@on_both_screens
def test_every_way_of_leaving_unsaved_changes_asks(server, people, screen):
    ada, guild, channel = owner(server, people, **screen)
    page = ada.go(f"/channels/{guild}/settings/channels")
    page.get_by_role("link", name="general").click()
    private = page.get_by_role("switch", name="Private channel")
    private.check()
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
