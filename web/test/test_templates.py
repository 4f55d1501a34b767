"""A guild's template is made, shared as a link and as a file, and deleted."""

from playwright.sync_api import expect
from support.menus import press
from support.moving import look
from support.people import PASSWORD


def test_a_template_as_a_link_and_as_a_file(server, people, tmp_path):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.make_account()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    ada.call("POST", f"/guilds/{guild}/roles", {"name": "Wardens", "color": 0x1F8B4C})
    page = ada.go(f"/channels/{guild}/settings/template")
    page.get_by_role("textbox", name="Template title").fill("Paddling club")
    page.keyboard.press("Enter")
    link = page.get_by_role("textbox", name="Template link").input_value()
    ada.call("POST", f"/guilds/{guild}/channels", {"name": "trips"})
    page.reload()
    page.get_by_text("has changed since the last sync").wait_for()
    look(ada, "template-settings")
    press(page, "Sync template")
    expect(page.get_by_text("has changed since the last sync")).to_have_count(0)
    with page.expect_download() as download:
        press(page, "Download as a file")
    download.value.save_as(tmp_path / "template.json")

    def opened(name: str) -> None:
        expect(ben.page.get_by_role("region", name=name).locator("nav.channels").get_by_role("link")).to_have_text(["general", "trips"])

    ben.make_account()
    ben.call("POST", "/auth/logout", {})
    page = ben.go(link)
    expect(page.get_by_role("list", name="Roles")).to_have_text("Wardens")
    look(ben, "template-visitor")
    page.get_by_role("textbox").first.fill(ben.name)
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Create community").wait_for()
    page.get_by_role("textbox", name="Name").fill("From the page")
    page.keyboard.press("Enter")
    opened("From the page")

    press(page, "Add a community")
    page.get_by_role("button", name="Start from a template").wait_for()
    look(ben, "new-guild")
    page.get_by_role("button", name="Start from a template").click()
    (tmp_path / "other.json").write_text('{"messages": [')
    page.locator("dialog input[type=file]").set_input_files(tmp_path / "other.json")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("This is not a template")
    page.locator("dialog input[type=file]").set_input_files(tmp_path / "template.json")
    expect(page.get_by_role("list", name="Channels").get_by_role("listitem")).to_have_text(["general", "trips"])
    look(ben, "template-preview")
    page.get_by_role("textbox", name="Name").fill("From the file")
    page.keyboard.press("Enter")
    opened("From the file")

    press(ada.page, "Delete template")
    ada.page.get_by_role("dialog").get_by_role("button", name="Delete template").click()
    ada.page.get_by_role("button", name="Generate template").wait_for()
    press(page, "Add a community")
    page.get_by_role("button", name="Start from a template").click()
    page.get_by_role("textbox", name="Template link").fill(link)
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("This template was deleted")
