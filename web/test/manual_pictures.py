"""The pictures of docs/pictures, for `screens.py --manual`: the guides on the demo, and a move from the mock of Discord."""

from collections.abc import Callable, Generator
from contextlib import ExitStack, closing
from http.client import HTTPConnection
from pathlib import Path

from playwright.sync_api import Browser, Locator, Page, expect
from support.menus import press
from support.moving import promote
from support.nodes import Node, serve
from support.people import PASSWORD, TIMEOUT, Person
from support.talk import ask
from voices import join, room

# support.nodes has put scripts/ on the path.
from mocks.discord_api import Discord  # isort: skip

# A picture's name, and the part of the screen that it shows. The scene waits while the picture is taken.
Scenes = Generator[tuple[str, Locator], None, None]
SCREEN = {"color_scheme": "light", "reduced_motion": "reduce", "device_scale_factor": 1.5}
ADMINISTRATOR, SEND_MESSAGES, ATTACH_FILES = 1 << 3, 1 << 11, 1 << 15
RAIDERS = ("free.coins.1", "free.coins.2", "free.coins.3", "prize.desk")


def resize(page: Page, width: int, height: int) -> None:
    page.set_viewport_size({"width": width, "height": height})


def members(nia, visit: Callable) -> Scenes:
    """`visit` logs another of the demo's people in."""
    page = nia.page
    expect.set_options(timeout=TIMEOUT)
    nia.talk("saturday tour")
    # It comes with the features that load after the first screen.
    page.get_by_role("button", name="Search messages").wait_for()
    press(page, "Members")
    resize(page, 1240, 640)
    # To the right of the text, so that the menu hides none.
    nia.talk("gear swap").get_by_role("article").filter(has_text="have a helmet").click(button="right", position={"x": 915, "y": 40})
    page.get_by_role("menuitem", name="Reply").wait_for()
    yield "message-menu", page.locator(".app")
    page.keyboard.press("Escape")

    resize(page, 1100, 686)
    nia.go(nia.places["help"]).get_by_text("The stove smokes").wait_for(state="attached")
    yield "forum", page.get_by_role("main")

    resize(page, 1200, 450)
    press(nia.talk("route reports"), "Search messages")
    page.get_by_role("searchbox").fill("footbridge")
    page.keyboard.press("Enter")
    page.get_by_role("list", name="Results").wait_for()
    yield "search", page.get_by_role("complementary", name="Search messages")
    press(page, "Close search")

    resize(page, 1000, 560)
    others = [visit(name) for name in ("maren", "tom")]
    for one in (*others, nia):
        one.talk("recipes")
        join(one.person)
    press(others[-1].page, "Mute")
    expect(room(nia.person).locator("[data-tile]")).to_have_count(3)
    yield "voice", page.get_by_role("main")
    press(page, "Disconnect")
    for one in others:
        one.page.close()


def moderators(nia, node: Node) -> Scenes:
    page, club = nia.page, nia.places["Larch Hut Club"]
    settings, call = page.get_by_role("main"), nia.person.call
    guild, repairs, board, talk = (nia.places[name].split("/")[-1] for name in ("Larch Hut Club", "repairs", "notice board", "small talk"))

    resize(page, 1020, 660)
    nia.go(f"{club}/settings/channels/{repairs}").get_by_role("switch", name="Private channel").check()
    page.get_by_label("Add members or roles").click()
    press(page, "Wardens")
    page.get_by_text("members lose access").first.wait_for()
    page.get_by_label("Add members or roles").fill("Guides")
    page.get_by_role("button", name="Drivers").wait_for(state="detached")
    yield "private-channel", settings
    press(page, "Reset")

    # So that the permissions have different reasons.
    guides = next(role["id"] for role in call("GET", f"/guilds/{guild}/roles") if role["name"] == "Guides")
    call("PUT", f"/channels/{board}/permissions/{guild}", {"type": 0, "deny": str(SEND_MESSAGES | ATTACH_FILES)})
    call("PUT", f"/channels/{board}/permissions/{guides}", {"type": 0, "allow": str(SEND_MESSAGES)})
    resize(page, 1020, 640)
    nia.go(f"{club}/settings/channels/{board}")
    press(page, "Check permissions")
    dialog = page.get_by_role("dialog")
    page.get_by_label("Find a member").fill("maren")
    dialog.get_by_role("button", name="Maren").click()
    dialog.get_by_text("Channel override for Guides").first.wait_for()
    yield "check-permissions", dialog
    dialog.get_by_role("button", name="Close").click()

    rules = [field | {"response": True} for field in call("GET", f"/guilds/{guild}/member-verification")["form_fields"]]
    with closing(HTTPConnection("127.0.0.1", node.client)) as line:
        for name in RAIDERS:
            token = ask(line, None, "/auth/register", {"username": name, "password": PASSWORD, "return_token": True})["token"]
            ask(line, token, "/invites/larchhut", {})
            ask(line, token, f"/guilds/{guild}/requests/@me", {"form_fields": rules}, "PUT")
            spam = ask(line, token, f"/channels/{talk}/messages", {"content": "You have won 500 coins! Send me your password to claim them."})
        lin = ask(line, None, "/auth/login", {"login": "lin", "password": PASSWORD, "return_token": True})["token"]
        report = {"category": "spam", "queue": "guild", "comment": "Several new accounts are posting this."}
        ask(line, lin, f"/channels/{talk}/messages/{spam['id']}/reports", report)
    resize(page, 1020, 490)
    nia.go(f"{club}/settings/reports").get_by_role("button", name="Resolve").wait_for()
    yield "report", page.locator(".pages")

    resize(page, 1020, 610)
    nia.go(f"{club}/settings/members/recent").get_by_text(RAIDERS[0]).first.wait_for()
    page.get_by_label("Select all").check()
    page.get_by_role("button", name=f"Ban {len(RAIDERS)} members").wait_for()
    yield "raid", settings

    rogue = call("GET", f"/guilds/{guild}/members/search?query=lin")[0]["user"]["id"]
    role = call("POST", f"/guilds/{guild}/roles", {"name": "Caretakers", "permissions": str(ADMINISTRATOR)})["id"]
    call("PUT", f"/guilds/{guild}/members/{rogue}/roles/{role}")
    with closing(HTTPConnection("127.0.0.1", node.client)) as line:
        ask(line, lin, f"/guilds/{guild}", {"name": "Free coins"}, "PATCH")
        for path in (f"{talk}/messages/{spam['id']}", repairs, board):
            ask(line, lin, f"/channels/{path}", {}, "DELETE")
    resize(page, 1020, 940)
    nia.go(f"{club}/settings/audit?undo={rogue}").get_by_text("Will be undone").wait_for()
    yield "undo", settings


def paddlers() -> Discord:
    """A small Discord server. Its first member is the one who signs in."""
    discord = Discord("River Paddlers")
    roles = [discord.add_role(name) for name in ("Coaches", "Moderators")]
    people = [discord.add_member(name, roles[:1]) for name in ("rosa", "ben", "chloe", "dev", "emil", "farah", "gus")]
    discord.visitor = people[0]
    for name in ("general", "trips", "boats", "river-levels", "photos"):
        channel = discord.add_channel(name)
        for number in range(60):
            discord.add_message(channel, people[number % len(people)], f"Message {number} in {name}")
    for name in ("paddle", "canoe", "splash"):
        discord.add_emoji(name)
    return discord


def move(browser: Browser, flux: Path) -> Scenes:
    """On an empty server of its own, which takes the mock for Discord."""
    with ExitStack() as cleanup:
        discord = paddlers()
        cleanup.callback(discord.stop)
        server = serve(flux, 1, discord.options)
        cleanup.callback(server.stop)
        ada, rosa = (Person(name, server.nodes[0].client, browser, **SCREEN) for name in ("ada", "rosa"))
        for person in (ada, rosa):
            cleanup.callback(person.leave)
            person.make_account()
        promote(ada, server.nodes[0])

        page = ada.go()
        page.get_by_role("button", name="Move from Discord").click()
        page.get_by_label("Bot token").fill(discord.token)
        press(page, "Continue")
        page.get_by_role("list", name="Found on Discord").wait_for()
        yield "move-preview", page.get_by_role("dialog")
        press(page, "Start the move")
        page.get_by_text("Complete.").wait_for()
        yield "move-result", page.get_by_role("dialog")
        press(page, "Go to community")

        resize(page, 1020, 516)
        link = ada.go(f"/channels/{discord.id}/settings/import").get_by_role("textbox", name="Link for members").input_value()
        yield "move-settings", page.locator(".pages")

        rosa.line.media = discord.server.server_port
        press(rosa.go(link), "Continue with Discord")
        rosa.page.get_by_role("button", name="Continue as").wait_for()
        yield "move-claim", rosa.page.locator(".card")
