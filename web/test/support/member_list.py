"""The member list."""

from playwright.sync_api import Locator

from .people import Person

MEMBERS = 1000


def members(person: Person) -> Locator:
    return person.page.get_by_role("complementary", name="Members")
