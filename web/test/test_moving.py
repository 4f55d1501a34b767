"""A move by bot token from a mock of Discord: the owner's part, the members' sign-in, and the bridge."""

import os
import re
import threading
from collections.abc import Iterator

import pytest
from mocks.discord_api import CONTENT_INTENT, MEMBERS_INTENT, Discord
from mocks.discord_export import author, channel, message, snowflake, write
from playwright.sync_api import Page, expect
from support.database import sql
from support.menus import press
from support.moving import import_export, look, promote
from support.nodes import ORIGIN, Node, serve
from support.people import PASSWORD, Person


class Club(Discord):
    """A guild in which Robert has written. Its messages can be read only while `readable` is set."""

    def __init__(self) -> None:
        super().__init__()
        self.wardens = self.add_role("Wardens")
        self.robert = self.add_member("robert", [self.wardens], nick="Rob")
        self.talk = self.add_channel("talk")
        self.add_message(self.talk, self.robert, "The footbridge is closed")
        self.readable = threading.Event()
        self.readable.set()
        self.instead = lambda request: "/messages?" in request.target and self.readable.wait() and None


@pytest.fixture
def club() -> Iterator[Club]:
    club = Club()
    yield club
    club.readable.set()
    club.stop()


@pytest.fixture
def node(club: Club) -> Iterator[Node]:
    server = serve(os.environ["FLUX"], 1, club.options)
    yield server.nodes[0]
    server.stop()


@pytest.fixture
def ada(node: Node, people) -> Person:
    """The server's administrator."""
    person = people("ada", node)
    person.make_account()
    promote(person, node)
    return person


def enter_token(page: Page, token: str) -> None:
    page.get_by_label("Bot token").fill(token)
    page.keyboard.press("Enter")


def move(owner: Person, club: Club) -> None:
    owner.call("POST", "/moves", {"token": club.token, "guild_id": club.id})
    owner.until(lambda: [one["state"] for one in owner.call("GET", "/moves")], ["done"])
    owner.call("DELETE", f"/moves/{club.id}")


def register(person: Person) -> None:
    person.page.get_by_role("textbox").first.fill(person.name)
    person.page.get_by_label("Password", exact=True).fill(PASSWORD)
    person.page.keyboard.press("Enter")


@pytest.mark.gate
def test_an_owner_moves_a_guild_in_the_browser(club, ada):
    club.readable.clear()
    page, addresses = ada.go(), []
    page.on("request", lambda request: addresses.append(request.url))
    page.get_by_role("button", name="Move from Discord").click()
    enter_token(page, club.token)
    expect(page.get_by_role("list", name="Found on Discord")).to_contain_text("1 channel")
    press(page, "Start the move")
    page.get_by_role("progressbar", name="Progress").wait_for()
    page.reload()
    press(page, "Show details")
    page.get_by_role("progressbar", name="Progress").wait_for()
    club.readable.set()
    expect(page.get_by_role("dialog")).to_contain_text("Old Club has movedComplete. Everything that was read on Discord is here.1 message")
    press(page, "Go to community")
    expect(page.get_by_role("article")).to_contain_text("The footbridge is closed")
    stored = page.evaluate("JSON.stringify([localStorage, sessionStorage])") + str(ada.context.storage_state(indexed_db=True))
    assert club.token not in stored + str(addresses)


def test_problems_a_cancelled_move_and_a_second_run(club, node, ada, people):
    ben = people("ben", node)
    ben.register()
    ben.page.set_viewport_size({"width": 360, "height": 640})
    ben.page.get_by_role("button", name="Start from a template").wait_for()
    ben.page.mouse.move(180, 300)
    ben.page.mouse.wheel(0, 2000)
    expect(ben.page.get_by_role("main").get_by_role("link", name="Settings")).to_be_in_viewport()
    ben.page.get_by_role("button", name="Move from Discord").click()
    expect(ben.page.get_by_role("dialog")).to_contain_text("Ask the person who runs it")

    page = ada.go()
    page.get_by_role("button", name="Move from Discord").click()
    enter_token(page, "x" * 70)
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("token")
    look(ada, "move-token")
    usual, club.instead = club.instead, lambda request: (200, []) if request.path.startswith("/users/@me/guilds") else None
    enter_token(page, club.token)
    expect(page.get_by_role("link", name="Invite the bot")).to_have_attribute("href", re.compile(f"client_id={club.bot['id']}"))
    look(ada, "move-invite")
    club.instead, club.flags = usual, CONTENT_INTENT
    press(page, "Check again")
    page.get_by_role("list", name="Found on Discord").wait_for()
    expect(page.get_by_role("region", name="Problems")).to_contain_text("Server Members")
    look(ada, "move-preview")
    club.readable.clear()
    press(page, "Start the move")
    page.get_by_text("Copying messages and files").wait_for()
    look(ada, "move-progress")
    press(page, "Stop the move")
    page.get_by_role("dialog", name="Stop the move?").get_by_role("button", name="Stop the move").click()
    expect(page.get_by_role("button", name="Show details")).to_have_count(0)
    assert ada.call("GET", "/moves") == []

    club.readable.set()
    page.get_by_role("button", name="Move from Discord").click()
    enter_token(page, club.token)
    press(page, "Start the move")
    page.get_by_role("button", name="Go to community").wait_for()
    expect(page.get_by_role("region", name="Problems")).to_contain_text("Server Members")
    expect(page.get_by_role("dialog")).to_contain_text("1 message")
    look(ada, "move-result")
    press(page, "Go to community")

    club.flags |= MEMBERS_INTENT
    club.add_message(club.talk, club.robert, "It is open again")
    press(page, "Community menu", "Add what is new on Discord")
    enter_token(page, club.token)
    page.get_by_text("This community is here already").wait_for()
    press(page, "Start the move", "Go to community")
    expect(page.get_by_role("article").locator(".text")).to_have_text(["The footbridge is closed", "It is open again"])


def test_a_missing_file_is_shown_and_comes_at_the_next_try(club, ada):
    url = club.add_message(club.talk, club.robert, "The map", {"map.txt": b"north"})["attachments"][0]["url"]
    file, page = club.files.pop(url), ada.go()
    club.guild["banner"] = "b" * 32
    club.instead = lambda request: (404, None) if request.path.startswith("/banners/") else None
    page.get_by_role("button", name="Move from Discord").click()
    enter_token(page, club.token)
    press(page, "Start the move")
    result = "1 image of the community, its roles or its events is missing.#talk1 file is missing"
    expect(page.get_by_role("region", name="Result of the check")).to_have_text(result)
    look(ada, "move-incomplete")
    press(page, "Check again")
    expect(page.get_by_role("dialog")).to_contain_text("Checking…")
    expect(page.get_by_role("dialog")).to_contain_text("Some things are missing.")
    club.files[url], club.instead = file, lambda request: None
    press(page, "Try again")
    enter_token(page, club.token)
    press(page, "Start the move")
    expect(page.get_by_role("dialog")).to_contain_text("Complete. Everything that was read on Discord is here.2 messages")
    press(page, "Go to community", "Community menu", "Add what is new on Discord", "Check again")
    expect(page.get_by_role("dialog")).to_contain_text("Complete.")


def test_a_lost_override_is_left_to_the_owner(club, node, ada):
    club.channels[club.talk]["permission_overwrites"] = [{"id": club.wardens, "type": 0, "allow": "64", "deny": "0"}]
    page = ada.go()
    page.get_by_role("button", name="Move from Discord").click()
    enter_token(page, club.token)
    press(page, "Start the move")
    expect(page.get_by_role("dialog")).to_contain_text("Complete.")
    sql(node.cluster, f"DELETE FROM overwrites WHERE channel_id = {club.talk}")
    press(page, "Check again")
    expect(page.get_by_role("dialog")).to_contain_text("Set missing overrides")
    expect(page.get_by_role("button", name="Try again")).to_have_count(0)


def test_a_visitor_signs_in_with_discord_and_gets_what_was_theirs(club, node, ada, people):
    move(ada, club)
    page = ada.go(f"/channels/{club.id}/settings/import")
    expect(page.get_by_role("textbox", name="Application ID")).to_have_value(club.bot["id"])
    expect(page.get_by_role("textbox", name="Redirect address")).to_have_value(f"{ORIGIN}/move")
    look(ada, "import-sign-in")

    rob = people("rob", node)
    rob.line.media = club.server.server_port
    page = rob.go(f"/move#access_token={club.sign_in(club.robert)}&state=1")
    expect(page.get_by_role("alert")).to_contain_text("not started in this tab")
    assert page.url == f"{ORIGIN}/move"
    page = rob.go(ada.page.get_by_role("textbox", name="Link for members").input_value())
    page.get_by_role("heading", name="Old Club").wait_for()
    look(rob, "sign-in")
    press(page, "Continue with Discord")
    expect(page.get_by_role("alert")).to_contain_text("You cancelled")
    club.visitor = club.robert
    page.get_by_role("link", name="Try again").click()
    press(page, "Continue with Discord")
    page.get_by_text("robert · 1 message").wait_for()
    proof = page.url
    look(rob, "proof-visitor")
    register(rob)
    page.get_by_role("button", name="Continue as").wait_for()
    look(rob, "proof")
    page.get_by_role("button", name="Continue as").click()
    page.get_by_role("article").wait_for()
    me = rob.call("GET", "/users/@me")["id"]
    rob.until(lambda: [one["author"]["id"] for one in rob.stored(club.talk)], [me])
    member = rob.call("GET", f"/guilds/{club.id}/members/{me}")
    assert (member["nick"], member["roles"]) == ("Rob", [club.wardens])
    expect(page.get_by_text("Were you a member")).to_have_count(0)
    rob.go(proof).get_by_role("heading", name="This link has expired").wait_for()


def test_the_bridge_is_started_seen_and_ended(club, node, ada, people):
    move(ada, club)
    ben = people("ben", node)
    ben.make_account()
    ben.call("POST", "/invites/" + ada.call("POST", f"/channels/{club.talk}/invites", {})["code"], {})
    chat = ben.go(f"/channels/{club.id}/{club.talk}")
    chat.get_by_role("button", name="Continue with Discord").wait_for()
    note = chat.get_by_text("Messages in this channel also go to Discord.")

    page = ada.go(f"/channels/{club.id}/settings/import/bridge")
    page.get_by_role("switch", name="#talk").check()
    look(ada, "bridge-form")
    enter_token(page, club.token)
    expect(page.get_by_role("list", name="Bridged channels")).to_have_text("#talk Active")
    look(ada, "bridge")
    ada.until(lambda: len(club.sockets), 1)
    club.add_message(club.talk, club.robert, "Anyone over there?")
    expect(chat.get_by_role("article").filter(has_text="Anyone over there?").locator(".tag")).to_have_text("Discord")
    note.wait_for()
    look(ben, "bridged-channel")

    page.get_by_role("switch", name="Bridge to Discord").click()
    press(page, "End the bridge")
    expect(page.get_by_label("Bot token")).to_have_value("")
    ada.until(lambda: len(club.sockets), 0)
    expect(note).to_have_count(0)


def test_an_imported_author_is_banned_from_a_message(club, node, ada, people):
    move(ada, club)
    page = ada.go(f"/channels/{club.id}/{club.talk}")
    page.get_by_role("article").locator(".author").click(button="right")
    page.get_by_role("menuitem", name="Ban").click()
    look(ada, "ban-author")
    press(page, "Ban")
    ada.until(lambda: [one["user"]["id"] for one in ada.call("GET", f"/guilds/{club.id}/bans")], [club.robert["id"]])

    rob = people("rob", node)
    rob.line.media, club.visitor = club.server.server_port, club.robert
    page = rob.go(ada.go(f"/channels/{club.id}/settings/import").get_by_role("textbox", name="Link for members").input_value())
    press(page, "Continue with Discord")
    expect(page.get_by_role("alert")).to_contain_text("banned")
    look(rob, "sign-in-banned")


def test_each_step_of_the_review_starts_at_its_first_choice(node, ada, tmp_path):
    guild, role = snowflake(), {"id": snowflake(), "name": "Wardens", "color": None, "position": 1}
    write(tmp_path / "talk.json", guild, channel("talk"), [message(0, author("robert", roles=[role]), "Hello")])
    import_export(tmp_path, ada, node)
    page = ada.go(f"/channels/{guild}")
    press(page, "Set up permissions")
    for name in ("Wardens", "All channels"):
        expect(page.get_by_role("combobox", name=name)).to_be_focused()
        page.get_by_role("button", name="Save and continue").press("Enter")
    expect(page.get_by_role("dialog").get_by_role("button", name="Invite people")).to_be_focused()


def test_the_communitys_invite_names_no_private_channel(ada):
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    first = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    ada.call("PUT", f"/channels/{first}/permissions/{guild}", {"type": 0, "allow": "0", "deny": "1024"})
    lobby = ada.call("POST", f"/guilds/{guild}/channels", {"name": "lobby", "type": 0})["id"]
    page = ada.go(f"/channels/{guild}/{lobby}")
    press(page, "Community menu")
    page.get_by_role("menuitem", name="Invite people").click()
    ada.until(lambda: {one["channel"]["name"] for one in ada.call("GET", f"/guilds/{guild}/invites")}, {"lobby"})


def test_a_template_of_discord(club, ada):
    channels = [{"id": 1, "type": 4, "name": "Outdoors"}, {"id": 2, "type": 0, "name": "trips", "parent_id": 1}]
    guild = {"name": "Club", "roles": [{"id": 0, "name": "@everyone", "permissions": 104324689}], "channels": channels}
    club.templates["hgM48"] = {"code": "hgM48", "name": "Paddlers", "description": None, "serialized_source_guild": guild}
    page = ada.go()
    page.get_by_role("button", name="Start from a template").click()
    page.get_by_role("textbox", name="Template link").fill("https://discord.new/hgM48")
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog", name="Paddlers").get_by_role("listitem")).to_have_text(["Outdoors", "trips"])
    press(page, "Create community")
    expect(page.get_by_role("region", name="Outdoors").get_by_role("link")).to_have_text("trips")
