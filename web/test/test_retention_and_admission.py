"""Retention, who may create communities, and waves of accounts, all by keyboard."""

import re

import pytest
from playwright.sync_api import expect
from support.hands import Keys
from support.moving import look, promote

keys = Keys()


def press(within, name, role="button"):
    keys.press(within.get_by_role(role, name=name).first)


@pytest.fixture
def club(server, people):
    """Ada owns a community, and Ben has just registered."""
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.register()
    ben.register()
    promote(ada, server.nodes[0])
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channel = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    return ada, ben, guild, channel, ada.call("POST", f"/channels/{channel}/invites", {})["code"]


def test_retention_is_confirmed_shown_and_applied(club):
    ada, ben, guild, channel, code = club
    ben.call("POST", f"/invites/{code}", {})
    notice = ben.go(f"/channels/{guild}/{channel}").get_by_role("note")
    ben.page.evaluate("""(path) => {
        const body = new FormData();
        body.set("content", "The minutes");
        body.set("files[0]", new File(["text"], "minutes.txt"));
        return fetch(path, { method: "POST", body });
    }""", f"/api/v10/channels/{channel}/messages")
    message = ben.page.get_by_role("article").filter(has_text="The minutes")
    expect(message).to_contain_text("minutes.txt")
    page = ada.go(f"/channels/{guild}/settings/retention")
    dialog = page.get_by_role("dialog")
    keys.write(page.get_by_label("Delete messages after"), "90")
    keys.write(page.get_by_label("Delete files after"), "30")
    press(page, "Save retention")
    expect(dialog).to_contain_text("Messages to delete now: 0.")
    expect(dialog.get_by_role("button", name="Cancel")).to_be_focused()
    assert "retention" not in ada.call("GET", f"/guilds/{guild}")
    look(ada, "retention-confirm")
    press(dialog, "Save and delete")
    expect(page.get_by_role("button", name="Save retention")).to_be_focused()
    expect(notice).to_have_text("Messages are deleted after 90 days. Files are deleted after 30 days. Pins are kept.")

    ada.call("PUT", f"/channels/{channel}/retention", {"file_seconds": 1, "message_seconds": 604800})
    look(ada, "retention")
    expect(message).to_contain_text("Attachment expired")
    look(ben, "retention-notice")
    press(page.get_by_role("main"), "general", "link")
    press(page, "Use the community’s setting", "switch")
    look(ada, "retention-channel")
    press(page, "Save retention")
    press(dialog, "Save and delete")
    expect(notice).to_contain_text("90 days")
    ada.call("PUT", f"/guilds/{guild}/retention", {"message_seconds": 1})
    expect(message).to_have_count(0)

    forum = ada.call("POST", f"/guilds/{guild}/channels", {"name": "help", "type": 15})["id"]
    ben.go(f"/channels/{guild}/{forum}")
    expect(notice).to_contain_text("1 second")
    look(ben, "retention-forum")
    ada.call("PUT", f"/guilds/{guild}/retention", {})
    expect(notice).to_have_count(0)
    press(page, "Audit log", "link")
    expect(page.get_by_role("main")).to_contain_text("Messages are deleted after 90 days.")


def test_creating_a_community_is_offered_only_to_those_who_may(club):
    ada, ben, guild, _, _ = club
    template = ada.call("POST", f"/guilds/{guild}/templates", {"name": "Club"})["code"]
    page = ada.go("/admin/settings")
    press(page, "Every account", "radio")
    try:
        page.keyboard.press("ArrowDown")
        expect(page.get_by_role("radio", name="accounts they allow")).to_be_checked()
        look(ada, "creation-setting")
        expect(ben.go(f"/template/{template}").get_by_role("note")).to_contain_text("ask an administrator")
        press(ben.go("/"), "Add a community")
        dialog = ben.page.get_by_role("dialog")
        expect(dialog).to_contain_text("ask an administrator")
        expect(ben.page.locator("button", has_text=re.compile("Create a community|template|Move from"))).to_have_count(0)
        look(ben, "creation-refused")
        ben.page.keyboard.press("Escape")
        press(ada.go(f"/admin/users/{ben.call('GET', '/users/@me')['id']}"), "Allowed to create", "switch")
        expect(page.get_by_role("switch", name="Allowed to create")).to_be_checked()
        look(ada, "creation-account")
        press(ben.page, "Add a community")
        expect(dialog.get_by_role("button", name="template")).to_be_visible()
    finally:
        ada.call("POST", "/admin/settings", {"key": "guilds.creation", "value": "everyone"})


def test_a_wave_is_reviewed_locked_and_deleted(server, people, club):
    ada, ben, _, _, code = club
    spammer, founder = people("spam", server.nodes[0]), people("boss", server.nodes[0])
    for one in spammer, founder:
        one.register()
    for one in ben, spammer, founder:
        one.call("POST", f"/invites/{code}", {})
    founder.call("POST", "/guilds", {"name": "Spam"})
    page = ada.go("/admin/bulk")
    dialog, main = page.get_by_role("dialog"), page.get_by_role("main")
    press(page, "Find accounts")
    expect(main.get_by_role("alert")).to_contain_text("Enter a start time")
    page.get_by_label("Registered after").fill("2020-01-01T00:00")
    keys.write(page.get_by_label("Invite link or code"), code + "\n")
    expect(main.get_by_role("status")).to_have_text("3 accounts")
    press(page, ben.name, "checkbox")
    press(main, "Lock")
    press(dialog, "Lock")
    expect(main.get_by_role("status")).to_have_text("2 of 2 done")
    look(ada, "bulk")
    press(main, "Delete")
    expect(dialog).to_contain_text("2 accounts")
    look(ada, "bulk-confirm")
    press(dialog, "Delete")
    expect(main.get_by_role("listitem").filter(has_text=founder.name)).to_contain_text("owns a community")
    left = ada.call("GET", f"/admin/bulk/users?invite={code}")["users"]
    assert {one["username"]: one["locked"] for one in left} == {ben.name: False, founder.name: True}
