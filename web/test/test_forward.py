"""A message is passed on to another channel."""

from playwright.sync_api import expect


def test_forwarding(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    general = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    ada.call("POST", f"/guilds/{guild}/channels", {"name": "notice board", "type": 0})
    ada.call("POST", f"/channels/{general}/messages", {"content": "The **footbridge** is closed"})
    page = ada.go(f"/channels/{guild}/{general}")

    message = page.get_by_role("article").filter(has_text="footbridge")
    message.hover()
    message.get_by_role("button", name="Forward").click()
    dialog = page.get_by_role("dialog", name="Forward")
    expect(dialog.get_by_role("button", name="Send")).to_be_disabled()
    dialog.get_by_label("Forward to").fill("notice")
    dialog.get_by_label("Forward to").press("Enter")
    expect(dialog.get_by_role("checkbox", name="notice board")).to_be_checked()
    dialog.get_by_label("Add a message").fill("for Saturday")
    dialog.get_by_role("button", name="Send").click()

    page.get_by_role("button", name="Jump", exact=True).click()
    forwarded = page.get_by_role("article").filter(has_text="Forwarded")
    expect(forwarded).to_contain_text("The footbridge is closed")
    expect(page.get_by_role("article").filter(has_text="for Saturday")).to_be_visible()
