"""An owner imports XP and commands from files."""

import json

from playwright.sync_api import expect
from support.database import sql
from support.settings import look, owner, press


def choose(page, name, content):
    page.locator(".plugin-import input[type=file]").set_input_files({"name": name, "mimeType": "text/plain", "buffer": content})


def test_a_leaderboard_of_50_000_is_previewed_and_imported_once(server, people):
    ada, guild, _ = owner(server, people)
    page = ada.go(f"/channels/{guild}/settings/plugins/levels")
    choose(page, "levels.csv", b"id;xp\r\n412345678901234567;5\r\n4,12346E+17;6")
    expect(page.get_by_role("alert")).to_contain_text("levels.csv, line 3: A spreadsheet has rounded")
    players = [{"id": str(412345678901234567 + n), "username": f"climber{n}", "xp": n, "level": 1} for n in range(50_000)]
    file = json.dumps({"page": 0, "players": players}).encode()
    choose(page, "mee6.json", file)
    expect(page.get_by_text("50,000 of 50,000 would change")).to_be_visible()
    expect(page.get_by_role("row").nth(1)).to_contain_text("climber49999")
    page.get_by_role("button", name="Cancel").scroll_into_view_if_needed()
    look(ada, "plugin-import")
    press(page, "Import")
    expect(page.get_by_text("Imported. Changed: 50,000.")).to_be_visible()
    choose(page, "mee6.json", file)
    expect(page.locator("output").filter(has_text="would change")).to_have_text("0 of 50,000 would change.")


def test_the_page_shows_the_numbers_that_still_wait(server, people):
    ada, guild, _ = owner(server, people)
    ada.call("PATCH", f"/guilds/{guild}/plugins/levels", {"enabled": True, "settings": {}})
    sql(server, f"ALTER TABLE plugin_data ADD CONSTRAINT held CHECK (guild_id <> {guild}) NOT VALID")
    try:
        page = ada.go(f"/channels/{guild}/settings/plugins/levels")
        choose(page, "levels.csv", b"id,xp\n412345678901234567,5\n412345678901234568,6")
        press(page, "Import")
        expect(page.get_by_text("Still being stored: 2.")).to_be_visible()
    finally:
        sql(server, "ALTER TABLE plugin_data DROP CONSTRAINT held")
    expect(page.get_by_text("Still being stored")).to_have_count(0, timeout=60_000)


def test_a_thousand_commands_are_imported_folded_and_searched(server, people):
    ada, guild, _ = owner(server, people)
    page = ada.go(f"/channels/{guild}/settings/plugins/custom-commands")
    lines = ["Command;Response", *(f"!c{n};Café für {n} €" for n in range(1001))]
    choose(page, "commands.csv", "\r\n".join(lines).encode("cp1252"))
    expect(page.get_by_role("alert")).to_contain_text("Choose Windows-1252")
    page.get_by_label("Encoding").select_option("windows-1252")
    expect(page.get_by_role("alert")).to_contain_text("at most 1,000")
    choose(page, "commands.csv", "\r\n".join(lines[:-1]).encode("cp1252"))
    expect(page.get_by_role("alert")).to_contain_text("Choose Windows-1252")
    page.get_by_label("Encoding").select_option("windows-1252")
    look(ada, "plugin-import-encoding")
    press(page, "Add to the form")
    expect(page.locator(".plugin-item")).to_have_count(25)
    search, response = page.get_by_role("searchbox", name="Search in Commands"), page.get_by_role("textbox", name="Response")
    search.fill("!C777")
    press(page, "!c777 · Café für 777 €")
    response.fill("")
    press(page, "!c777")
    search.fill("!c99")
    # Saving opens the wrong row, although the search hides it.
    press(page, "Save and turn on")
    expect(response).to_be_focused()
    response.fill("Changed")
    look(ada, "plugin-long-list")
    press(page, "Save and turn on")
    expect(page.locator(".unsaved")).to_have_count(0)
    saved = next(one for one in ada.call("GET", f"/guilds/{guild}/plugins") if one["id"] == "custom-commands")["settings"]["commands"]
    assert [one["response"] for one in saved] == ["Changed" if n == 777 else f"Café für {n} €" for n in range(1000)]
