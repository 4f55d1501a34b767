"""Finds the client's screens by following links and pressing buttons, and checks each."""

import re
from collections.abc import Callable
from pathlib import Path

from playwright.sync_api import WebSocket

from .people import Person

# These would end the tour, hide a part of it, or wait for the browser's own dialogs.
AVOIDED = re.compile(
    r"Log out|Sign out|Not you|Join|Listen|Start a call|Start a video|Record|Block$|Close|Back|Hide|View as|Leave|Archive|Copy|Download|Upload"
    r"|Undo( \d|$)|.*(with|Use) a passkey"
)
SCRIPT = Path(__file__).with_suffix(".js")
CATALOGUE = (Path(__file__).parents[2] / "locales/en.json").read_text()
Step = Callable[[], object]


def pattern(address: str) -> str:
    return re.sub(r"\d{15,}", "ID", address)


class Tour:
    """`screens` has the names of what was checked, and `faults` what was found. `pictures` gets a screenshot of each, in both themes."""

    def __init__(self, person: Person, pictures: Path | None = None, only: str = "", hovers: bool = False):
        self.person, self.page, self.pictures, self.only, self.hovers = person, person.page, pictures, only, hovers
        self._hovered: set[str] = set()
        self.screens: list[str] = []
        self.faults: list[str] = []
        self.names: set[str] = set()
        self._seen: set[object] = set()
        self._pressed: set[tuple[str, str]] = set()
        self._links: list[str] = []
        self._requests: set[object] = set()
        self.page.add_init_script(path=SCRIPT)
        self.page.on("request", lambda request: self._requests.add(request))
        for event in ("requestfinished", "requestfailed"):
            self.page.on(event, lambda request: self._requests.discard(request))
        self.page.on("websocket", self._follow)
        self.page.on("dialog", lambda dialog: dialog.accept())

    def _follow(self, socket: WebSocket) -> None:
        """Requests over the socket are awaited like the others."""
        def requests(frame: str | bytes) -> set[object]:
            return {(socket, number) for number in re.findall(r'"nonce":"request (\d+)"', str(frame))}

        socket.on("framesent", lambda frame: self._requests.update(requests(frame)))
        socket.on("framereceived", lambda frame: self._requests.difference_update(requests(frame)))
        socket.on("close", lambda _: self._requests.difference_update([one for one in self._requests if isinstance(one, tuple) and socket in one]))

    def visit(self, name: str, address: str, *steps: Step) -> None:
        """Checks a screen, all that its buttons open, and the settings pages that it links to."""
        self._seen.add(pattern(address))
        self._open(address, steps)
        self._links += self.page.evaluate("tour.links()")
        if re.search(self.only, name):
            self._explore(name, address, steps)
        while self._links:
            if pattern(link := self._links.pop(0)) not in self._seen:
                self.visit(pattern(link), link)

    def _explore(self, name: str, address: str, steps: tuple[Step, ...]) -> None:
        here = self._screen()
        self._check(name, bool(here["layer"]))
        self._links += self.page.evaluate("tour.links()")
        # All channels have the same buttons around them, which are pressed once.
        page = pattern(address) if self.page.locator(".pages").count() else ""
        place = here["layer"] or page
        openers = [one for one in self.page.evaluate("tour.openers()") if (place, one[0]) not in self._pressed and not AVOIDED.match(one[1])]
        self._pressed.update((place, kind) for kind, _ in openers)
        self._seen.add((place, here["parts"]))
        for kind, label in openers:
            if self._screen() != here:
                self._open(address, steps)

            def press(kind=kind):
                return self.page.evaluate("kind => tour.press(kind)", kind)

            # An earlier button may have removed it.
            if not press():
                continue
            self._settle()
            there = self._screen()
            key = (there["layer"] or page, there["parts"])
            if there["address"] != here["address"] and not there["layer"]:
                self._links.append(there["address"])
            elif there != here and key not in self._seen:
                self._explore(f"{name} > {label}", address, (*steps, press))
            if not here["layer"]:
                self._close_layers()
            if self._screen() == here and self.page.evaluate("tour.isFocusLost()"):
                self.faults.append(f"{name} > {label}: the focus falls to the page")

    def _screen(self) -> dict:
        return self.page.evaluate("tour.screen()")

    def _settle(self) -> None:
        self.person.until(lambda: list(self._requests) or (self.page.evaluate("tour.isSettled()") and not self._requests), True)

    def _close_layers(self) -> None:
        for _ in range(2):
            if self._screen()["layer"]:
                self.page.keyboard.press("Escape")
                self._settle()

    def _open(self, address: str, steps: tuple[Step, ...]) -> None:
        """Goes there within the client, which is quicker than loading it, unless something stays open or asks about unsaved changes."""
        if is_loaded := self.page.locator("#root").count():
            self._close_layers()
            # A tab stays selected until its page is left.
            for stop in ["/nowhere"] * bool(self._screen()["parts"]) + [address]:
                self.page.evaluate("to => { history.pushState(null, '', to); dispatchEvent(new PopStateEvent('popstate')); }", stop)
                self._settle()
        if not is_loaded or self._screen()["layer"]:
            self.page.goto(address, wait_until="networkidle")
            self._requests.clear()
            self._settle()
        for step in steps:
            step()
            self._settle()

    def _is_name(self, word: str) -> bool:
        """A username, or an invite's random code that happens to be in camel case."""
        return word in self.names or bool(re.fullmatch("[a-z]+[A-Z][A-Za-z]+", word)) and f'"{word}' not in CATALOGUE

    def hover_faults(self) -> list[str]:
        """Points at each kind of control that is new to the tour, and names those that move another."""
        found = []
        for kind, name, x, y in self.page.evaluate("tour.hoverTargets()"):
            if kind not in self._hovered:
                self._hovered.add(kind)
                self.page.mouse.move(x, y)
                if moved := self.page.evaluate("tour.movedControl()"):
                    found.append(f"{moved} moves when the pointer is on {name}")
        self.page.mouse.move(0, 0)
        return found

    def _check(self, name: str, is_layer: bool) -> None:
        self.screens.append(name)
        found = self.person.ask_axe(name, within="tour.layer()" if is_layer else "document")
        for theme in ("dark", "light") if self.pictures else ():
            self.page.emulate_media(color_scheme=theme)
            self.page.screenshot(path=self.pictures / f"{'-'.join(re.findall('[A-Za-z]+', name))}-{theme}.png", animations="disabled")
        found += [f"{name}: {fault}" for fault in self.page.evaluate("tour.faults()") if not self._is_name(fault.split()[-1])]
        found += [f"{name}: {fault}" for fault in self.hover_faults()] if self.hovers else []
        print(name, *found, sep="\n    ", flush=True)
        self.faults += found
