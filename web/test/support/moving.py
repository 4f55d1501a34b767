"""What the tests of moving in share."""

import os
import subprocess
from pathlib import Path

from playwright.sync_api import expect

from .nodes import Node
from .people import Person

OVERFLOW = """() => [document.documentElement, ...document.querySelectorAll("dialog:modal, main")]
    .filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.tagName)"""


def look(person: Person, screen: str) -> None:
    """Asks axe on a dark phone and a light desktop, and that nothing scrolls sideways. FLUX_TEST_PICTURES=1 also leaves screenshots."""
    page = person.page
    for theme, width, height in (("dark", 360, 740), ("light", 1280, 800)):
        page.set_viewport_size({"width": width, "height": height})
        page.emulate_media(color_scheme=theme, reduced_motion="reduce")
        expect(page.locator("html")).to_have_attribute("data-theme", theme)
        assert not person.ask_axe(screen, colors=theme == "dark")
        assert not page.evaluate(OVERFLOW)
        if os.environ.get("FLUX_TEST_PICTURES"):
            person.picture(f"{screen}-{width}")


def promote(person: Person, node: Node) -> None:
    subprocess.run([node.program, "admin", "user", "promote", person.name, "--admin", f"127.0.0.1:{node.admin}"], check=True)


def import_export(folder: Path, owner: Person, node: Node) -> None:
    subprocess.run([node.program, "import", "discord", folder, "--owner", owner.name, *node.options], check=True)
