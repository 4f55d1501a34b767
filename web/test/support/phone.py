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


class Finger:
    """Touches the screen. Its events carry their own times, so a slow machine makes no other gesture of them."""

    def __init__(self, page: Page):
        self._page, self._browser = page, page.context.new_cdp_session(page)

    def drag(self, start: tuple[float, float], x: float = 0, y: float = 0, steps: int = 4) -> None:
        self._time = self._page.evaluate("Date.now() / 1000")
        self._touch("touchStart", start)
        for share in (step / steps for step in range(2, steps + 1)):
            self._touch("touchMove", (start[0] + x * share, start[1] + y * share))

    def lift(self) -> None:
        self._touch("touchEnd")

    def swipe(self, start: tuple[float, float], x: float = 0, y: float = 0) -> None:
        self.drag(start, x, y)
        self.lift()

    def double_tap(self, point: tuple[float, float]) -> None:
        self._time = self._page.evaluate("Date.now() / 1000")
        for _ in range(2):
            self._touch("touchStart", point)
            self.lift()

    def _touch(self, kind: str, *points: tuple[float, float]) -> None:
        self._time += 0.15
        touches = [{"x": x, "y": y} for x, y in points]
        self._browser.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": touches, "timestamp": self._time})


def show_keyboard(page: Page, height: int) -> None:
    """Leaves this much of the screen, as iOS does: only the visual viewport shrinks."""
    page.evaluate(
        """(value) => {
            Object.defineProperty(visualViewport, "height", { value, configurable: true });
            visualViewport.dispatchEvent(new Event("resize"));
        }""",
        height,
    )


def turn(page: Page) -> None:
    """Lays a phone with a notch on its side."""
    page.set_viewport_size({"width": 844, "height": 390})
    page.context.new_cdp_session(page).send("Emulation.setSafeAreaInsetsOverride", {"insets": {"left": 47, "right": 47, "bottom": 21}})
