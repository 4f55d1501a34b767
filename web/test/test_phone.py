"""A phone in a hand: its keyboard, turning it, Back, long presses and the list of conversations."""

import re

from playwright.sync_api import Locator, Page, expect
from support import scenes
from support.chat import field, link, log, message, say, story
from support.menus import item
from support.phone import PHONE, Finger, hold, show_keyboard, turn
from support.pictures import png

scene = scenes.scene


def is_within(target: Locator, left: int, top: int, right: int, bottom: int) -> bool:
    box = target.bounding_box()
    return left <= box["x"] <= right - box["width"] + 1 and top <= box["y"] <= bottom - box["height"] + 1


def arrow(page: Page) -> Locator:
    return page.locator("main [aria-label^=Back]")


def send_picture(page: Page) -> None:
    page.locator("main input[type=file]:not([accept])").set_input_files({"name": "hut.png", "mimeType": "image/png", "buffer": png(600, 800)})
    page.get_by_role("button", name="Send", exact=True).tap()


def test_the_keyboard_covers_nothing(scene):
    ada, ben, place = scene(**PHONE)
    page = ada.page
    say(ben, place, *story(20), "answer this")
    last = message(page, "answer this")
    expect(last).to_be_in_viewport()

    def gap() -> int:
        return round(field(page).bounding_box()["y"] - last.bounding_box()["y"])

    before = gap()
    page.locator(".list").evaluate("list => new Promise((done) => { list.onscrollend = () => done(); list.scrollTop -= 8; })")
    for height in (350, 844, 350):
        show_keyboard(page, height)
        ada.until(lambda: abs(gap() - before + 8) <= 1, True)
    for text in (":sm", "/"):
        field(page).fill(text)
        ada.until(lambda: is_within(page.get_by_role("listbox"), 0, 0, 390, 350), True)
        field(page).press("ArrowUp")
        expect(page.get_by_role("option").last).to_be_in_viewport(ratio=0.9)


def test_back_skips_what_was_closed(scene):
    ada, _, place = scene(**PHONE)
    page, channels = ada.page, re.compile(f"{place['guild']}$")
    arrow(page).tap()
    page.get_by_role("link", name="Direct messages").tap()
    page.get_by_role("link", name="Friends").tap()
    page.locator("main > header a").tap()
    expect(page).to_have_url(re.compile("@me$"))
    page.get_by_role("link", name="Alpine").tap()
    link(page, "huts").tap()
    arrow(page).tap()
    link(page, "tour").tap()
    hold(page, message(page, "good evening").get_by_text("good evening"))
    item(page, "Reply").tap()
    Finger(page).swipe((60, 400), x=200)
    expect(page).to_have_url(channels)
    page.get_by_role("link", name="Settings").tap()
    page.get_by_role("link", name="Appearance").tap()
    arrow(page).tap()
    page.get_by_role("link", name="Close").tap()
    link(page, "huts").tap()
    page.reload()
    arrow(page).tap()
    expect(link(page, "tour")).to_be_visible()
    page.go_back()
    expect(page).to_have_url(re.compile("@me$"))


def test_back_returns_to_results(scene):
    ada, ben, place = scene(**PHONE)
    page = ada.page
    [first, *_] = say(ben, place, *(f"rope {number} <@{ada.call('GET', '/users/@me')['id']}>" for number in range(40)))
    ada.until(lambda: ada.call("GET", f"/guilds/{place['guild']}/messages/search?content=rope").get("total_results"), 40)
    page.get_by_role("button", name="Search messages").tap()
    search, hit = page.get_by_role("searchbox"), page.locator(f".search-hit a[href$='{first}']")
    expect(search).to_have_css("font-size", "16px")
    search.fill("rope")
    search.press("Enter")
    expect(search).not_to_be_focused()
    page.get_by_role("button", name="Next").tap()
    for _ in range(2):
        hit.tap()
        expect(search).to_have_count(0)
        page.go_back()
        expect(hit).to_be_in_viewport()
        expect(search).not_to_be_focused()
    page.go_back()
    expect(search).to_have_count(0)
    expect(page).to_have_url(re.compile(f"{place['channel']}$"))

    ada.call("PUT", f"/channels/{place['channel']}/pins/{first}")
    sheet = page.get_by_role("dialog")
    page.get_by_role("button", name="Pinned").tap()
    sheet.get_by_role("link", name="Jump").first.tap()
    for count in (0, 1):
        expect(sheet).to_have_count(count)
        page.go_back()
    expect(sheet).to_have_count(0)

    arrow(page).tap()
    page.get_by_role("button", name="Inbox").tap()
    page.get_by_role("tab", name="Mentions").tap()
    mentions = page.get_by_role("tabpanel", name="Mentions")
    mentions.get_by_role("link").first.tap()
    for count in (0, 1):
        expect(mentions).to_have_count(count)
        page.go_back()
    expect(mentions).to_have_count(0)


def test_a_picture_and_a_link(scene):
    ada, ben, place = scene("navigator.canShare = () => true; navigator.share = async (d) => { window.shared = d.url ?? d.files[0].name; }", **PHONE)
    page = ada.page
    say(ben, place, "<http://127.0.0.1/map>")
    hold(page, log(page).get_by_role("link"))
    expect(page.get_by_role("menuitem").first).to_have_text("Copy link")
    item(page, "Share").tap()
    ada.until(lambda: page.evaluate("window.shared"), "http://127.0.0.1/map")

    send_picture(page)
    picture = log(page).locator(".picture.there")
    hold(page, picture)
    names = ["Save", "Share", "Copy link", "Reply", "Add reaction", "More", "Delete"]
    expect(page.get_by_role("menuitem")).to_contain_text(names)
    expect(page.get_by_role("menuitem")).to_have_count(len(names))
    with page.expect_download() as download:
        item(page, "Save").tap()
    assert download.value.suggested_filename == "hut.png"
    hold(page, picture)
    item(page, "Share").tap()
    ada.until(lambda: page.evaluate("window.shared"), "hut.png")

    picture.tap()
    viewer = page.get_by_role("dialog")
    viewer.wait_for()
    turn(page)
    for part in (viewer.get_by_role("img"), viewer.get_by_role("button", name="Close")):
        ada.until(lambda part=part: is_within(part, 47, 0, 797, 369), True)
    Finger(page).swipe((100, 100), y=200)
    expect(viewer).to_have_count(0)
    for part in (arrow(page), page.locator(".composer"), page.get_by_role("button", name="Search messages")):
        assert is_within(part, 47, 0, 797, 369)


def test_conversations_show_their_last_message(scene):
    ada, ben, _ = scene(**PHONE)
    page, asked = ada.page, []
    peer = ben.call("GET", "/users/@me")["id"]
    direct = {"channel": ada.call("POST", "/users/@me/channels", {"recipient_id": peer})["id"]}
    say(ada, direct, "**Who** did it?")
    page.on("request", lambda request: "last-messages" in request.url and asked.append(request.url))
    ada.go("/channels/@me")
    row = page.locator(".conversations a")
    line = row.locator("small")
    expect(line).to_have_text("You: Who did it?")
    expect(row.locator("time")).to_have_text(re.compile(r"\d:\d\d"))
    [answer] = say(ben, direct, "The ||gardener||")
    path = f"/channels/{direct['channel']}/messages/{answer}"
    expect(line).to_have_text("The ▒▒▒")
    ada.call("PUT", f"{path}/reactions/👍/@me")
    ben.call("PATCH", path, {"content": "Nobody"})
    expect(line).to_have_text("Nobody")
    ada.call("PUT", f"/users/@me/relationships/{peer}", {"type": 2})
    expect(line).to_have_text("1 blocked message")
    ada.call("DELETE", f"/users/@me/relationships/{peer}")
    expect(line).to_have_text("Nobody")
    assert len(asked) == 1
    ben.call("DELETE", path)
    expect(line).to_have_text("You: Who did it?")
    assert len(asked) == 2

    # An opened conversation has its own copy.
    row.tap()
    expect(message(page, "did it")).to_be_visible()
    say(ben, direct, "Never mind")
    [extra] = say(ben, direct, "Oops")
    expect(message(page, "Oops")).to_be_visible()
    arrow(page).tap()
    ben.call("DELETE", f"/channels/{direct['channel']}/messages/{extra}")
    expect(line).to_have_text("Never mind")
    row.tap()
    send_picture(page)
    arrow(page).tap()
    expect(line).to_have_text(re.compile("^You: .*photo", re.I))
    assert len(asked) == 2


def test_the_invite_form_waits_for_its_community(scene, server, people):
    ada, _, place = scene()
    code = ada.call("POST", f"/channels/{place['channel']}/invites", {})["code"]
    guest, held = people("cy", server.nodes[0], **PHONE), []
    guest.page.route("**/invites/*", lambda route: held.append(route))
    page = guest.go(f"/invite/{code}")
    guest.until(lambda: len(held), 1)
    expect(page.get_by_role("textbox")).to_have_count(0)
    held[0].continue_()
    expect(page.get_by_role("heading", name="Alpine")).to_be_visible()
    expect(page.get_by_role("textbox").first).to_be_visible()


def test_the_composer_comes_when_the_line_is_back(scene):
    ada, _, _ = scene(service_workers="block", **PHONE)
    page, held = ada.page, []
    page.route("**/assets/editors-*", lambda route: held.append(route), times=1)
    page.reload(wait_until="commit")
    ada.until(lambda: len(held), 1)
    expect(message(page, "good evening")).to_be_visible()
    placeholder = page.locator(".composer-placeholder").bounding_box()
    ada.context.set_offline(True)
    with page.expect_event("requestfailed", lambda request: request.url.endswith("/")):
        held[0].abort()
    ada.context.set_offline(False)
    expect(field(page)).to_be_visible()
    assert page.locator(".composer").bounding_box() == placeholder
