"""Checks of a screen in both themes."""

import os

from playwright.sync_api import expect

from .people import Person


def look(person: Person, screen: str) -> None:
    """Asks axe in both themes. FLUX_TEST_PICTURES=1 also leaves screenshots."""
    for theme in ("dark", "light"):
        person.page.emulate_media(color_scheme=theme)
        expect(person.page.locator("html")).to_have_attribute("data-theme", theme)
        assert not (found := person.ask_axe(screen, colors=theme == "dark")), found
        if os.environ.get("FLUX_TEST_PICTURES"):
            person.picture(f"{screen}-{theme}")


def inspect(person, screen):
    """Asks axe in both themes. PICTURES=1 also leaves pictures."""
    for theme in ("dark", "light"):
        person.page.evaluate("(theme) => { document.documentElement.dataset.theme = theme }", theme)
        assert not person.ask_axe(screen, colors=theme == "light")
        if os.environ.get("PICTURES"):
            person.picture(f"{screen}-{theme}")


def check_themes(person: Person, screen: str) -> None:
    for scheme in ("dark", "light"):
        person.page.emulate_media(color_scheme=scheme)
        person.check_access(screen)
        person.picture(f"{screen}-{scheme}")


def check_still_themes(person, name):
    for theme in ("dark", "light"):
        person.page.emulate_media(color_scheme=theme, reduced_motion="reduce")
        person.check_access(name)
        person.picture(f"{name}-{theme}")
