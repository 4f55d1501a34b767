"""The screens of screens.py that need more than the demo has: bots, polls, threads, safety, administration and voice."""

import runpy
import subprocess
import tempfile
from collections.abc import Callable
from contextlib import closing
from functools import cache
from http.client import HTTPConnection
from pathlib import Path

from playwright.sync_api import expect
from support.commands import CARD, COMMANDS
from support.menus import press
from support.nodes import ROOT, Node
from support.pictures import PICTURE
from support.talk import ask
from voices import button, hears, room, sees, share

Screens = dict[str, Callable[[], object]]


def community_screens(nia, greta, node: Node) -> Screens:
    page, call = nia.page, nia.person.call
    club = nia.places["Larch Hut Club"]
    guild = club.split("/")[-1]

    @cache
    def furnish() -> None:
        channel = call("POST", f"/guilds/{guild}/channels", {"name": "plans", "type": 0})["id"]
        path = f"/channels/{channel}"
        first = greta.person.call("POST", f"{path}/messages", {"content": "Who brings a rope?"})["id"]
        thread = call("POST", f"{path}/messages/{first}/threads", {"name": "Ropes"})["id"]
        call("POST", f"/channels/{thread}/messages", {"content": "I have sixty metres."})
        nia.places |= {"plans": f"{club}/{channel}", "Ropes": f"{club}/{thread}"}
        answers = [{"poll_media": {"text": day}} for day in ("Saturday", "Sunday")]
        call("POST", f"{path}/messages", {"poll": {"question": {"text": "When do we walk?"}, "answers": answers, "duration": 24}})
        call("POST", f"{path}/webhooks", {"name": "Weather"})
        call("POST", f"/guilds/{guild}/emojis", {"name": "summit", "image": PICTURE})
        bot = call("POST", "/applications", {"name": "Ranger"})["id"]
        call("POST", f"/oauth2/authorize?client_id={bot}&scope=bot", {"guild_id": guild})
        call("PUT", f"/applications/{bot}/commands", COMMANDS)
        with closing(HTTPConnection("127.0.0.1", node.client)) as line:
            token = call("POST", f"/applications/{bot}/bot", {})["token"]
            ask(line, f"Bot {token}", f"{path}/messages", {"flags": 1 << 15, "components": CARD})
        call("POST", f"{path}/messages/{first}/reports", {"category": "spam", "queue": "guild"})
        call("POST", f"/users/{greta.id}/reports", {"category": "spam", "queue": "server"})
        subprocess.run([node.program, "admin", "user", "promote", "nia", "--admin", f"127.0.0.1:{node.admin}"], check=True)
        page.reload()

    @cache
    def imported() -> str:
        export = runpy.run_path(str(ROOT / "scripts/mocks/discord_export.py"))
        old = export["snowflake"]()
        with tempfile.TemporaryDirectory() as folder:
            messages = [export["message"](0, export["author"]("robert"), "The footbridge is closed")]
            export["write"](Path(folder) / "talk.json", old, export["channel"]("talk"), messages)
            subprocess.run([node.program, "import", "discord", folder, "--owner", "nia", *node.options], check=True)
        return f"/channels/{old}"

    @cache
    def template() -> str:
        return call("POST", f"/guilds/{guild}/templates", {"name": "Hiking club", "description": "Tours, a hut and a notice board."})["code"]

    def at(place: str, *buttons: str) -> Callable[[], None]:
        def show() -> None:
            furnish()
            press(nia.go(place) if place.startswith("/") else nia.talk(place), *buttons)

        return show

    def commands() -> None:
        at("plans")()
        page.get_by_role("textbox", name="Message #").clear()
        page.keyboard.type("/")
        page.get_by_role("option").first.wait_for()

    def search() -> None:
        at("plans", "Search messages")()
        page.get_by_role("searchbox").fill("hut")
        page.keyboard.press("Enter")
        page.get_by_role("list", name="Results").wait_for()

    def forum(*buttons: str, post: bool = False) -> Callable[[], None]:
        def show() -> None:
            found = next(one["id"] for one in call("GET", f"/guilds/{guild}/channels") if one["type"] == 15)
            if post:
                found = call("GET", f"/channels/{found}/threads/search?answered=true")["threads"][0]["id"]
            at(f"{club}/{found}", *buttons)()

        return show

    menu = "Community menu"
    return {
        "poll-and-components": at("plans"),
        "new-poll": at("plans", "Add to message", "Create poll"),
        "thread": at("Ropes"),
        "threads": at("plans", "Threads"),
        "forum": forum(),
        "new-post": forum("New post"),
        "post": forum(post=True),
        "search": search,
        "commands": commands,
        "guild-profile": at(club, menu, "Edit community profile"),
        "notifications": at(club, menu, "Notifications"),
        "claims": lambda: at(imported(), menu, "Imported authors")(),
        "review": lambda: at(f"{imported()}/settings/import", "Set up permissions")(),
        **{f"import-{tab}": lambda tab=tab: at(f"{imported()}/settings/import/{tab}")() for tab in ("sign-in", "claims", "bridge")},
        "new-guild": at(club, "Add a community"),
        "move": lambda: at(imported(), menu, "Add what is new on Discord")(),
        "guild-template": at(f"{club}/settings/template"),
        "template": lambda: at(f"/template/{template()}")(),
        "new-filter": at(f"{club}/settings/filters", "Block words and links"),
        **{f"guild-{name}": at(f"{club}/settings/{name}") for name in ("emoji", "webhooks", "commands", "safety", "audit", "reports")},
        **{name: at(f"/settings/{name}") for name in ("account", "security", "logins", "bots")},
        "two-step": at("/settings/security", "Set up"),
        **{f"admin-{name}": at(f"/admin/{name}") for name in ("overview", "users", "guilds", "reports", "files", "addresses", "settings")},
        "admin-user": at(f"/admin/users/{greta.id}"),
        "admin-guild": at(f"/admin/guilds/{guild}"),
    }


def voice_screens(nia, maren) -> Screens:
    club = nia.places["Larch Hut Club"]

    @cache
    def channel(name: str, kind: int) -> str:
        return nia.person.call("POST", f"/guilds/{club.split('/')[-1]}/channels", {"name": name, "type": kind})["id"]

    def offered(visit, name: str) -> None:
        """Presses a button, unless that was done for an earlier width."""
        found = button(visit.person, name)
        if found.count() and found.get_attribute("aria-pressed") != "true":
            found.click()

    def meet(name: str = "Fireside", kind: int = 2) -> None:
        for visit in (maren, nia):
            visit.go(f"{club}/{channel(name, kind)}").get_by_role("heading", name=name, level=1).wait_for()
            room(visit.person).wait_for()
            offered(visit, "Join" if kind == 2 else "Listen")
            visit.page.locator("[data-joined=connected]").wait_for()

    def showing(what: str) -> None:
        meet()
        if what == "Camera":
            offered(maren, what)
        else:
            if button(maren.person, what).get_attribute("aria-pressed") != "true":
                share(maren.person)
            room(nia.person).locator("[data-tile$=screen]").click()
        sees(nia.person)
        expect(room(nia.person).locator("video").first).not_to_have_js_property("videoWidth", 0)

    def stage() -> None:
        meet("Winter talk", 13)
        offered(nia, "Speak on stage")
        offered(maren, "Request to speak")
        hears(maren.person)

    def ringing() -> None:
        page = maren.talk("nia")
        page.get_by_role("button", name="Start a call").or_(button(maren.person, "Ring again")).click()
        nia.page.get_by_role("button", name="Decline").wait_for()

    return {
        "voice-settings": lambda: nia.go("/settings/voice").get_by_role("meter").wait_for(),
        "voice-empty": lambda: nia.go(f"{club}/{channel('Fireside', 2)}").get_by_role("button", name="Join").wait_for(),
        "voice-elsewhere": lambda: (meet(), nia.talk("saturday tour")),
        "voice-person": lambda: (meet(), room(nia.person).locator("button.voice-person").first.click()),
        "voice": lambda: showing("Camera"),
        "voice-screen": lambda: showing("Share your screen"),
        "stage": stage,
        "ringing": ringing,
    }
