"""Making, joining and opening communities."""

from playwright.sync_api import Page

from .people import Person

# Goes to another address as a link does, without loading the page anew.
GO = "(address) => { history.pushState(null, '', address); dispatchEvent(new PopStateEvent('popstate')); }"


def go(page: Page, address: str) -> None:
    page.evaluate(GO, address)


def make_guild(person: Person, name: str = "Club") -> tuple[str, str]:
    """A community with its first channel."""
    guild = person.call("POST", "/guilds", {"name": name})["id"]
    return guild, person.call("GET", f"/guilds/{guild}/channels")[0]["id"]


def join(person: Person, owner: Person, channel: str) -> None:
    code = owner.call("POST", f"/channels/{channel}/invites", {})["code"]
    person.call("POST", f"/invites/{code}", {})
