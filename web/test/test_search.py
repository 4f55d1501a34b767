"""Two people search a guild that was imported, and one claims their messages."""

import subprocess

import pytest
from mocks.discord_export import author, channel, message, snowflake, write
from playwright.sync_api import expect
from support.themes import check_still_themes


@pytest.mark.gate
def test_searching_and_claiming(server, people, tmp_path):
    node = server.nodes[0]
    ada, bob = people("ada", node), people("bob", server.nodes[-1])
    ada.register()
    bob.register()
    guild, talk, robert, greta = snowflake(), channel("talk"), author("robert"), author("greta")
    write(tmp_path / "talk.json", guild, talk, [
        message(0, robert, "The **footbridge** is closed"),
        *(message(day * 86_400, greta, f"Day {day}: the {'path' if day % 4 else 'footbridge'} is open") for day in range(1, 121))])
    subprocess.run([node.program, "import", "discord", tmp_path, "--owner", ada.name, *node.options], check=True)
    ada.call("DELETE", f"/channels/{talk['id']}/permissions/{guild}")
    bob.call("POST", "/invites/" + ada.call("POST", f"/channels/{talk['id']}/invites", {})["code"], {})

    page = bob.go(f"/channels/{guild}/{talk['id']}")
    button = page.get_by_role("button", name="Search messages")
    button.wait_for()
    page.keyboard.press("Control+f")
    panel = page.get_by_role("complementary", name="Search messages")
    field, hits = panel.get_by_role("searchbox"), panel.get_by_role("list", name="Results").get_by_role("listitem")
    expect(field).to_be_focused()
    page.keyboard.type("footbridge in:talk \n")
    expect(panel.get_by_role("status")).to_have_text("31 results")
    check_still_themes(bob, "search")
    panel.get_by_role("button", name="Next").click()
    expect(hits).to_have_count(6)
    field.fill("before:soon")
    field.press("Enter")
    expect(panel.get_by_role("alert")).to_contain_text("Write a date as")
    field.fill("before:2022 from:rob")
    panel.get_by_role("button", name="Robert (robert)").click()
    page.keyboard.press("Enter")
    expect(hits).to_have_count(1)
    hits.get_by_role("link", name="Jump to #talk").click()
    expect(page.get_by_role("article").filter(has_text="is closed")).to_be_in_viewport()
    field.press("Escape")
    expect(button).to_be_focused()

    ada.go(f"/channels/{guild}/{talk['id']}")
    for person, deed in [(bob, "This is me: Robert"), (ada, "Confirm")]:
        person.page.get_by_role("button", name="Community menu").click()
        person.page.get_by_role("menuitem", name="Imported authors").click()
        person.page.get_by_role("button", name=deed).click()
        expect(person.page.get_by_text(f"{bob.name} claims to be Robert")).to_be_attached()
        check_still_themes(person, "claims")
    ada.page.get_by_role("dialog", name="Is this the same person?").get_by_role("button", name="Confirm").click()
    bob.until(lambda: bob.call("GET", f"/channels/{talk['id']}/messages?after=0&limit=1")[0]["author"]["username"], bob.name)

    direct = ada.call("POST", "/users/@me/channels", {"recipient_id": bob.call("GET", "/users/@me")["id"]})["id"]
    ada.call("POST", f"/channels/{direct}/messages", {"content": "明日は東京へ"})
    page = ada.go(f"/channels/@me/{direct}")
    page.get_by_role("button", name="Search messages").click()
    page.get_by_role("searchbox", name="Search messages").fill(f"東京 from:{ada.name}")
    page.keyboard.press("Enter")
    expect(page.get_by_role("list", name="Results")).to_contain_text("明日は東京へ")
