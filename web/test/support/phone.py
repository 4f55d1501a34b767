"""A phone, with its long press and its sheets."""

from playwright.sync_api import Locator, Page

from .people import Person

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}


def hold(page: Page, target: Locator) -> None:
    """A long press, until a menu opens."""
    box, finger = target.bounding_box(), page.context.new_cdp_session(page)
    point = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}
    finger.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [point]})
    page.get_by_role("menu").wait_for()
    finger.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})


def is_sheet(person: Person, target: Locator) -> None:
    """Waits until it stands at the bottom of a phone's screen, in its whole width."""
    edges = "at => { const { width, bottom } = at.getBoundingClientRect(); return [width, Math.round(bottom)]; }"
    person.until(lambda: target.evaluate(edges), [390, 844])
