"""Writing and reading, as people complain about them in other clients: a test for each row that has to do with messages."""

import base64
import re

from playwright.sync_api import Page, Route, expect
from support.chat import club, field, log, message, say, story, write
from support.people import Person
from support.pictures import as_from_a_camera, png

# Where the rows of the list stand after the next frame was painted, by what they say first.
ROWS = """async () => {
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const log = document.querySelector("[role=log]");
  const { top, bottom } = log.getBoundingClientRect();
  return [...log.querySelectorAll("[data-row]")].flatMap((row) => {
    const box = row.getBoundingClientRect();
    const text = row.querySelector(".text")?.textContent ?? "";
    return box.bottom > top && box.top < bottom ? [[text.split(" ")[0], box.top - top]] : [];
  });
}"""


def rows(page: Page) -> dict[str, float]:
    return dict(page.evaluate(ROWS))


def scroll(page: Page, by: int) -> None:
    """Turns the wheel, and waits until the list rests. At its end it does so at once, and no event says it."""
    log(page).hover()
    page.evaluate(
        """() => {
            const end = (done) => document.querySelector("[role=log]").addEventListener("scrollend", done, { once: true });
            window.rested = Promise.race([new Promise(end), new Promise((done) => setTimeout(done, 1000))]).then(() => {});
        }"""
    )
    page.mouse.wheel(0, by)
    page.evaluate("window.rested")


def sent(person: Person, place: dict) -> list[str]:
    return [one["content"] for one in person.call("GET", f"/channels/{place['channel']}/messages")][::-1]


def test_enter_that_confirms_a_word_sends_nothing(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    place = club(ada)
    field(ada.page).fill("にほん")
    # Safari tells of the key after the composition has ended, and leaves only its code.
    for state in ({"isComposing": True}, {"keyCode": 229}):
        is_left = field(ada.page).evaluate(
            """(field, state) => field.dispatchEvent(
                new KeyboardEvent("keydown", { key: "Enter", bubbles: true, cancelable: true, ...state }))""",
            state,
        )
        assert is_left, "the key belongs to the input method"
        expect(field(ada.page)).to_have_value("にほん")
    write(ada, "日本")
    ada.until(lambda: sent(ada, place), ["日本"])


def test_letters_on_altgr_are_letters(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    club(ada)
    field(ada.page).fill("word")
    field(ada.page).select_text()
    taken = field(ada.page).evaluate(
        """(field) => [..."abcdefghijklmnopqrstuvwxyzćą€@"].filter((key) => !["altKey", "ctrlKey"].every((name) =>
            field.dispatchEvent(new KeyboardEvent("keydown",
                { key, altKey: true, ctrlKey: name === "ctrlKey", bubbles: true, cancelable: true }))))"""
    )
    assert taken == []
    expect(field(ada.page)).to_have_value("word")


def test_text_from_a_word_processor_stays_text(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    club(ada)
    paste = """(field, [text, isFile]) => {
        const data = new DataTransfer();
        if (text) data.setData("text/plain", text);
        if (isFile) data.items.add(new File([new Uint8Array(9)], "image.png", { type: "image/png" }));
        return field.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
    }"""
    assert field(ada.page).evaluate(paste, ["Sum\t12", True]), "the browser puts the text in"
    expect(ada.page.get_by_role("button", name="Remove image.png")).to_have_count(0)
    assert not field(ada.page).evaluate(paste, ["", True])
    expect(ada.page.get_by_role("button", name="Remove image.png")).to_be_visible()


def test_a_draft_belongs_to_its_channel(server, people, tmp_path):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    place = club(lin, ada)
    closed = lin.call("POST", f"/guilds/{place['guild']}/channels", {"name": "rules", "type": 0})["id"]
    lin.call("PUT", f"/channels/{closed}/permissions/{place['guild']}", {"type": 0, "allow": "0", "deny": str(1 << 11)})
    say(lin, place, "Who comes along?")
    ada.go(place["address"])
    message(ada.page, "Who comes along?").hover()
    ada.page.get_by_role("button", name="Reply").click()
    field(ada.page).fill("I do, with")
    (tmp_path / "list.txt").write_text("snowshoes")
    ada.page.locator("input[type=file]").set_input_files(tmp_path / "list.txt")

    def is_there() -> None:
        expect(field(ada.page)).to_have_value("I do, with")
        expect(ada.page.get_by_role("button", name="Remove list.txt")).to_be_visible()
        expect(ada.page.get_by_text(f"Replying to {lin.name}", exact=True)).to_be_visible()

    is_there()
    ada.page.get_by_role("link", name="rules").click()
    expect(ada.page.get_by_text("You do not have permission to send messages")).to_be_visible()
    expect(field(ada.page)).to_have_count(0)
    ada.page.get_by_role("link", name="tour").click()
    is_there()
    lin.call("PATCH", f"/channels/{place['channel']}", {"name": "sunday"})
    expect(ada.page.get_by_role("heading", name="sunday")).to_be_visible()
    is_there()
    field(ada.page).fill("I do, with a dog")
    ada.page.reload()
    expect(field(ada.page)).to_have_value("I do, with a dog")
    field(ada.page).fill("I do, with")
    ada.page.reload()
    is_there()
    field(ada.page).press("Enter")
    expect(message(lin.page, "I do, with").get_by_text("list.txt")).to_be_visible()
    expect(message(lin.page, "I do, with").get_by_role("button", name="Who comes along?")).to_be_visible()


def test_a_quick_tab_names_whom_one_has_typed(server, people):
    tina, tom = people("tina", server.nodes[0]), people("tom", server.nodes[0])
    for person in (tina, tom):
        person.register()
    place = club(tom, tina)
    field(tom.page).press_sequentially("@t")
    expect(tom.page.get_by_role("option")).to_have_count(2)
    tom.page.keyboard.press("ArrowDown")
    # All at once: the list on the screen is still the one for "@t".
    tom.page.keyboard.insert_text("in")
    tom.page.keyboard.press("Tab")
    expect(field(tom.page)).to_have_value(f"@{tina.name} ")
    tom.page.keyboard.press("Enter")
    expect(message(tom.page, f"@{tina.name}")).not_to_have_class(re.compile("waits"))
    tina.go(place["address"])
    expect(message(tina.page, f"@{tina.name}")).to_have_class(re.compile("calls"))


def test_a_refused_message_stays_until_it_is_sent(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    club(lin, ada)
    me, her = ada.call("GET", "/users/@me")["id"], lin.call("GET", "/users/@me")["id"]
    channel = ada.call("POST", "/users/@me/channels", {"recipient_id": her})["id"]
    lin.call("PUT", f"/users/@me/relationships/{me}", {"type": 2})
    ada.go(f"/channels/@me/{channel}")
    field(ada.page).fill("Are you there?")
    ada.page.keyboard.press("Enter")
    expect(ada.page.get_by_text("Not sent: this user is not accepting messages from you.")).to_be_visible()
    ada.page.get_by_role("button", name="Try again").click()
    ada.page.reload()
    expect(ada.page.get_by_text("Not sent: this user is not accepting messages from you.")).to_be_visible()
    ada.page.get_by_role("button", name="Cancel").click()
    expect(field(ada.page)).to_have_value("Are you there?")
    expect(message(ada.page, "Are you there?")).to_have_count(0)
    lin.call("DELETE", f"/users/@me/relationships/{me}")
    field(ada.page).press("Enter")
    expect(message(ada.page, "Are you there?")).to_be_visible()
    expect(ada.page.get_by_role("button", name="Cancel")).to_have_count(0)


def test_marks_links_and_words(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    place = club(ada)
    say(ada, place, "a_snake_word and https://en.wikipedia.org/wiki/Ridge_(mountain)_x, *so* <b>it</b> is")
    shown = message(ada.page, "a_snake_word")
    expect(shown.get_by_role("link", name="https://en.wikipedia.org/wiki/Ridge_(mountain)_x", exact=True)).to_be_visible()
    expect(shown.locator("em")).to_have_text(["so"])
    expect(shown).to_contain_text("<b>it</b>")
    say(ada, place, "[bank.example](https://other.example/)")
    message(ada.page, "bank.example").get_by_role("link").click()
    expect(ada.page.get_by_role("dialog")).to_contain_text("https://other.example/")


def test_nothing_moves_while_somebody_reads(server, people, tmp_path):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    ada.go("/channels/@me")
    ids = say(lin, place, *story(320))
    asked: list[str] = []
    ada.page.on("request", lambda request: asked.append(request.url) if "before=" in request.url else None)
    ada.go(f"{place['address']}/{ids[-1]}")
    expect(message(ada.page, "m319 ")).to_be_in_viewport()
    for _ in range(12):
        before = rows(ada.page)
        scroll(ada.page, -400)
        after = rows(ada.page)
        moved = [after[key] - before[key] for key in before.keys() & after.keys()] or [0]
        assert max(moved) - min(moved) < 1 and -1 < min(moved) < 402, f"rows moved apart, or back: {moved}"
    assert len(set(asked)) == len(asked) < 6, "one page at a time"

    before = rows(ada.page)
    held = next(key for key, top in before.items() if top > 0)
    below = ada.page.get_by_role("button", name="new messages").last
    known = int(below.inner_text().split()[0])
    say(lin, place, *(f"live{number}" for number in range(30)), "the end")
    # A message grows that has just gone out of the view.
    above = ids[int(next(iter(before))[1:]) - 1]
    lin.call("PATCH", f"/channels/{place['channel']}/messages/{above}", {"content": "grown " * 300})
    expect(below).to_contain_text(f"{known + 31} new messages")
    expect(message(ada.page, "grown grown")).to_have_count(1)
    assert abs(rows(ada.page)[held] - before[held]) < 1

    # Back at the end, the list follows again.
    left = "log => log.scrollHeight - log.scrollTop - log.clientHeight"
    for _ in range(60):
        scroll(ada.page, 3000)
        if message(ada.page, "the end").count() and log(ada.page).evaluate(left) < 2:
            break
    say(lin, place, "last but one", "the very last")
    expect(message(ada.page, "the very last")).to_be_in_viewport()


def test_a_picture_that_loads_moves_nothing(server, people):
    # Past the worker a test could not hold the picture back.
    ada = people("ada", server.nodes[0], service_workers="block")
    ada.register()
    place = club(ada)
    ada.page.locator("input[type=file]").set_input_files({"name": "ridge.png", "mimeType": "image/png", "buffer": png(300, 200)})
    write(ada, "The ridge")
    say(ada, place, *story(4))
    held: list[Route] = []
    ada.page.route("**/attachments/**", lambda route: held.append(route))
    ada.page.reload()
    picture = message(ada.page, "The ridge").locator("img")
    expect(message(ada.page, "m3 ")).to_be_in_viewport()
    expect(picture).to_have_js_property("complete", False)
    ada.until(lambda: bool(held), True)
    before = rows(ada.page)
    for route in held:
        route.continue_()
    expect(picture).to_have_js_property("naturalWidth", 300)
    assert rows(ada.page) == before and "The" in before


def test_new_messages_lead_to_the_first_of_them(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    ada.go("/channels/@me")
    ids = say(lin, place, *story(200))
    ada.call("POST", f"/channels/{place['channel']}/messages/{ids[99]}/ack", {"token": None, "manual": True})

    # A window without the focus reads nothing, but the line has its place.
    ada.context.add_init_script("window.looks = false; document.hasFocus = () => window.looks;")
    acks: list[str] = []
    ada.page.on("websocket", lambda socket: socket.on("framesent", lambda frame: acks.extend(re.findall(r'"ack".*"message_id":"(\d+)"', frame))))
    ada.page.on("request", lambda request: acks.append(request.url.split("/")[-2]) if request.url.endswith("/ack") else None)
    ada.go(place["address"])
    expect(log(ada.page).get_by_text("New", exact=True)).to_be_visible()
    above = log(ada.page).locator("[data-row]", has_text="New")
    expect(above).to_contain_text("m100 ")
    ada.page.wait_for_timeout(1500)
    assert acks == []

    # With the focus, what shows is read, and not what lies further down.
    ada.page.evaluate("window.looks = true; window.dispatchEvent(new Event('focus'))")
    ada.until(lambda: bool(acks), True)
    assert 99 < ids.index(acks[-1]) < 150
    expect(above).to_contain_text("m100 ")

    # Who was led elsewhere by a link is led back to the first one.
    ada.go(f"{place['address']}/{ids[10]}")
    expect(message(ada.page, "m10 ").first).to_be_in_viewport()
    ada.page.get_by_role("button", name="new messages").click()
    expect(log(ada.page).get_by_text("New", exact=True)).to_be_in_viewport()


def test_a_jump_arrives_on_a_slow_machine(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    place = club(ada)
    ids = say(ada, place, *story(260))
    ada.context.new_cdp_session(ada.page).send("Emulation.setCPUThrottlingRate", {"rate": 4})
    asked: list[str] = []
    ada.page.on("request", lambda request: asked.append(request.url) if re.search("(around|before|after)=", request.url) else None)
    ada.go(f"{place['address']}/{ids[60]}")
    target = log(ada.page).locator(f"[data-message='{ids[60]}']")
    expect(target).to_be_in_viewport()
    ada.page.wait_for_timeout(600)
    stands = rows(ada.page)["m60"]
    ada.page.wait_for_timeout(1200)
    assert abs(rows(ada.page)["m60"] - stands) < 1
    assert len(set(asked)) == len(asked) <= 5, "nothing is loaded again and again"
    assert log(ada.page).locator("[data-row]").count() <= 200


def test_the_place_is_kept(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    place = club(ada)
    ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "other", "type": 0})
    say(ada, place, *story(150))
    ada.go(place["address"])
    expect(message(ada.page, "m149 ")).to_be_in_viewport()
    scroll(ada.page, -2500)
    ada.page.wait_for_timeout(300)
    before = rows(ada.page)
    ada.page.get_by_role("link", name="other").click()
    expect(ada.page.get_by_text("This is the start of other")).to_be_visible()
    ada.page.get_by_role("link", name="tour").click()
    for step in ("came back", "loaded the page anew"):
        held = next(iter(before))
        expect(message(ada.page, f"{held} ").first).to_be_in_viewport()
        ada.page.wait_for_timeout(400)
        after = rows(ada.page)
        assert after.keys() == before.keys() and all(abs(after[key] - before[key]) < 2 for key in before), step
        ada.page.reload()


# Mimics a browser that translates a page: each text gets two elements around it, again and again.
TRANSLATE = """() => {
  const wrap = () => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = [];
    while (texts.nextNode()) {
      const { parentElement, nodeValue } = texts.currentNode;
      if (nodeValue.trim() && !parentElement.closest("font, textarea, script")) found.push(texts.currentNode);
    }
    for (const text of found) {
      const [outer, inner] = [document.createElement("font"), document.createElement("font")];
      inner.textContent = text.nodeValue;
      outer.append(inner);
      text.replaceWith(outer);
    }
  };
  wrap();
  new MutationObserver(wrap).observe(document.body, { childList: true, subtree: true, characterData: true });
}"""


def test_it_lives_through_a_translation(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    first, second = say(lin, place, "one **two** three ||four||", "to be deleted")
    expect(message(ada.page, "to be deleted")).to_be_visible()
    ada.page.evaluate(TRANSLATE)
    lin.call("PATCH", f"/channels/{place['channel']}/messages/{first}", {"content": "five *six* seven ||eight||"})
    lin.call("POST", f"/channels/{place['channel']}/typing")
    expect(ada.page.get_by_text(f"{lin.name} is typing")).to_be_visible()
    lin.call("PUT", f"/channels/{place['channel']}/messages/{first}/reactions/%F0%9F%91%8D/@me")
    lin.call("DELETE", f"/channels/{place['channel']}/messages/{second}")
    expect(message(ada.page, "to be deleted")).to_have_count(0)
    edited = message(ada.page, "five six seven")
    expect(edited).not_to_contain_text("two")
    edited.get_by_role("button", name="👍, ").click()
    edited.get_by_role("button", name="Show spoiler").click()
    write(ada, "still here")
    ada.page.get_by_role("button", name="Members").first.click()
    ada.go("/channels/@me")


def test_the_emoji_picker_shows_the_tab_that_was_pressed_last(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    place = club(ada)
    ada.page.get_by_role("button", name="Emoji").click()
    # All within one turn of the page, before anything was drawn.
    ada.page.get_by_role("tab", name="Flags").wait_for()
    ada.page.evaluate("""() => { for (let round = 0; round < 5; round += 1)
        for (const tab of document.querySelectorAll(".emoji [role=tab]")) tab.click(); }""")
    expect(ada.page.get_by_role("tab", name="Flags")).to_have_attribute("aria-selected", "true")
    expect(ada.page.get_by_role("button", name="chequered flag")).to_be_visible()
    ada.page.get_by_role("searchbox", name="Search emoji").fill("daumen hoch")
    ada.page.keyboard.press("Enter")
    expect(field(ada.page)).to_have_value("👍")
    field(ada.page).press("Enter")
    expect(message(ada.page, "👍")).not_to_have_class(re.compile("waits"))
    ada.until(lambda: sent(ada, place), ["👍"])


def test_files_go_out_and_come_in(server, people, tmp_path):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    lin.go(place["address"])
    (tmp_path / "ridge.png").write_bytes(png(640, 360))
    (tmp_path / "valley.png").write_bytes(png(360, 640))
    with open(tmp_path / "large.bin", "wb") as large:
        large.truncate(26 << 20)
    ada.page.locator("input[type=file]").set_input_files([tmp_path / name for name in ("large.bin", "ridge.png", "valley.png")])
    expect(ada.page.get_by_role("alert")).to_contain_text("large.bin is too large")
    ada.page.get_by_role("button", name="Edit ridge.png").click()
    ada.page.get_by_label("Description").fill("The ridge at noon")
    ada.page.get_by_role("button", name="Save").click()
    field(ada.page).fill("Two pictures")
    field(ada.page).press("Enter")
    came = message(lin.page, "Two pictures")
    came.get_by_role("button", name="The ridge at noon").click()
    viewer = lin.page.get_by_role("dialog", name="The ridge at noon")
    expect(viewer.get_by_role("img", name="The ridge at noon")).to_be_visible()
    lin.check_access("viewer")
    lin.page.keyboard.press("ArrowRight")
    expect(lin.page.get_by_role("dialog", name="valley.png")).to_contain_text("2 of 2")
    lin.page.keyboard.press("Escape")
    expect(lin.page.get_by_role("dialog")).to_have_count(0)


def test_a_photo_stands_upright_and_tells_nothing(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    club(ada)
    drawn = ada.page.evaluate(
        """() => {
            const canvas = Object.assign(document.createElement("canvas"), { width: 200, height: 100 });
            return canvas.toDataURL("image/jpeg").split(",")[1];
        }"""
    )
    photo = as_from_a_camera(base64.b64decode(drawn), b"47.3 N 11.4 E\0")
    ada.page.locator("input[type=file]").set_input_files({"name": "hut.jpg", "mimeType": "image/jpeg", "buffer": photo})
    write(ada, "The hut")
    shown = message(ada.page, "The hut").locator("img")
    expect(shown).to_have_js_property("naturalHeight", 200)
    box = shown.bounding_box()
    assert box["height"] > box["width"], "its place was kept upright, too"
    kept = shown.evaluate("async (img) => [...new Uint8Array(await (await fetch(img.src)).arrayBuffer())]")
    assert b"47.3" in photo and b"47.3" not in bytes(kept)


def test_the_tools_of_a_message_come_to_a_resting_pointer(server, people):
    """The message takes the place of the one that was on its way, under a pointer that does not move."""
    ada = people("ada", server.nodes[0])
    ada.register()
    club(ada)
    expect(ada.page.get_by_text("Club is ready")).to_be_visible()
    ada.page.wait_for_function("() => navigator.serviceWorker.controller !== null")
    ada.line.cut()
    field(ada.page).fill("soon there")
    field(ada.page).press("Enter")
    waiting = message(ada.page, "soon there")
    expect(waiting).to_have_class(re.compile("waits"))
    waiting.hover()
    ada.line.mend()
    expect(waiting.get_by_role("button", name="Edit")).to_be_visible()


def test_all_of_it_by_keyboard(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    say(lin, place, "first", "second")
    expect(message(ada.page, "second")).to_be_visible()
    write(ada, "mine")
    # Arrow up in the empty field edits the last one of one's own.
    ada.page.keyboard.press("ArrowUp")
    expect(ada.page.get_by_role("textbox", name="Edit message")).to_be_focused()
    ada.page.keyboard.type(", changed")
    ada.page.keyboard.press("Enter")
    expect(message(ada.page, "mine, changed")).to_contain_text("edited")
    # From message to message: R answers, + reacts.
    log(ada.page).focus()
    ada.page.keyboard.press("ArrowUp")
    ada.page.keyboard.press("ArrowUp")
    expect(message(ada.page, "second")).to_be_focused()
    ada.page.keyboard.press("r")
    ada.page.keyboard.type("an answer")
    ada.page.keyboard.press("Enter")
    answer = message(ada.page, "an answer")
    expect(answer).not_to_have_class(re.compile("waits"))
    expect(answer.get_by_role("button", name="second")).to_be_visible()
    answer.focus()
    ada.page.keyboard.press("+")
    ada.page.get_by_role("searchbox", name="Search emoji").fill("mountain")
    ada.page.keyboard.press("Enter")
    expect(message(lin.go(place["address"]), "an answer").get_by_role("button", name=re.compile("1 reaction"))).to_be_visible()
    ada.check_access("channel")
    ada.page.evaluate("document.documentElement.dataset.theme = 'dark'")
    ada.check_access("channel, dark")


def test_a_phone(server, people):
    ada = people("ada", server.nodes[0], viewport={"width": 360, "height": 740}, has_touch=True, is_mobile=True)
    ada.register()
    place = club(ada)
    say(ada, place, "hold me")
    sizes = ada.page.evaluate("[...document.querySelectorAll('textarea, input:not([type=file])')].map((one) => parseFloat(getComputedStyle(one).fontSize))")
    assert min(sizes) >= 16, "smaller letters make iOS zoom in"
    assert "interactive-widget=resizes-content" in ada.page.locator("meta[name=viewport]").get_attribute("content")
    # iOS lays its keyboard over the page and says only how much of it can still be seen.
    cover = """(height) => {
        Object.defineProperty(visualViewport, "height", { configurable: true, value: height });
        visualViewport.dispatchEvent(new Event("resize"));
    }"""
    ada.page.evaluate(cover, 400)
    lowest = field(ada.page).bounding_box()
    assert lowest["y"] + lowest["height"] <= 400, "the keyboard covers the field"
    ada.page.evaluate(cover, 740)
    box = message(ada.page, "hold me").get_by_text("hold me").bounding_box()
    finger = ada.context.new_cdp_session(ada.page)
    point = {"x": box["x"] + 20, "y": box["y"] + 10}
    finger.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [point]})
    expect(ada.page.get_by_role("menuitem", name="Delete")).to_be_visible()
    finger.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    ada.page.get_by_role("menuitem", name="Delete").click()
    ada.page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(message(ada.page, "hold me")).to_have_count(0)
    ada.check_access("channel on a phone")


def test_the_count_in_the_title_leads_to_its_message(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1], bare=True)
    for person in (ada, lin):
        person.register()
    guild = lin.call("POST", "/guilds", {"name": "Club"})["id"]
    general = lin.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    hut, secret = (lin.call("POST", f"/guilds/{guild}/channels", {"name": name, "type": 0})["id"] for name in ("hut", "secret"))
    ada.call("POST", f"/invites/{lin.call('POST', f'/channels/{general}/invites', {})['code']}", {})
    page = ada.go(f"/channels/{guild}/{general}")
    expect(log(page)).to_be_visible()
    call = f"<@{ada.call('GET', '/users/@me')['id']}> look"
    _, regretted = say(lin, {"channel": hut}, call, call)
    say(lin, {"channel": secret}, call)
    expect(page).to_have_title(re.compile(r"^\(3\) "))
    lin.call("DELETE", f"/channels/{hut}/messages/{regretted}")
    lin.call("PUT", f"/channels/{secret}/permissions/{guild}", {"type": 0, "allow": "0", "deny": str(1 << 10)})
    expect(page).to_have_title(re.compile(r"^\(1\) "))
    page.get_by_role("link", name="hut").click()
    expect(message(page, "look")).to_be_in_viewport()
    expect(page).to_have_title(re.compile("^hut"))


def test_a_page_that_slept_in_plain_sight_fills_up(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1], bare=True)
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    write(ada, "Good night")
    ada.line.stall()
    say(lin, place, "Good morning")
    # The clock leaps, and the browser tells of nothing.
    with ada.page.expect_websocket():
        ada.page.evaluate("() => { const { now } = Date; Date.now = () => now() + 60_000; }")
        expect(ada.page.get_by_text("Cannot reach the server.")).to_be_visible()
        ada.line.flow()
    expect(message(ada.page, "Good morning")).to_be_in_viewport()


def test_controls_and_a_busy_channel_speak_to_screen_readers(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1], bare=True)
    for person in (ada, lin):
        person.register()
    place = club(ada, lin)
    say(lin, place, "first")
    message(ada.page, "first").focus()
    for name, keys in {"Add reaction": "+", "Reply": "R", "Forward": "F", "Search messages": "Control+F"}.items():
        expect(ada.page.get_by_role("button", name=name)).to_have_attribute("aria-keyshortcuts", keys)
    spoken = ada.page.locator("[aria-live=polite]", has_text=f"{lin.name}: more")
    ada.until(lambda: say(lin, place, "more") and spoken.count(), 1)


def test_a_jump_to_a_day(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    say(ada, club(ada), *story(40))
    message(ada.page, "m39 ").click(button="right")
    # The arrows lead to the rare items and back.
    more, to_day = (ada.page.get_by_role("menuitem", name=name) for name in ("More", "Jump to date"))
    expect(more).to_be_visible()
    expect(to_day).to_have_count(0)
    more.press("ArrowRight")
    expect(to_day).to_be_focused()
    ada.page.keyboard.press("ArrowLeft")
    expect(more).to_be_focused()
    more.click()
    to_day.click()
    ada.page.get_by_label("Date", exact=True).fill("2020-01-01")
    ada.page.get_by_role("button", name="Jump", exact=True).click()
    expect(message(ada.page, "m0")).to_be_in_viewport()


def test_enter_picks_an_emoji_whose_name_comes_late(server, people):
    # Past the worker a test could not hold the names back.
    ada = people("ada", server.nodes[0], service_workers="block")
    ada.register()
    held: list[Route] = []
    ada.page.route("**/emoji-names-*", lambda route: held.append(route))
    club(ada)
    ada.page.get_by_role("button", name="Emoji").click()
    ada.page.get_by_role("searchbox", name="Search emoji").fill("thumbs up")
    ada.page.keyboard.press("Enter")
    ada.until(lambda: len(held), 1)
    held[0].continue_()
    expect(field(ada.page)).to_have_value("👍")


def test_a_message_that_cannot_be_drawn_fails_alone(server, people):
    ada = people("ada", server.nodes[0])
    ada.context.add_init_script("""{
        const { parse } = JSON;
        JSON.parse = (text) => parse(text, (_, value) => (value?.content === "odd" ? { ...value, attachments: [null] } : value));
    }""")
    ada.register()
    guild = club(ada)["guild"]
    other = ada.call("POST", f"/guilds/{guild}/channels", {"name": "other", "type": 0})["id"]
    say(ada, {"channel": other}, "sound", "odd")
    ada.page.get_by_role("link", name="other").click()
    expect(message(ada.page, "This part of the page could not be shown")).to_be_visible()
    expect(message(ada.page, "sound")).to_be_visible()
    write(ada, "still here")
    ada.problems[:] = [problem for problem in ada.problems if "TypeError" not in problem]


def test_a_message_waits_in_sight_in_a_channel_that_did_not_load(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    other = ada.call("POST", f"/guilds/{club(ada)['guild']}/channels", {"name": "other", "type": 0})["id"]
    say(ada, {"channel": other}, "earlier")
    expect(ada.page.get_by_role("link", name="other")).to_be_visible()
    ada.page.wait_for_function("() => navigator.serviceWorker.controller !== null")
    ada.set_offline(True)
    ada.page.get_by_role("link", name="other").click()
    expect(ada.page.get_by_text("Could not load messages")).to_be_visible()
    field(ada.page).fill("later")
    field(ada.page).press("Enter")
    expect(message(ada.page, "later")).to_have_class(re.compile("waits"))
    ada.set_offline(False)
    expect(log(ada.page).locator("[data-message] .text")).to_have_text(["earlier", "later"])
