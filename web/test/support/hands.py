"""Two ways to use a page: with the pointer, and with the keyboard alone."""

import re

from playwright.sync_api import Locator, expect

# The id of a message. One that is on its way has none, and its element will be replaced.
STORED = re.compile(r"\d+")


class Mouse:
    """Presses what it sees."""

    def press(self, target: Locator) -> None:
        target.click()

    def write(self, field: Locator, text: str) -> None:
        field.fill(text)

    def press_on(self, message: Locator, name: str) -> None:
        """Presses a button that shows while the pointer is on the message."""
        expect(message).to_have_attribute("data-message", STORED)
        # The focus keeps the buttons there when a new row moves the message away from under the pointer.
        message.click(position={"x": 4, "y": 4})
        message.get_by_role("button", name=name).click()


class Keys:
    """Never touches the pointer. What the focus cannot be brought to cannot be used."""

    # So many steps are a long way, and no page has more.
    most = 150
    steps = {"menuitem": "ArrowDown", "menuitemcheckbox": "ArrowDown", "tab": "ArrowRight"}

    def press(self, target: Locator) -> None:
        self._reach(target)
        is_box = target.evaluate("(at) => at instanceof HTMLInputElement && (at.type === 'checkbox' || at.type === 'radio')")
        target.page.keyboard.press("Space" if is_box else "Enter")

    def write(self, field: Locator, text: str) -> None:
        self._reach(field)
        field.page.keyboard.press("Control+a")
        field.page.keyboard.type(text)

    def press_on(self, message: Locator, name: str) -> None:
        """Goes up to the message from the last one, and into it."""
        expect(message).to_have_attribute("data-message", STORED)
        self._reach(message.page.get_by_role("log"))
        self._reach(message, "ArrowUp")
        self.press(message.get_by_role("button", name=name))

    def _reach(self, target: Locator, step: str | None = None) -> None:
        target.wait_for()
        role = target.get_attribute("role")
        if role == "tab" and target.get_attribute("aria-selected") != "true":
            self._reach(target.locator("xpath=..").locator("[aria-selected=true]"))
        elif role == "tab":
            step = "Tab"
        for _ in range(self.most):
            if target.evaluate("(at) => at === document.activeElement"):
                return
            target.page.keyboard.press(step or self.steps.get(role, "Tab"))
        raise AssertionError(f"no way by keyboard to {target}")
