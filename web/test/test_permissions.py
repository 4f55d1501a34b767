"""Permissions that explain themselves: the preview of a change, the check of a member, and View as role."""

import pytest
from playwright.sync_api import expect
from support.guilds import go, join
from support.settings import PHONE, SEND, VIEW, look, overwrites, owner, press


@pytest.mark.parametrize("screen", [pytest.param({}, marks=pytest.mark.gate), PHONE], ids=["desktop", "phone"])
def test_a_staff_area_is_previewed_explained_and_viewed(server, people, screen):
    ada, guild, general = owner(server, people, **screen)
    lin = people("lin", server.nodes[-1])
    lin.make_account()
    join(lin, ada, general)
    crew, muted = (ada.call("POST", f"/guilds/{guild}/roles", {"name": name})["id"] for name in ("Crew", "Muted"))
    staff = ada.call("POST", f"/guilds/{guild}/channels", {"name": "Staff", "type": 4})["id"]
    plans = ada.call("POST", f"/guilds/{guild}/channels", {"name": "plans", "parent_id": staff})["id"]
    ada.call("PUT", f"/channels/{general}/permissions/{muted}", {"deny": SEND})

    page = ada.go(f"/channels/{guild}/settings/channels/{staff}")
    page.get_by_role("switch", name="Private category").check()
    page.get_by_label("Add members or roles").click()
    press(page, "Crew")
    page.get_by_text("2 channels affected").press("Enter")
    affected = page.get_by_role("list", name="2 channels affected").get_by_role("listitem")
    expect(affected).to_have_text(["Staff 1 member loses access.", "plans 1 member loses access."])
    look(ada, "access-preview")
    press(page, "Save")
    ada.until(lambda: overwrites(ada, plans).get(guild), ("0", VIEW))

    press(page, "Check permissions")
    page.get_by_label("Find a member").fill(lin.name)
    press(page.get_by_role("dialog"), lin.name)
    view = page.get_by_role("dialog").get_by_role("listitem").first
    expect(view).to_have_text("View channelsChannel override for @everyoneDenied")
    ada.call("PUT", f"/guilds/{guild}/members/{lin.call('GET', '/users/@me')['id']}/roles/{crew}")
    expect(view).to_have_text("View channelsChannel override for CrewAllowed")
    look(ada, "permission-check")
    page.keyboard.press("Escape")

    go(page, f"/channels/{guild}/settings/roles/{crew}")
    press(page, "Delete role")
    expect(page.get_by_role("dialog")).to_contain_text("1 member loses access.")
    press(page, "Cancel")

    go(page, f"/channels/{guild}/settings/roles/{muted}")
    press(page, "View as role")
    expect(page.get_by_role("link", name="general")).to_be_visible()
    expect(page.get_by_role("link", name="plans")).to_be_hidden()
    expect(page.locator("body")).not_to_be_focused()
    press(page, "Select roles")
    page.get_by_role("switch", name="Crew").check()
    page.keyboard.press("Escape")
    expect(page.get_by_role("link", name="plans")).to_be_visible()
    page.get_by_role("link", name="general").click()
    expect(page.get_by_text("You do not have permission to send")).to_be_visible()
    look(ada, "view-as-role")
    press(page, "Exit preview")
    expect(page.get_by_role("button", name="Delete role")).to_be_visible()


def test_a_new_private_category_asks_who_has_access_and_its_channels_follow(server, people):
    ada, guild, general = owner(server, people)
    lin = people("lin", server.nodes[-1])
    lin.make_account()
    join(lin, ada, general)
    ada.call("PATCH", f"/guilds/{guild}/members/@me", {"nick": f"not{lin.name}"})
    page = ada.go(f"/channels/{guild}/{general}")
    press(page, "Community menu")
    page.get_by_role("menuitem", name="Create category").click()
    page.get_by_label("Name", exact=True).fill("Staff")
    page.get_by_role("switch", name="Private").check()
    press(page, "Create category")

    access = page.get_by_role("region", name="Who has access")
    access.get_by_role("button", name="Remove").click()
    access.get_by_role("searchbox").fill(f"@{lin.name}")
    # The exact username comes before a name that only contains it.
    expect(access.get_by_role("listitem")).to_have_text([lin.name, f"not{lin.name} (@{ada.name})"])
    press(access, lin.name)
    press(page, "Save")
    expect(page.get_by_role("button", name="Save")).to_be_hidden()

    go(page, f"/channels/{guild}/{general}")
    press(page, "Create channel in Staff")
    expect(page.get_by_role("switch", name="Private")).to_be_checked()
    page.get_by_label("Name", exact=True).fill("plans")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="plans", exact=True)).to_be_visible()
    assert overwrites(lin, page.url.split("/")[-1])[guild] == ("0", VIEW)


def test_saving_keeps_the_permissions_that_were_changed_elsewhere_meanwhile(server, people):
    ada, guild, general = owner(server, people)
    role = ada.call("POST", f"/guilds/{guild}/roles", {"name": "Crew", "permissions": VIEW})["id"]
    page = ada.go(f"/channels/{guild}/settings/channels/{general}")
    page.locator("summary", has_text="@everyone").click()
    page.get_by_role("group", name="Send messages In channels").get_by_title("Deny").click()
    ada.call("PUT", f"/channels/{general}/permissions/{guild}", {"type": 0, "deny": VIEW})
    expect(page.get_by_role("switch", name="Private channel")).to_be_checked()
    press(page, "Save")
    ada.until(lambda: overwrites(ada, general), {guild: ("0", str(int(VIEW) | int(SEND)))})

    go(page, f"/channels/{guild}/settings/roles/{role}")
    page.get_by_role("tab", name="Permissions").click()
    page.get_by_role("switch", name="Send messages", exact=True).check()
    ada.call("PATCH", f"/guilds/{guild}/roles/{role}", {"permissions": "0"})
    expect(page.get_by_role("switch", name="View channels")).not_to_be_checked()
    press(page, "Save")
    ada.until(lambda: ada.call("GET", f"/guilds/{guild}/roles/{role}")["permissions"], SEND)
