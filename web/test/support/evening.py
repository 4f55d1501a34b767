"""The first evening of two people on a server, by what they see and press. Each test gives it hands of its own."""

import re

from playwright.sync_api import Locator, expect

from .hands import Keys, Mouse
from .people import PASSWORD, Person

Hands = Keys | Mouse


def register(person: Person, hands: Hands) -> None:
    page = person.go("/register")
    hands.write(page.get_by_label("Name", exact=True), person.name)
    hands.write(page.get_by_role("textbox", name="Password"), PASSWORD)
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name=re.compile("^Welcome"))).to_be_visible()


def say(person: Person, text: str, hands: Hands) -> None:
    hands.write(person.page.get_by_role("textbox", name=re.compile("^Message ")), text)
    person.page.keyboard.press("Enter")


def shown(person: Person, text: str) -> Locator:
    """A text among the messages. Elsewhere the page repeats it a moment later, for screen readers."""
    return person.page.get_by_role("log").get_by_text(text)


def befriend(ada: Person, lin: Person, hands: Hands) -> None:
    """One asks, the other accepts, and they write to each other."""
    page, other = ada.page, lin.page
    hands.press(page.get_by_role("link", name="Friends").first)
    hands.write(page.get_by_role("textbox", name="Username"), lin.name)
    page.keyboard.press("Enter")
    hands.press(other.get_by_role("link", name=re.compile("^Friends")).first)
    hands.press(other.get_by_role("tab", name="Pending"))
    hands.press(other.get_by_role("button", name=f"Accept request from {ada.name}"))
    hands.press(page.get_by_role("tab", name="All"))
    hands.press(page.get_by_role("button", name=f"Message {lin.name}"))
    say(ada, "Hello!", hands)
    conversations = other.get_by_role("navigation", name="Conversations")
    hands.press(conversations.get_by_role("link", name=re.compile(ada.name)))
    expect(shown(lin, "Hello!")).to_be_visible()
    expect(page.get_by_text(re.compile("^Seen"))).to_be_visible()


def found_a_club(ada: Person, lin: Person, hands: Hands) -> None:
    """One makes a community, and the other comes by its link."""
    hands.press(ada.page.get_by_role("button", name="Add a community"))
    hands.press(ada.page.get_by_role("button", name=re.compile("^Create my own")))
    hands.write(ada.page.get_by_label("Name", exact=True), "Club")
    ada.page.keyboard.press("Enter")
    expect(ada.page.get_by_text("Club is ready")).to_be_visible()
    guild = ada.call("GET", "/users/@me/guilds")[-1]["id"]
    assert {one["name"]: one["type"] for one in ada.call("GET", f"/guilds/{guild}/channels")} == {"general": 0, "Lounge": 2}
    link = ada.page.get_by_label("Invite link")
    expect(link).to_have_value(re.compile("/invite/"))
    lin.go(link.input_value())
    hands.press(lin.page.get_by_role("button", name=re.compile("^Join")))
    expect(lin.page.get_by_role("heading", name="general", exact=True)).to_be_visible()


def share(ada: Person, lin: Person, hands: Hands) -> None:
    """A file, a reaction, an edit."""
    page, other = ada.page, lin.page
    with page.expect_file_chooser() as chooser:
        hands.press(page.get_by_role("button", name="Upload a file"))
    chooser.value.set_files({"name": "notes.txt", "mimeType": "text/plain", "buffer": b"from a file"})
    expect(page.get_by_role("button", name="Remove notes.txt")).to_be_visible()
    say(ada, "With notes", hands)
    expect(shown(lin, "notes.txt")).to_be_visible()

    written = page.get_by_role("article").filter(has_text="With notes")
    hands.press_on(written, "Add reaction")
    hands.write(page.get_by_role("searchbox", name="Search emoji"), "thumbs up")
    page.keyboard.press("Enter")
    expect(other.get_by_role("button", name="👍, 1 reaction")).to_be_visible()

    hands.press_on(written, "Edit")
    hands.write(page.get_by_role("textbox", name="Edit message"), "With better notes")
    page.keyboard.press("Enter")
    expect(shown(lin, "With better notes")).to_be_visible()


def hide_a_channel(ada: Person, lin: Person, hands: Hands) -> None:
    """A channel that is for those with a role."""
    page = ada.page
    secret = lin.page.get_by_role("link", name=re.compile("^secret"))
    hands.press(page.get_by_role("button", name="Community menu"))
    hands.press(page.get_by_role("menuitem", name="Create channel"))
    hands.write(page.get_by_label("Name", exact=True), "secret")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="secret", exact=True)).to_be_visible()
    expect(secret).to_be_visible()

    hands.press(page.get_by_role("button", name="Community menu"))
    hands.press(page.get_by_role("menuitem", name="Settings"))
    hands.press(page.get_by_role("link", name="Roles", exact=True))
    hands.press(page.get_by_role("button", name="Create role"))
    hands.write(page.get_by_label("Name", exact=True), "Insiders")
    hands.press(page.get_by_role("button", name="Save", exact=True))
    expect(page.get_by_role("heading", name="Insiders")).to_be_visible()

    hands.press(page.get_by_role("link", name="Channels", exact=True))
    hands.press(page.get_by_role("link", name="secret"))
    hands.press(page.get_by_role("switch", name="Private"))
    hands.write(page.get_by_label("Add members or roles"), "insi")
    hands.press(page.get_by_role("button", name="Insiders", exact=True))
    hands.press(page.get_by_role("button", name="Save", exact=True))
    expect(secret).to_have_count(0)

    hands.press(page.get_by_role("link", name="Members", exact=True))
    hands.press(page.get_by_role("button", name=re.compile(f"Manage {lin.name}")))
    hands.press(page.get_by_role("menuitem", name="Roles"))
    hands.press(page.get_by_role("switch", name="Insiders"))
    expect(secret).to_be_visible()
    page.keyboard.press("Escape")
    hands.press(page.get_by_role("link", name="Close", exact=True))
