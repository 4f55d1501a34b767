"""What a browser keeps of a deleted picture, and of an account whose login is over."""

import pytest
from playwright.sync_api import expect
from support import scenes
from support.chat import field, log, message
from support.menus import item
from support.people import PASSWORD, PLAIN, Person
from support.phone import PHONE, hold
from support.pictures import png

scene = scenes.scene

STORED = """async () => {
    const result = (request) => new Promise((done) => { request.onsuccess = request.onerror = () => done(request.result); });
    let all = JSON.stringify([{ ...localStorage }, { ...sessionStorage }]);
    for (const { name } of await indexedDB.databases()) {
        const opening = indexedDB.open(name);
        opening.onupgradeneeded = () => opening.transaction.abort();
        const database = await result(opening);
        const stores = [...(database?.objectStoreNames ?? [])];
        const reads = stores.map((store) => result(database.transaction(store).objectStore(store).getAll()));
        database?.close();
        all += name + JSON.stringify(await Promise.all(reads));
    }
    for (const name of await caches.keys()) for (const { url } of await (await caches.open(name)).keys()) all += url;
    return all;
}"""
IS_CACHED = "(url) => fetch(url, { cache: 'only-if-cached', mode: 'same-origin' }).then((got) => got.ok, () => false)"
NOTICE = "Your drafts and unsent messages were deleted"
# Too long to follow the account, so it is only on its device.
DRAFT = "half a thought" * 600


def stored(person: Person, *texts: str) -> list[str]:
    everything = person.page.evaluate(STORED)
    return [text for text in texts if text in everything]


def show_picture(reader: Person, author: Person, place: dict) -> tuple[dict, str]:
    """Returns the message, and the address from which the reader has loaded its picture."""
    reader.until(lambda: reader.page.evaluate("navigator.serviceWorker.controller !== null"), True)
    sent = author.page.evaluate(
        """([channel, bytes]) => {
            const body = new FormData();
            body.set("files[0]", new Blob([new Uint8Array(bytes)]), "hut.png");
            return fetch(`/api/v10/channels/${channel}/messages`, { method: "POST", body }).then((got) => got.json());
        }""",
        [place["channel"], list(png(600, 400))],
    )
    return sent, log(reader.page).locator(".picture.there img").evaluate("(one) => one.currentSrc")


def write_draft(person: Person) -> None:
    field(person.page).fill(DRAFT)
    person.until(lambda: len(person.kept("drafts")), 1)


def log_in(person: Person) -> None:
    person.page.get_by_label("Username or email").fill(person.name)
    person.page.get_by_label("Password", exact=True).fill(PASSWORD)
    person.page.keyboard.press("Enter")


@pytest.mark.gate
def test_a_picture_is_in_no_cache_and_goes_with_its_message(scene):
    ada, ben, place = scene()
    sent, address = show_picture(ada, ben, place)
    file = sent["attachments"][0]["id"]
    ada.until(lambda: stored(ada, file), [file])
    download = address.split("?")[0]
    ada.page.evaluate("(url) => fetch(url).then((got) => got.blob())", download)
    assert not ada.page.evaluate(IS_CACHED, address) and not ada.page.evaluate(IS_CACHED, download)
    ben.call("DELETE", f"/channels/{place['channel']}/messages/{sent['id']}")
    ada.until(lambda: stored(ada, file), [])


def test_a_copied_link_opens_without_a_login(scene, server, people):
    ada, ben, place = scene("navigator.clipboard.writeText = async (text) => { window.copied = text; }", **PHONE)
    show_picture(ada, ben, place)
    hold(ada.page, log(ada.page).locator(".picture.there"))
    item(ada.page, "Copy link").tap()
    link = ada.page.wait_for_function("() => window.copied").json_value()
    stranger = people("cy", server.nodes[0]).go(PLAIN)
    statuses = [stranger.evaluate("(url) => fetch(url).then((got) => got.status)", url) for url in (link, link.split("?")[0])]
    assert statuses == [200, 404]


@pytest.mark.gate
def test_a_logout_asks_first_and_leaves_nothing(scene):
    ada, ben, place = scene()
    page, me = ada.page, ada.call("GET", "/users/@me")["id"]
    show_picture(ada, ben, place)
    avatar = "/embed/avatars/0.png"
    page.evaluate("(url) => fetch(url).then((got) => got.blob())", avatar)
    assert page.evaluate(IS_CACHED, avatar)
    write_draft(ada)
    other = ada.tab(place["address"])
    expect(field(other)).to_have_value(DRAFT)
    page.bring_to_front()
    page.get_by_role("link", name="Settings", exact=True).click()
    dialog = page.get_by_role("dialog", name="Delete what you have not sent?")
    for answer in ("Cancel", "Log out"):
        assert stored(ada, "half a thought")
        page.get_by_role("button", name="Log out").click()
        dialog.get_by_role("button", name=answer).click()
    expect(other.get_by_role("heading", name="Welcome back")).to_be_visible()
    other.close(run_before_unload=True)
    ada.until(lambda: stored(ada, me, ada.name, place["guild"], place["channel"], "half a thought", "good evening"), [])
    ada.until(lambda: page.evaluate(IS_CACHED, avatar), False)
    assert stored(ada, "flux-look")


def test_a_logout_does_not_warn_of_a_draft_that_the_account_has(scene):
    ada, _, place = scene()
    ada.call("PUT", f"/users/@me/drafts/{place['channel']}", {"content": "From the phone"})
    expect(field(ada.page)).to_have_value("From the phone")
    ada.until(lambda: len(ada.kept("drafts")), 1)
    ada.page.get_by_role("link", name="Settings", exact=True).click()
    ada.page.get_by_role("button", name="Log out").click()
    expect(ada.page.get_by_role("heading", name="Welcome back")).to_be_visible()
    ada.until(lambda: stored(ada, "flux.ended", "From the phone"), [])
    expect(ada.page.get_by_text(NOTICE)).to_have_count(0)


def test_a_question_that_nobody_answers_does_not_keep_the_login(scene):
    ada, _, _ = scene()
    write_draft(ada)
    ada.page.clock.install()
    ada.page.get_by_role("link", name="Settings", exact=True).click()
    ada.page.get_by_role("button", name="Log out").click()
    expect(ada.page.get_by_role("dialog")).to_contain_text("logged out in a minute")
    ada.page.clock.fast_forward(60_000)
    expect(ada.page.get_by_text(NOTICE)).to_be_visible()


@pytest.mark.parametrize("when", ["online", "away"])
@pytest.mark.parametrize("how", ["password", "deletion"])
def test_a_login_that_was_ended_elsewhere_leaves_nothing_and_says_so(scene, server, people, how, when):
    _, ben, place = scene()
    me = ben.call("GET", "/users/@me")["id"]
    ben.go(place["address"])
    write_draft(ben)
    if when == "away":
        ben.go(PLAIN)
    phone = people("phone", server.nodes[0])
    phone.go(PLAIN)
    phone.call("POST", "/auth/login", {"login": ben.name, "password": PASSWORD})
    if how == "password":
        phone.call("PATCH", "/users/@me", {"password": PASSWORD, "new_password": "a staple and a battery"})
    else:
        phone.call("POST", "/users/@me/delete", {"password": PASSWORD})
    if when == "away":
        ben.go(place["address"])
    expect(ben.page.get_by_text(NOTICE)).to_be_visible()
    ben.until(lambda: stored(ben, me, ben.name, place["guild"], place["channel"], "half a thought", "good evening"), [])


def test_an_expired_login_keeps_only_what_was_not_sent(scene):
    ada, _, place = scene()
    ada.set_offline(True)
    field(ada.page).fill("on its way")
    field(ada.page).press("Enter")
    write_draft(ada)
    ada.context.clear_cookies()
    ada.page.evaluate("""() => {
        const login = JSON.parse(localStorage["flux.login"]);
        localStorage["flux.login"] = JSON.stringify({ ...login, until: login.until - 30 * 86_400_000 });
    }""")
    ada.set_offline(False)
    expect(ada.page.get_by_role("heading", name="Welcome back")).to_be_visible()
    ada.until(lambda: stored(ada, "flux.ended", "good evening", "on its way", "half a thought"), ["on its way", "half a thought"])
    log_in(ada)
    expect(field(ada.page)).to_have_value(DRAFT)
    expect(message(ada.page, "on its way")).to_be_visible()
    ada.until(lambda: ada.stored(place["channel"])[-1]["content"], "on its way")


def test_the_next_page_finishes_an_interrupted_logout(scene):
    ada, _, place = scene()
    write_draft(ada)
    ada.go(PLAIN)
    ada.call("POST", "/auth/logout", {})
    ada.page.evaluate("localStorage['flux.ended'] = localStorage['flux.login']; delete localStorage['flux.login']")
    ada.go("/")
    ada.until(lambda: stored(ada, "flux.ended", place["channel"], "half a thought"), [])
