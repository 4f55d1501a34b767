"""The search panel, and claiming the messages of an import."""

import subprocess

import pytest
from mocks.discord_export import author, channel, message, snowflake, write
from playwright.sync_api import expect
from support import scenes
from support.chat import say
from support.database import sql
from support.nodes import wait_for
from support.people import PASSWORD
from support.themes import check_still_themes

scene = scenes.scene
HIGHLIGHTS = "[...CSS.highlights.get('search') ?? []].map((r) => r.startContainer.data.slice(r.startOffset, r.endOffset))"


def open_panel(page):
    page.keyboard.press("Control+f")
    panel = page.get_by_role("complementary", name="Search messages")
    field = panel.get_by_role("searchbox")

    def search(text):
        field.fill(text)
        field.press("Enter")

    return panel, field, panel.locator(".search-hit"), search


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
    panel.get_by_role("option", name="Robert (robert)").click()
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


def test_the_panel_shows_what_was_understood(scene):
    ada, ben, place = scene()
    page, filler = ada.page, "and so on " * 80
    say(ben, place, "use rm -rf on it", "log in: failed", f"{filler} ||the secret|| Café 🎉 {filler}", "your kiln is cold")
    say(ada, place, "my kiln is hot")
    ada.call("PUT", f"/guilds/{place['guild']}/bans/{ben.call('GET', '/users/@me')['id']}", {})
    thread = ada.call("POST", f"/channels/{place['channel']}/threads", {"name": "Glazes", "type": 11})["id"]
    ada.call("POST", f"/channels/{thread}/messages", {"content": "a kiln for two"})
    ada.call("PATCH", f"/channels/{thread}", {"archived": True})
    page.reload()
    page.get_by_role("button", name="Search messages").wait_for()
    panel, field, hits, search = open_panel(page)

    field.fill(f"kiln from:{ben.name[:-1]}")
    panel.get_by_role("option", name=ben.name).wait_for()
    for key in "ArrowDown", "Enter", "Enter":
        page.keyboard.press(key)
    expect(hits).to_contain_text(["is cold"])
    page.keyboard.press("ArrowDown")
    expect(hits.get_by_role("link", name="Jump to #tour")).to_be_focused()
    page.keyboard.press("ArrowUp")
    expect(field).to_be_focused()

    search("kiln in:tour -from:me")
    expect(hits).to_have_count(1)
    check_still_themes(ada, "search filters")
    panel.get_by_role("button", name="Remove filter: Not from").click()
    expect(hits).to_have_count(3)
    expect(field).to_have_value("kiln in:tour")
    search("kiln in:glazes")
    expect(hits).to_contain_text(["for two"])
    expect(hits.get_by_text("Glazes")).to_have_count(1)
    expect(panel.get_by_role("listbox")).to_have_count(0)
    expect(panel.get_by_role("list", name="Active filters")).to_contain_text("Glazes")

    search("rm -rf")
    panel.get_by_role("button", name="instead of excluding it").click()
    expect(hits).to_contain_text(["use rm -rf"])
    search("log in: failed")
    expect(panel.get_by_role("alert")).to_have_text("“in: failed” was searched as text. Channel not found.")
    expect(hits).to_have_count(1)

    search("cafe 🎉")
    ada.until(lambda: page.evaluate(HIGHLIGHTS), ["Café", "🎉"])
    assert "secret" not in hits.inner_text() and len(hits.inner_text()) < 300
    search("faild")
    panel.get_by_role("button", name="Did you mean “failed”?").click()
    expect(hits).to_contain_text(["log in"])
    search("cold kiln zeppelin")
    panel.get_by_role("button", name="only some of the words").click()
    expect(panel).to_contain_text("only some of your words")
    expect(hits.first).to_contain_text("is cold")


def test_hits_of_all_places_lead_there(scene):
    ada, ben, place = scene()
    page = ada.page
    guild = ada.call("POST", "/guilds", {"name": "Pottery"})["id"]
    channel = ada.call("POST", f"/guilds/{guild}/channels", {"name": "wheel"})["id"]
    direct = ada.call("POST", "/users/@me/channels", {"recipient_id": ben.call("GET", "/users/@me")["id"]})["id"]
    for target, text in (place["channel"], "kiln here"), (channel, "kiln there"), (direct, "kiln for you"):
        ada.call("POST", f"/channels/{target}/messages", {"content": text})
    panel, _, hits, search = open_panel(page)
    search("kiln")
    expect(hits).to_contain_text(["kiln here"])
    panel.get_by_role("combobox", name="Search in").select_option(label="All DMs")
    expect(hits).to_contain_text(["kiln for you"])
    panel.get_by_role("combobox", name="Search in").select_option(label="Everywhere")
    for name, text in ("#wheel in Pottery", "kiln there"), ("conversation with", "kiln for you"):
        hits.get_by_role("link", name=f"Jump to {name}").click()
        expect(page.get_by_role("article").filter(has_text=text)).to_be_in_viewport()
        expect(hits).to_have_count(3)
    ada.call("DELETE", f"/guilds/{guild}", {"password": PASSWORD})
    expect(hits).to_have_count(2)


def test_a_search_goes_on_where_its_budget_ended(server, scene):
    ada, _, place = scene()
    channel = ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "old"})["id"]
    # One message an hour, of which only the oldest has the phrase.
    sql(server, f"""INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)
        SELECT {channel}, {channel} - (24001 - n) * {3_600_000 << 22}, n, 1, {ada.call("GET", "/users/@me")["id"]}, 0, 0, false, false,
            CASE n WHEN 1 THEN 'green tea' ELSE 'tea green' END FROM generate_series(1, 24000) n""")
    wait_for("the index", lambda: ada.call("GET", f"/channels/{channel}/messages/search?limit=1").get("doing_deep_historical_index") is False, 300, interval=1)
    panel, _, hits, search = open_panel(ada.page)
    search('"green tea"')
    expect(panel.get_by_role("status")).to_have_text("No results so far")
    expect(panel).to_contain_text("Only messages since")
    older, previous = (panel.get_by_role("button", name=name) for name in ("Search older messages", "Previous"))
    older.click()
    expect(hits).to_have_count(1)
    # The budget may end again just behind the oldest message.
    if older.count():
        older.click()
        expect(panel.get_by_role("status")).to_have_text("No more results")
        expect(older).to_have_count(0)
        previous.click()
        expect(hits).to_have_count(1)
    previous.click()
    expect(panel.get_by_role("status")).to_have_text("No results so far")


def test_a_search_is_retried_and_ends_with_its_login(scene):
    ada, ben, _ = scene(viewport={"width": 360, "height": 740})
    page = ada.page
    panel, field, hits, search = open_panel(page)
    field.wait_for()
    ada.set_offline(True)
    search("evening")
    expect(panel.get_by_role("alert")).to_have_text("Search failed: no connection to the server.")
    ada.set_offline(False)
    panel.get_by_role("button", name="Retry").click()
    hits.get_by_role("link", name="Jump to #tour").click()
    expect(panel).to_have_count(0)

    ada.call("POST", "/auth/logout", {})
    page.get_by_label("Username or email").fill(ben.name)
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Search messages").wait_for()
    page.go_back()
    page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    expect(panel).to_have_count(0)
    page.keyboard.press("Control+f")
    expect(field).to_have_value("")
