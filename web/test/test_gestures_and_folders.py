"""The ways between channels: swipes and sheets on a phone, threads beside their channel, and the rail with its folders."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect
from support import scenes
from support.chat import field, link, log, message, say, story
from support.menus import item
from support.phone import PHONE, Finger, hold, is_sheet
from support.pictures import png
from support.themes import look

scene = scenes.scene


def on(target: Locator, x: float) -> tuple[float, float]:
    """A point at the height of the target's middle."""
    box = target.bounding_box()
    return x, box["y"] + box["height"] / 2


def rail(page: Page) -> Locator:
    return page.get_by_role("navigation", name="Communities")


@pytest.mark.gate
def test_swipes(scene):
    ada, ben, place = scene(**PHONE)
    page, finger = ada.page, Finger(ada.page)
    said, members = message(page, "good evening"), page.get_by_role("complementary", name="Members")
    ben.call("POST", f"/channels/{place['other']}/messages", {"content": f"<@{ada.call('GET', '/users/@me')['id']}>"})
    expect(page.get_by_role("link", name="Back, 1 mention")).to_have_text("1")

    # A short one is taken back.
    finger.drag(on(said, 250), x=-45)
    expect(said).to_have_attribute("data-swipe", "reply")
    finger.lift()
    expect(page.locator("[data-swipe], .answering")).to_have_count(0)
    finger.swipe(on(said, 250), x=-120)
    expect(page.locator(".answering")).to_contain_text(ben.name)
    expect(field(page)).to_be_focused()

    finger.swipe(on(said, 360), x=-200)
    expect(members).to_be_in_viewport(ratio=1)
    finger.swipe((120, 400), x=200)
    expect(members).to_have_count(0)

    finger.drag((60, 400), x=200)
    expect(link(page, "huts")).to_be_visible()
    finger.lift()
    expect(page).to_have_url(re.compile(f"{place['guild']}$"))
    finger.swipe((300, 600), x=-200)
    expect(page).to_have_url(re.compile(f"{place['channel']}$"))


def test_what_scrolls_keeps_its_swipes(scene):
    ada, ben, place = scene(**PHONE)
    page, finger = ada.page, Finger(ada.page)
    say(ben, place, *story(20), f"```\n{'wide ' * 60}\n```")
    code = log(page).locator("pre")
    expect(code).to_be_in_viewport()
    finger.swipe(on(code, 280), x=-150)
    expect(code).not_to_have_js_property("scrollLeft", 0)
    finger.swipe((100, 200), x=150, y=300)
    expect(code).not_to_be_in_viewport()
    expect(page.locator(".answering")).to_have_count(0)
    expect(page).to_have_url(re.compile(f"{place['channel']}$"))

    # From right to left, the channels are on the other side.
    ada.call("PATCH", "/users/@me/settings", {"right_to_left": True})
    expect(page.locator("html")).to_have_attribute("dir", "rtl")
    finger.swipe((300, 300), x=-200)
    expect(page).to_have_url(re.compile(f"{place['guild']}$"))


def test_sheets(scene):
    ada, ben, place = scene(**PHONE)
    page, finger = ada.page, Finger(ada.page)
    said, sheet = message(page, "good evening"), page.get_by_role("dialog")

    def from_menu(*names: str) -> None:
        hold(page, said.get_by_text("good evening"))
        for name in names:
            item(page, name).tap()

    openers = {
        "profile": said.get_by_role("button", name=ben.name, exact=True).tap,
        "pins": page.get_by_role("button", name="Pinned").tap,
        "reaction": lambda: from_menu("Add reaction"),
        "dialog": lambda: from_menu("More", "Create thread"),
    }
    for name, open_it in openers.items():
        for close in (page.go_back, lambda: finger.swipe((195, sheet.bounding_box()["y"] + 8), y=100 if name == "pins" else 130)):
            open_it()
            is_sheet(ada, sheet)
            if close == page.go_back:
                look(ada, f"sheet-{name}")
            close()
            expect(sheet).to_have_count(0)
            expect(page).to_have_url(re.compile(f"{place['channel']}$"))

    # Folders need no dragging.
    page.get_by_role("link", name="Back").tap()
    hold(page, rail(page).get_by_role("link", name="Alpine"))
    item(page, "Move to folder").tap()
    item(page, "New folder").tap()
    rail(page).get_by_role("button", name="Folder: Alpine Hut Club").tap()
    expect(rail(page).get_by_role("link", name="Alpine")).to_be_visible()
    look(ada, "phone-folder")


def test_a_thread_beside_its_channel(scene):
    ada, ben, place = scene()
    page = ada.page
    [first] = say(ben, place, "Who brings a rope?")
    thread = ben.call("POST", f"/channels/{place['channel']}/messages/{first}/threads", {"name": "Ropes"})["id"]
    say(ben, {"channel": thread}, "Not me")
    panel, main = page.get_by_role("region", name="Thread", exact=True), page.get_by_role("main")
    opener = main.get_by_role("link", name="Ropes")
    opener.click()
    expect(field(panel)).to_be_focused()
    expect(main.get_by_text("good evening").first).to_be_visible()

    # Letters, shortcuts and mentions go to the side that was used last.
    message(main, "good evening").get_by_text("good evening").click()
    page.keyboard.type("left")
    message(panel, "Not me").get_by_text("Not me").click()
    page.keyboard.type("right")
    panel.locator(".author").click(button="right")
    item(page, "Mention").click()
    expect(field(panel)).to_have_value(f"right @{ben.name} ")
    expect(field(main)).to_have_value("left")
    page.keyboard.press("Control+e")
    expect(panel.get_by_role("dialog", name="Emoji")).to_be_visible()
    page.keyboard.press("Escape")
    field(panel).fill("I do")
    page.keyboard.press("Enter")
    ada.until(lambda: [one["content"] for one in ada.stored(thread)], ["Not me", "I do"])
    look(ada, "thread-panel")

    page.reload()
    expect(message(panel, "I do")).to_be_visible()
    panel.get_by_role("link", name="Close").click()
    expect(field(main)).to_be_focused()
    page.go_back()
    # A search and the members take its place.
    page.get_by_role("button", name="Search messages").click()
    expect(panel).to_have_count(0)
    expect(page.get_by_role("searchbox", name="Search messages")).to_be_focused()
    page.keyboard.press("Escape")
    expect(panel).to_be_visible()
    page.get_by_role("button", name="Members").click()
    expect(page.get_by_role("complementary", name="Members")).to_be_visible()
    expect(panel).to_have_count(0)

    # Without room for both, the thread stays.
    opener.click()
    page.set_viewport_size({"width": 900, "height": 800})
    expect(page).to_have_url(re.compile(f"{place['guild']}/{thread}$"))
    page.set_viewport_size({"width": 1280, "height": 800})
    ada.go(f"{place['address']}/threads/{thread}")
    expect(message(panel, "I do")).to_be_visible()
    ada.call("DELETE", f"/channels/{thread}")
    expect(panel).to_contain_text("Channel not found")


def test_folders(scene):
    ada, ben, place = scene()
    page = ada.page
    ids = {name: ada.call("POST", "/guilds", {"name": name})["id"] for name in ("Bakers", "Choir")} | {"Alpine": place["guild"]}
    guild = lambda name: rail(page).get_by_role("link", name=name)  # noqa: E731
    folder = rail(page).get_by_role("button", name="Folder: ")

    def stored(*entries: list[str]) -> None:
        read = lambda: [one["guild_ids"] for one in ada.call("GET", "/users/@me/settings")["guild_folders"]]  # noqa: E731
        ada.until(read, [[ids[name] for name in names] for names in entries])

    guild("Choir").drag_to(guild("Alpine"))
    stored(["Alpine", "Choir"], ["Bakers"])
    folder.click(button="right")
    item(page, "Folder settings").click()
    page.get_by_label("Folder name").fill("Hobbies")
    page.get_by_role("button", name="Green").click()
    look(ada, "folder-settings")
    page.get_by_role("button", name="Save").click()
    guild("Bakers").click(button="right")
    item(page, "Move to folder").click()
    item(page, "Hobbies").click()
    stored(["Alpine", "Choir", "Bakers"])

    # Closed, it tells what waits inside; on another device too.
    ben.call("POST", f"/channels/{place['other']}/messages", {"content": f"<@{ada.call('GET', '/users/@me')['id']}>"})
    expect(folder).to_have_accessible_name("Folder: Hobbies, 1 mention")
    look(ada, "folder-closed")
    page.evaluate("localStorage.clear()")
    page.reload()
    folder.click(button="right")
    item(page, "Mark as read").click()
    expect(folder).to_have_accessible_name("Folder: Hobbies")

    folder.press("Enter")
    guild("Bakers").press("Alt+ArrowUp")
    stored(["Alpine", "Bakers", "Choir"])
    expect(guild("Bakers")).to_be_focused()
    guild("Alpine").click(button="right")
    item(page, "Remove from folder").click()
    stored(["Bakers", "Choir"], ["Alpine"])
    look(ada, "folder-open")
    guild("Alpine").drag_to(folder, target_position={"x": 20, "y": 3})
    stored(["Alpine"], ["Bakers", "Choir"])
    folder.click(button="right")
    item(page, "Ungroup").click()
    stored(["Alpine"], ["Bakers"], ["Choir"])


def test_unread_conversations_and_categories(scene):
    ada, ben, place = scene()
    page = ada.page
    category = ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "Places", "type": 4})["id"]
    peaks = ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "peaks", "parent_id": category})["id"]
    for name, channel in (("peaks", peaks), ("huts", place["other"])):
        say(ben, {"channel": channel}, "news")
        expect(link(page, name)).to_contain_text("unread")
    page.get_by_role("button", name="Places", exact=True).click(button="right")
    item(page, "Mark as read").click()
    expect(link(page, "peaks")).not_to_contain_text("unread")
    expect(link(page, "huts")).to_contain_text("unread")

    direct = ben.direct(ada)
    say(ben, {"channel": direct}, "one", "two")
    face = rail(page).get_by_role("link", name=ben.name)
    expect(face).to_have_accessible_name(f"{ben.name}, 2 unread messages")
    look(ada, "rail-faces")
    face.click()
    expect(message(page, "two")).to_be_visible()
    expect(face).to_have_count(0)


def test_a_long_swipe_is_not_the_browsers_back(scene):
    ada, ben, place = scene(**PHONE)
    thread = ada.call("POST", f"/channels/{place['channel']}/threads", {"name": "ropes", "type": 11})["id"]
    page = ada.go(f"/channels/{place['guild']}/{thread}")
    page.get_by_role("button", name="Search messages").wait_for()
    finger = Finger(page)
    for wanted in (place["channel"], place["guild"]):
        finger.drag((30, 400), x=340, steps=12)
        finger.lift()
        expect(page).to_have_url(re.compile(f"{wanted}$"))


def test_a_phones_composer_and_double_tap(scene):
    ada, ben, place = scene(**PHONE)
    page = ada.page
    page.set_viewport_size({"width": 360, "height": 740})
    page.get_by_role("button", name="Emoji").tap()
    expect(page.locator(".composer-picker")).to_be_focused()
    page.go_back()
    page.get_by_role("button", name="Add to message").tap()
    assert field(page).bounding_box()["width"] >= 120
    expect(item(page, "Create poll")).to_be_visible()
    ada.check_access("add menu")
    with page.expect_file_chooser():
        item(page, "Upload a file").tap()

    said = message(page, "good evening")
    Finger(page).double_tap(on(said, 300))
    expect(said.get_by_role("button", name="❤️, 1 reaction")).to_be_visible()
    said.get_by_role("button", name="Add a reaction").tap()
    expect(page.get_by_role("dialog", name="Emoji")).to_be_visible()


def test_the_viewer_follows_swipes_and_keeps_spoilers_covered(scene):
    ada, ben, place = scene(**PHONE)
    page, finger = ada.page, Finger(ada.page)
    files = [{"name": name, "mimeType": "image/png", "buffer": png(600, 400)} for name in ("hut.png", "SPOILER_end.png")]
    page.locator(".composer [type=file]").set_input_files(files)
    page.get_by_role("button", name="Send", exact=True).tap()
    log(page).get_by_role("button", name="hut.png").tap()
    viewer = page.locator(".viewer")
    expect(viewer.get_by_role("img", name="hut.png")).to_be_visible()
    finger.swipe((300, 380), x=-200)
    expect(viewer).to_contain_text("2 of 2")
    expect(viewer.locator("img[src*=attachments]")).to_have_count(0)
    ada.check_access("viewer")
    viewer.get_by_role("button", name="Show spoiler").tap()
    expect(viewer.get_by_role("img", name="SPOILER_end.png")).to_be_visible()
    finger.swipe((200, 380), y=200)
    expect(viewer).to_have_count(0)
