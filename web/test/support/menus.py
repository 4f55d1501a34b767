"""Buttons and menu items."""

import re

from playwright.sync_api import Locator, Page


def press(page: Page, *names: str) -> None:
    """Presses buttons or menu items, one after the other."""
    for name in names:
        buttons, items, boxes = (page.get_by_role(role, name=name, exact=True) for role in ("button", "menuitem", "menuitemcheckbox"))
        buttons.or_(items).or_(boxes).last.click()


def item(page: Page, name: str) -> Locator:
    return page.get_by_role("menuitem", name=re.compile(f"^{name}"))
