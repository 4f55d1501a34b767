"""An owner in a community's settings."""

import os

from playwright.sync_api import expect

from .guilds import make_guild
from .people import Person

VIEW, SEND = str(1 << 10), str(1 << 11)
PHONE = {"viewport": {"width": 390, "height": 800}, "has_touch": True, "is_mobile": True}


def owner(server, people, **screen) -> tuple[Person, str, str]:
    ada = people("ada", server.nodes[0], **screen)
    ada.make_account()
    return ada, *make_guild(ada)


def press(place, name: str) -> None:
    place.get_by_role("button", name=name, exact=True).click()


def look(person: Person, screen: str) -> None:
    page = person.page
    person.check_access(screen)
    assert page.evaluate("document.documentElement.scrollWidth") <= page.viewport_size["width"]
    for scheme in ("dark", "light") if os.environ.get("FLUX_TEST_PICTURES") else ():
        page.emulate_media(color_scheme=scheme)
        expect(page.locator("html")).to_have_attribute("data-theme", scheme)
        person.picture(f"{screen}-{page.viewport_size['width']}-{scheme}")


def overwrites(person: Person, channel: str) -> dict[str, tuple[str, str]]:
    return {one["id"]: (one["allow"], one["deny"]) for one in person.call("GET", f"/channels/{channel}")["permission_overwrites"]}
