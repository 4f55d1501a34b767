"""What people who come from other chats do without thinking."""

import re

import pytest
from playwright.sync_api import Page, expect
from support import scenes
from support.chat import field, link, log, message, say, story
from support.menus import item
from support.phone import PHONE, hold, is_sheet

scene = scenes.scene

COPY_A_PICTURE = """async () => {
    const canvas = new OffscreenCanvas(40, 30);
    canvas.getContext("2d").fillRect(0, 0, 40, 30);
    await navigator.clipboard.write([new ClipboardItem({ "image/png": await canvas.convertToBlob() })]);
}"""


def send(page: Page, text: str) -> None:
    field(page).fill(text)
    page.keyboard.press("Enter")
    expect(field(page)).to_have_value("")


def drop(page: Page, path) -> None:
    browser = page.context.new_cdp_session(page)
    for step in ("dragEnter", "dragOver", "drop"):
        data = {"items": [], "files": [str(path)], "dragOperationsMask": 1}
        browser.send("Input.dispatchDragEvent", {"type": step, "x": 600, "y": 400, "data": data})


@pytest.mark.gate
def test_typing_and_pasting_reach_the_field_from_anywhere(scene):
    ada, _, _ = scene(permissions=["clipboard-read", "clipboard-write"])
    page = ada.page
    # After a click, R, E and F are letters.
    message(page, "good evening").get_by_text("good evening").click()
    page.keyboard.type("ref")
    page.get_by_role("button", name="Members").click()
    page.keyboard.type("ill")
    expect(field(page)).to_have_value("refill")

    page.evaluate("navigator.clipboard.writeText(' it')")
    page.get_by_role("button", name="Members").click()
    page.keyboard.press("Control+v")
    expect(field(page)).to_have_value("refill it")
    page.evaluate(COPY_A_PICTURE)
    page.get_by_role("button", name="Members").click()
    page.keyboard.press("Control+v")
    expect(page.get_by_role("button", name="Remove image.png")).to_have_count(1)

    link(page, "huts").click()
    expect(page.get_by_role("textbox", name="#huts")).to_be_focused()
    page.keyboard.type("```py\nx\n```")
    expect(field(page)).to_have_value("```py\nx\n```")
    page.keyboard.press("Enter")
    expect(log(page).locator("pre")).to_have_text("x")


def test_built_in_commands(scene):
    ada, _, place = scene()
    page = ada.page
    last = lambda: ada.stored(place["channel"])[-1]  # noqa: E731
    send(page, "+:slight_smile:")
    expect(message(page, "good evening").get_by_role("button", name=re.compile("^🙂, "))).to_be_visible()
    field(page).fill("/spo")
    expect(page.get_by_role("option", name="/spoiler")).to_be_visible()
    ada.check_access("built-in commands")
    page.keyboard.press("Tab")
    page.keyboard.type("he || dies\n")
    ada.until(lambda: last()["content"], r"||he \|\| dies||")
    expect(log(page).locator(".spoiler")).to_have_count(1)
    send(page, "fine :) `:)`")
    ada.until(lambda: last()["content"], "fine 🙂 `:)`")
    send(page, "/shrug")
    expect(message(page, "¯\\_(ツ)_/¯")).to_be_visible()
    send(page, "@silent teh hut")
    ada.until(lambda: (last()["content"], last()["flags"]), ("teh hut", 4096))
    expect(message(page, "teh hut")).not_to_have_class(re.compile("waits"))
    send(page, "s/teh/the")
    ada.until(lambda: last()["content"], "the hut")

    page.keyboard.press("Control+,")
    page.get_by_role("link", name="Appearance").click()
    page.get_by_role("switch", name="Convert emoticons").uncheck()
    page.get_by_role("link", name="Close", exact=True).click()
    send(page, "plain :)")
    ada.until(lambda: last()["content"], "plain :)")


def test_quick_reactions(scene):
    ada, _, _ = scene()
    page, said = ada.page, message(ada.page, "good evening")
    reaction = said.get_by_role("button", name="😂, 1 reaction")
    said.hover()
    said.get_by_role("button", name="React with 😂").click()
    expect(reaction).to_be_visible()
    # It has moved to the front, and in the menu it can be taken back by keyboard.
    said.get_by_text("good evening").click(button="right")
    expect(item(page, "Reply")).to_be_focused()
    ada.check_access("menu of a message")
    page.keyboard.press("Home")
    expect(page.get_by_role("menuitemcheckbox", name="React with 😂", checked=True)).to_be_focused()
    page.keyboard.press("Enter")
    expect(reaction).to_have_count(0)


def test_files_hold_nothing_up(scene, tmp_path):
    ada, ben, place = scene(service_workers="block")
    page = ada.page
    drop(page, tmp_path)
    expect(page.get_by_role("alert")).to_contain_text(f"{tmp_path.name} is a folder")

    held = []
    page.route("**/messages", lambda route: held.append(route) if route.request.method == "POST" else route.continue_())
    page.locator("input[type=file]").set_input_files({"name": "SPOILER_end.mp4", "mimeType": "video/mp4", "buffer": b"the end"})
    send(page, "a clip")
    send(page, "it is coming")
    texts = lambda: [one["content"] for one in ada.stored(place["channel"])]  # noqa: E731
    ada.until(lambda: (texts(), len(held)), (["good evening", "it is coming"], 1))
    held[0].continue_()
    message(page, "a clip").get_by_role("button", name="Show spoiler").click()
    expect(message(page, "a clip").locator("video, a[download]").first).to_be_visible()

    ada.call("PUT", f"/channels/{place['channel']}/permissions/{place['guild']}", {"type": 0, "deny": "2048", "allow": "0"})
    why = ben.go(place["address"]).locator(".barred").inner_text()
    message(ben.page, "a clip").wait_for()
    (tmp_path / "notes.txt").write_text("notes")
    drop(ben.page, tmp_path / "notes.txt")
    expect(ben.page.locator(".toast")).to_have_text(why)


def test_tabs_share_a_draft(scene):
    ada, _, place = scene()
    second = ada.tab(place["address"])
    field(second).wait_for()
    field(ada.page).fill("only once")
    expect(field(second)).to_have_value("only once")
    field(second).press("Enter")
    expect(field(ada.page)).to_have_value("")


def test_unread_and_shortcuts(scene):
    ada, ben, place = scene()
    page = ada.page
    message(page, "good evening").click(button="right")
    page.get_by_role("menuitem", name="unread").click()
    expect(log(page).locator(".new + article")).to_contain_text("good evening")
    expect(link(page, "tour")).to_have_class(re.compile("unread"))
    field(page).press("Escape")
    expect(link(page, "tour")).not_to_have_class(re.compile("unread"))
    expect(log(page).locator(".new")).to_have_count(0)

    ben.call("POST", f"/channels/{place['other']}/messages", {"content": "news"})
    expect(link(page, "huts")).to_have_class(re.compile("unread"))
    page.keyboard.press("Shift+Escape")
    expect(link(page, "huts")).not_to_have_class(re.compile("unread"))

    for keys, name in (("Control+e", "Emoji"), ("Control+p", "Pinned")):
        page.keyboard.press(keys)
        expect(page.get_by_role("dialog", name=name)).to_be_visible()
        page.keyboard.press(keys)
        expect(page.get_by_role("dialog")).to_have_count(0)

    say(ben, place, *story(30))
    expect(log(page).get_by_text(story(30)[-1].split("\n")[0])).to_be_in_viewport()
    to_end = lambda: log(page).evaluate("log => log.scrollHeight - log.scrollTop - log.clientHeight")  # noqa: E731
    field(page).press("PageUp")
    ada.until(lambda: to_end() > 300, True)
    expect(field(page)).to_be_focused()
    page.keyboard.press("Escape")
    ada.until(lambda: to_end() < 2, True)

    page.keyboard.press("Alt+ArrowDown")
    expect(page.get_by_role("textbox", name="#huts")).to_be_focused()
    page.keyboard.press("Control+Alt+ArrowUp")
    expect(page).to_have_url(re.compile("/channels/@me"))


def test_dealing_with_a_troll(scene):
    ada, ben, place = scene()
    page = ada.page
    say(ben, place, "spam", f"<@{ada.call('GET', '/users/@me')['id']}> look")
    message(page, "spam").click(button="right")
    item(page, "Delete").click(modifiers=["Shift"])
    expect(message(page, "spam")).to_have_count(0)

    log(page).locator(".author").first.click(button="right")
    expect(item(page, "Ban")).to_be_visible()
    ada.check_access("menu of a person")
    item(page, "Mention").click()
    expect(field(page)).to_have_value(f"@{ben.name} ")

    member = page.get_by_role("complementary", name="Members").get_by_role("button", name=ben.name)
    member.click(button="right")
    item(page, "Block").click()
    page.get_by_role("dialog").get_by_role("button", name="Block").click()
    fold = log(page).get_by_role("button", name=re.compile(r"\d blocked messages"))
    expect(fold).to_be_visible()
    expect(message(page, "good evening")).to_have_count(0)
    ada.check_access("blocked messages")
    fold.click()
    expect(message(page, "look")).not_to_have_class(re.compile("calls"))

    for action, reason in (("Time", "Ruhe für alle"), ("Ban", "100% spam 🙄")):
        member.click(button="right")
        item(page, action).click()
        page.get_by_label("Reason").fill(reason)
        ada.check_access(action)
        page.keyboard.press("Enter")
        expect(page.get_by_role("dialog")).to_have_count(0)
        ada.until(lambda: ada.call("GET", f"/guilds/{place['guild']}/audit-logs")["audit_log_entries"][0].get("reason"), reason)


def test_a_notification_has_names_and_no_spoiler_whatever_the_clock_says(scene):
    ada, ben, place = scene(
        """window.told = [];
        window.Notification = class { static permission = "granted"; constructor(title, { body }) { told.push(body); } };
        { const { now } = Date; Date.now = () => now() + 300_000; }""",
        service_workers="block",
    )
    text = f"<@{ada.call('GET', '/users/@me')['id']}> in <#{place['channel']}> ||he dies||"
    ben.call("POST", f"/channels/{place['other']}/messages", {"content": text})
    ada.until(lambda: ada.page.evaluate("told"), [f"@{ada.name} in #tour ▒▒▒"])


def test_a_start_without_the_server_says_so(server, people):
    ada = people("ada", server.nodes[0])
    ada.make_account()
    ada.page.route_web_socket(re.compile("."), lambda socket: socket.close())
    expect(ada.go().get_by_role("alert")).to_contain_text("keeps trying")


def test_on_a_phone(scene):
    ada, _, place = scene(**PHONE)
    page = ada.page
    field(page).tap()
    page.keyboard.type("one\ntwo")
    page.get_by_role("button", name="Emoji").tap()
    page.get_by_role("searchbox").wait_for()
    picker, box = page.get_by_role("dialog").bounding_box(), field(page).bounding_box()
    assert picker["y"] + picker["height"] <= box["y"], "the picker covers the field"
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)
    page.get_by_role("button", name="Send").tap()
    ada.until(lambda: ada.stored(place["channel"])[-1]["content"], "one\ntwo")

    ada.call("PATCH", f"/channels/{place['channel']}", {"topic": "Be kind to beginners"})
    page.get_by_role("heading", name="tour").get_by_role("button").tap()
    expect(page.get_by_role("dialog")).to_contain_text("Be kind to beginners")
    ada.check_access("topic")
    page.get_by_role("button", name="Close").tap()

    page.get_by_role("link", name="Back").tap()
    hold(page, link(page, "huts"))
    expect(item(page, "Mute")).to_be_visible()
    is_sheet(ada, page.get_by_role("menu"))
    ada.check_access("sheet")
    # A tap beside the sheet closes it, and presses nothing behind it.
    behind = link(page, "tour").bounding_box()
    page.touchscreen.tap(behind["x"] + 40, behind["y"] + 10)
    expect(page.get_by_role("menu")).to_have_count(0)
    expect(page).to_have_url(re.compile(f"{place['guild']}$"))

    # Back closes one thing after the other. What was closed in another way costs no extra step.
    link(page, "tour").tap()
    members = page.get_by_role("complementary", name="Members")
    page.get_by_role("button", name="Members").tap()
    hold(page, members.get_by_role("button", name=ada.name))
    page.go_back()
    expect(page.get_by_role("menu")).to_have_count(0)
    expect(members).to_be_visible()
    page.go_back()
    expect(members).to_have_count(0)
    page.get_by_role("button", name="Members").tap()
    members.get_by_role("button", name="Close").tap()
    page.go_back()
    expect(page).to_have_url(re.compile(f"{place['guild']}$"))


def test_discords_keys_on_a_message_and_for_the_pickers(scene):
    ada, ben, place = scene()
    page = ada.page
    for keys in ("Control+g", "Control+s"):
        field(page).press(keys)
        expect(page.get_by_role("dialog", name="GIFs and stickers")).to_be_visible()
        page.keyboard.press("Escape")

    say(ada, place, "mine")
    expect(message(page, "mine")).to_be_visible()
    message(page, "mine").press("e")
    expect(page.get_by_role("textbox", name="Edit message")).to_have_value("mine")
    page.keyboard.press("Escape")
    message(page, "good evening").press("r")
    page.keyboard.press("Shift+Escape")
    message(page, "mine").press("Backspace")
    expect(page.get_by_role("dialog").get_by_role("button", name="Delete")).to_be_focused()
    expect(page.get_by_role("dialog")).to_contain_text("mine")
    page.keyboard.press("Enter")
    expect(message(page, "mine")).to_have_count(0)
    # Shift+Escape has only marked as read.
    expect(page.locator(".answering")).to_contain_text(ben.name)


def test_a_browser_that_believes_itself_offline_still_loads_from_a_local_server(scene):
    ada, ben, place = scene("Object.defineProperty(navigator, 'onLine', { value: false })")
    ada.page.get_by_role("button", name="Pinned messages").click()
    expect(ada.page.get_by_role("dialog")).to_contain_text("No pinned messages yet")


def test_the_quick_switcher_goes_back_and_knows_prefixes(scene):
    ada, ben, place = scene()
    page, options = ada.page, ada.page.get_by_role("option")
    ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "Lounge", "type": 2})
    link(page, "huts").click()
    expect(page.get_by_role("textbox", name="Message #huts")).to_be_focused()
    page.keyboard.press("Control+k")
    for typed, found in (("*hut", "Alpine Hut Club"), ("!", "Lounge"), ("@ben", ben.name)):
        page.get_by_role("combobox").fill(typed)
        expect(options).to_have_count(1)
        expect(options).to_contain_text(found)
    page.keyboard.press("Control+k")
    expect(options).to_have_count(0)
    page.keyboard.type("still typing")
    expect(field(page)).to_have_value("still typing")
    page.keyboard.press("Control+k")
    expect(options.first).to_contain_text("tour")
    page.keyboard.press("Enter")
    expect(page).to_have_url(re.compile(f"{place['channel']}$"))


def test_shift_mentions_an_author_and_keeps_the_emoji_picker_open(scene):
    ada, ben, place = scene()
    page = ada.page
    message(page, "good evening").get_by_role("button", name=ben.name, exact=True).click(modifiers=["Shift"])
    page.keyboard.press("Control+e")
    for _ in range(2):
        page.get_by_role("dialog").get_by_role("button", name="thumbs up").first.click(modifiers=["Shift"])
    expect(field(page)).to_have_value(f"@{ben.name} 👍👍")
