"""An owner publishes a forum, a member is told so and withholds their name, and a visitor reads it without scripts."""

import json
import os
from urllib.request import Request, urlopen

import pytest
from playwright.sync_api import expect
from support.pictures import png

QUESTION = """My stove **hisses** but does not light above 2,000 m. I followed https://example.org/manuals/a-very-long-address-of-a-manual-for-stoves.
- new cartridge
- dry igniter
```
valve: open, pressure: 0.8 bar, temperature: -4 C, and a line that is wider than a phone
```"""


@pytest.fixture
def allowed(server):
    def switch(value):
        body = json.dumps({"key": "public_pages.enabled", "value": value}).encode()
        urlopen(Request(f"{server.nodes[0].admin_url}/admin/v1/settings", body, {"X-Flux-Admin": "1"})).close()

    switch("on")
    yield
    switch("off")


def inspect(person, screen):
    """PICTURES=1 also leaves pictures."""
    person.check_access(screen)
    if os.environ.get("PICTURES"):
        person.picture(screen)


@pytest.mark.parametrize("changed", ["during the request", "after its failure"])
def test_no_retry_publishes_history_that_was_deselected(server, people, allowed, changed):
    ada, held = people("ada", server.nodes[0]), []
    ada.register()
    guild = ada.call("POST", "/guilds", {"name": "Hut Club"})["id"]
    forum = ada.call("POST", f"/guilds/{guild}/channels", {"name": "gear-help", "type": 15})["id"]
    page = ada.go(f"/channels/{guild}/settings/channels/{forum}")
    history, retry = page.get_by_role("switch", name="Include earlier messages"), page.get_by_role("button", name="Try again")
    history.check()
    page.route(f"**/api/v10/channels/{forum}/*", lambda route: route.continue_() if route.request.method == "GET" else held.append(route))
    page.get_by_role("button", name="Publish channel").click()
    ada.until(lambda: len(held), 1)
    if changed == "during the request":
        history.uncheck()
    held[0].fulfill(status=500, body="{}")
    if changed == "after its failure":
        retry.wait_for()
        history.uncheck()
    page.locator(".toast:visible").wait_for()
    assert retry.count() == 0


def test_a_forum_is_published_and_read(server, people, allowed):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1], viewport={"width": 390, "height": 800})
    ada.register()
    lin.register()
    guild = ada.call("POST", "/guilds", {"name": "Hut Club"})["id"]
    made = ada.call("POST", f"/guilds/{guild}/channels", {"name": "gear-help", "type": 15, "topic": "Ask about gear.", "available_tags": [{"name": "Stoves"}]})
    forum = made["id"]
    lin.call("POST", f"/invites/{ada.call('POST', f'/channels/{forum}/invites', {})['code']}", {})

    page = ada.go(f"/channels/{guild}/settings/channels/{forum}")
    expect(page.get_by_role("switch", name="Include earlier messages")).not_to_be_checked()
    page.get_by_role("switch", name="Show a Join button").check()
    page.get_by_role("button", name="Publish channel").click()
    expect(page.get_by_role("button", name="Unpublish")).to_be_visible()
    inspect(ada, "publication")

    body = {"name": "Stove will not light in the cold", "applied_tags": [made["available_tags"][0]["id"]], "message": {"content": QUESTION}}
    post = lin.call("POST", f"/channels/{forum}/threads", body)["id"]
    lin.go(f"/channels/{guild}/{forum}").get_by_role("button", name="New post").click()
    expect(lin.page.get_by_role("note").filter(has_text="This channel is public.")).to_be_visible()
    inspect(lin, "public-post-form")
    lin.go(f"/channels/{guild}/{post}")
    notice = lin.page.get_by_role("note").filter(has_text="This channel is public.")
    expect(notice).to_be_visible()
    inspect(lin, "public-notice")
    lin.page.get_by_role("textbox", name="Message").fill("It is fine at home.")
    lin.page.keyboard.press("Control+Enter")
    lin.until(lambda: len(lin.call("GET", f"/channels/{post}/messages")), 2)
    notice.get_by_role("link", name="Hide my name").click()
    lin.page.get_by_role("switch", name="Hide my name on public pages").check()
    lin.until(lambda: lin.call("GET", "/users/@me/settings").get("hide_public_name"), True)
    answer = ada.call("POST", f"/channels/{post}/messages", {"content": "Butane does not boil there. Use ||propane||.", "message_reference": {"message_id": post}})
    lin.call("PUT", f"/channels/{post}/answer", {"message_id": answer["id"]})
    page = ada.go(f"/channels/{guild}/{post}")
    page.locator("input[type=file]").first.set_input_files({"name": "cartridge.png", "mimeType": "image/png", "buffer": png(900, 400)})
    page.get_by_role("textbox", name="Message").press("Enter")
    ada.until(lambda: len(ada.call("GET", f"/channels/{post}/messages")), 4)

    # The service worker leaves public pages to the server.
    page.evaluate("navigator.serviceWorker.ready.then(() => {})")
    page.goto(f"/public/{forum}")
    expect(page.get_by_role("link", name="Atom feed")).to_be_visible()

    for width, theme in (390, "light"), (390, "dark"), (1280, "light"), (1280, "dark"):
        looks = {"viewport": {"width": width, "height": 1100}, "color_scheme": theme}
        visitor = people(f"visitor-{width}-{theme}", server.nodes[-1], java_script_enabled=False, **looks)
        visitor.page.goto(f"/public/{forum}")
        visitor.page.get_by_role("link", name="Stove will not light in the cold").click()
        expect(visitor.page.get_by_role("article").first).to_contain_text("Anonymous")
        expect(visitor.page.get_by_role("article").nth(1)).to_contain_text("Butane does not boil")
        assert visitor.page.get_by_role("link", name="Join").get_attribute("href").startswith("/invite/")
        assert visitor.page.locator("main").bounding_box()["width"] == min(width, 760), "the style sheet is not applied"
        if os.environ.get("PICTURES"):
            visitor.picture("public-post")
        # axe is a script.
        page.set_viewport_size(looks["viewport"])
        page.emulate_media(color_scheme=theme)
        for screen, address in ("public-list", f"/public/{forum}"), ("public-post", visitor.page.url):
            page.goto(address)
            inspect(ada, f"{screen}-{width}-{theme}")
            assert page.evaluate("document.documentElement.scrollWidth") <= width

    page = ada.go(f"/channels/{guild}/{forum}")
    lin.go(f"/channels/{guild}/{post}")
    expect(notice).to_contain_text("Your name is hidden")
    page.get_by_role("link", name="gear-help").first.click(button="right")
    page.get_by_role("menuitem", name="More").click()
    page.get_by_role("menuitem", name="Public page").click()
    expect(page.get_by_role("switch", name="Show a Join button")).to_be_checked()
    inspect(ada, "publication-dialog")
    page.get_by_role("button", name="Unpublish").click()
    expect(notice).to_be_hidden()
    assert visitor.page.reload().status == 404
