"""Forms and buttons, by keyboard alone."""

from playwright.sync_api import expect

from .hands import Keys

keys = Keys()


def press(page, *names):
    """Presses buttons, links, menu items or boxes, one after the other."""
    for name in names:
        found = page.get_by_role("button", name=name, exact=True)
        for role in ("link", "menuitem", "menuitemcheckbox", "switch"):
            found = found.or_(page.get_by_role(role, name=name, exact=True))
        keys.press(found.last)


def write(page, label, text):
    keys.write(page.get_by_label(label, exact=True).last, text)


def shows(page, text):
    expect(page.get_by_text(text).first).to_be_visible()
