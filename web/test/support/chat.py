"""A channel's page: its link, its messages and its composer."""

import re

from playwright.sync_api import Locator, Page, expect

from .people import Person


def club(owner: Person, *guests: Person, name: str = "tour") -> dict:
    """A community with one channel, in which all of them are. Its owner looks at the channel."""
    guild = owner.call("POST", "/guilds", {"name": "Alpine Hut Club"})["id"]
    channel = owner.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    owner.call("PATCH", f"/channels/{channel}", {"name": name})
    if guests:
        code = owner.call("POST", f"/channels/{channel}/invites", {})["code"]
        for guest in guests:
            guest.call("POST", f"/invites/{code}", {})
    place = {"guild": guild, "channel": channel, "address": f"/channels/{guild}/{channel}"}
    owner.go(place["address"])
    expect(field(owner.page)).to_be_visible()
    return place


def field(page: Page) -> Locator:
    return page.get_by_role("textbox", name=re.compile("^Message "))


def log(page: Page) -> Locator:
    return page.get_by_role("log")


def message(page: Page, text: str) -> Locator:
    return log(page).get_by_role("article").filter(has_text=text)


def write(person: Person, text: str) -> None:
    """Writes a message as people do, and waits until it is stored."""
    field(person.page).fill(text)
    field(person.page).press("Enter")
    expect(message(person.page, text)).not_to_have_class(re.compile("waits"))


def say(person: Person, place: dict, *texts: str) -> list[str]:
    """Sends messages past the client; returns their ids."""
    return person.page.evaluate(
        """async ([channel, texts]) => {
            const ids = [];
            for (const content of texts) {
                const answer = await fetch(`/api/v10/channels/${channel}/messages`, {
                    method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ content }),
                });
                ids.push((await answer.json()).id);
            }
            return ids;
        }""",
        [place["channel"], texts],
    )


def story(count: int) -> list[str]:
    """Messages of many heights, each of which begins with its number."""
    return [f"m{number} {'snow and wind ' * (number * 7 % 40)}" for number in range(count)]


def link(page: Page, name: str) -> Locator:
    return page.get_by_role("navigation", name="Channels").get_by_role("link", name=name)
