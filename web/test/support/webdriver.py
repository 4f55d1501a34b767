"""People at Firefox and WebKit as Debian ships them, which Playwright cannot drive. Both speak WebDriver's commands."""

import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from urllib.parse import urljoin

from marionette_driver.errors import MarionetteException
from marionette_driver.marionette import Marionette
from selenium import webdriver
from selenium.common import WebDriverException
from selenium.webdriver.common.utils import is_connectable
from selenium.webdriver.remote.client_config import ClientConfig
from selenium.webdriver.remote.file_detector import UselessFileDetector
from selenium.webdriver.webkitgtk.options import Options

from .line import Line
from .nodes import ORIGIN, free_port, wait_for
from .people import SCREENSHOTS, TIMEOUT, Person

SECONDS = TIMEOUT // 1000
# WebDriver's code for that key.
ENTER = "\ue007"
# The visible control with this name, or else the first whose name begins with it. While a dialog or menu is open, only there.
FIND = """([name, selector]) => {
    const nameOf = (one) => (one.ariaLabel || one.labels?.[0]?.textContent || one.textContent).trim();
    const place = [...document.querySelectorAll("dialog:modal, .float")].at(-1) ?? document;
    const all = [...place.querySelectorAll(selector)].filter((one) => one.getClientRects().length > 0);
    return all.find((one) => nameOf(one) === name) ?? all.find((one) => nameOf(one).startsWith(name)) ?? null;
}"""
WATCH_ERRORS = """() => {
    window.problems = [];
    // No exception: the browser says that the list, which measures its rows, gets the rest in the next frame.
    addEventListener("error", ({ message }) => message.startsWith("ResizeObserver loop") || problems.push(message));
    addEventListener("unhandledrejection", (event) => problems.push(String(event.reason)));
}"""


class Engine:
    """A browser with one tab, behind a SOCKS proxy unless its port is 0. It has the part of Playwright's `Page` that `Person` uses."""

    def __init__(self, home: Path, proxy: int):
        self.home, self.proxy = home, proxy
        self._processes: list[subprocess.Popen] = []

    def _launch(self, *command: str, **variables: str) -> subprocess.Popen:
        environment = os.environ | {"HOME": str(self.home), "LANG": "C.UTF-8"} | variables
        with (self.home / "browser.log").open("a") as log:
            process = subprocess.Popen(command, env=environment, stdout=log, stderr=log, start_new_session=True)
        self._processes.append(process)
        return process

    def stop(self) -> None:
        while self._processes:
            process = self._processes.pop()
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)
            process.wait(SECONDS)

    def evaluate(self, function: str, argument: object = None):
        result = self._execute(
            f"""const [argument, done] = arguments;
            Promise.resolve(argument).then({function}).then((value) => done({{ value }}), (error) => done({{ error: String(error) }}));""",
            argument,
        )
        assert "error" not in result, result["error"]
        return result.get("value")

    def wait_for_timeout(self, milliseconds: int) -> None:
        time.sleep(milliseconds / 1000)


class Firefox(Engine):
    capabilities: dict | None = None

    def start(self) -> None:
        port = free_port()
        preferences = {
            "marionette.port": port,
            "network.proxy.type": 1 if self.proxy else 0,
            "network.proxy.socks": '"127.0.0.1"',
            "network.proxy.socks_port": self.proxy,
            "network.proxy.allow_hijacking_localhost": "true",
            # Its viewer of JSON would keep a script on such a page from the network.
            "devtools.jsonview.enabled": "false",
            # A microphone and a camera, granted without a question.
            "media.navigator.streams.fake": "true",
            "media.navigator.permission.disabled": "true",
            "media.navigator.permission.fake": "true",
            "media.autoplay.default": 0,
        }
        (self.home / "user.js").write_text("".join(f'user_pref("{key}", {value});\n' for key, value in preferences.items()))
        self._launch("firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", str(self.home), PULSE_SERVER=f"unix:{self.home}/speakers")
        self._driver = Marionette("127.0.0.1", port, socket_timeout=2 * SECONDS)
        self._driver.start_session(self.capabilities, timeout=SECONDS)
        self._driver.set_window_rect(width=1280, height=900)

    def reopen(self) -> None:
        """Quits as people do, and starts again with the same profile."""
        self._driver._send_message("Marionette:Quit", {})
        self._driver.delete_session(send_request=False)
        self._processes.pop().wait(SECONDS)
        self.start()

    def goto(self, address: str) -> None:
        self._driver.navigate(urljoin(ORIGIN, address))

    def reload(self) -> None:
        self._driver.refresh()

    def screenshot(self) -> bytes:
        return self._driver.screenshot(format="binary", full=False)

    def _execute(self, script: str, argument: object) -> dict:
        return self._driver.execute_async_script(script, [argument], sandbox=None)


class FirefoxWithSpeakers(Firefox):
    """Without speakers, Firefox starts no AudioContext. Its own mock of them runs too slowly for a call."""

    def start(self) -> None:
        socket = self.home / "speakers"
        modules = "-L", "module-null-sink rate=48000", "-L", f"module-native-protocol-unix auth-anonymous=1 socket={socket}"
        self._launch("pulseaudio", "-n", "--exit-idle-time=-1", "--use-pid-file=no", *modules, XDG_RUNTIME_DIR=str(self.home))
        wait_for("PulseAudio", socket.exists)
        super().start()


class WebKit(Engine):
    def start(self) -> None:
        display, port = f":{free_port()}", free_port()
        self._launch("Xvfb", display, "-screen", "0", "1300x950x24", "-nolisten", "tcp")
        # Without a route, GLib's usual network monitor would tell the page that it is offline.
        variables = {"DISPLAY": display, "GIO_USE_NETWORK_MONITOR": "base", "WEBKIT_DISABLE_COMPOSITING_MODE": "1", "NO_AT_BRIDGE": "1"}
        self._launch("WebKitWebDriver", f"--port={port}", **variables)
        wait_for("Xvfb", Path(f"/tmp/.X11-unix/X{display[1:]}").exists)
        wait_for("WebKitWebDriver", lambda: is_connectable(port))
        options = Options()
        options.binary_location = str(next(Path("/usr/lib").glob("*/webkit2gtk-4.*/MiniBrowser")))
        options.add_argument("--automation")
        options.add_argument(f"--proxy=socks5://127.0.0.1:{self.proxy}")
        address = f"http://127.0.0.1:{port}"
        config = ClientConfig(address, timeout=2 * SECONDS)
        # Selenium would upload files to a remote driver first. This one reads them from the same disk.
        self._driver = webdriver.Remote(address, options=options, client_config=config, file_detector=UselessFileDetector())
        self._driver.set_window_size(1280, 900)

    def reopen(self) -> None:
        """Only leaves the page: under automation, WebKit keeps nothing beyond its own end."""
        self._driver.get("about:blank")

    def goto(self, address: str) -> None:
        self._driver.get(ORIGIN + address)

    def screenshot(self) -> bytes:
        return self._driver.get_screenshot_as_png()

    def _execute(self, script: str, argument: object) -> dict:
        return self._driver.execute_async_script(script, argument)


class Visitor(Person):
    """A person at one of these browsers. Clicks and keys are the browser's own input, not scripted events."""

    refusals: tuple = (MarionetteException, WebDriverException)

    def __init__(self, name: str, port: int, engine: type[Engine]):
        self.name, self.line = name, Line(port)
        self._profile = tempfile.TemporaryDirectory(prefix="flux-browser-", ignore_cleanup_errors=True)
        self.page = engine(Path(self._profile.name), self.line.port)

    def go(self, address: str = "/") -> None:
        self.page.goto(address)
        self.page.evaluate(WATCH_ERRORS)

    @property
    def problems(self) -> list[str]:
        """The uncaught errors since the page was loaded."""
        return self.page.evaluate("() => window.problems ?? []")

    def press(self, *names: str, among: str = "a, button, [role=switch]") -> None:
        for name in names:
            self._use(name, among, lambda control: control.click())

    def write(self, name: str, text: str) -> None:
        self._use(name, "input, textarea", lambda field: field.send_keys(text))

    def say(self, text: str) -> None:
        self.write("Message ", text + ENTER)
        self.sees(".composer textarea", [""])

    def press_on(self, text: str, name: str) -> None:
        """Presses a button that shows while a stored message has the focus."""
        find = "(text) => [...document.querySelectorAll('[data-message] .text')].find((one) => one.textContent.includes(text)) ?? null"
        wait_for(text, lambda: self.page.evaluate(find, text), SECONDS).click()
        self.press(name, among="article:focus-within button")

    def attach(self, path: Path) -> None:
        """WebDriver cannot answer the system's file dialog, and fills only an input that shows."""
        picker = self.page.evaluate("() => Object.assign(document.querySelector('.composer [type=file]'), { hidden: false })")
        picker.send_keys(str(path))
        self.page.evaluate("(picker) => { picker.hidden = true; }", picker)
        self._use(f"Remove {path.name}", "button", lambda _: None)

    def texts(self, selector: str) -> list[str]:
        read = "(selector) => [...document.querySelectorAll(selector)].map((one) => one.matches('input, textarea') ? one.value : one.textContent)"
        return self.page.evaluate(read, selector)

    def sees(self, selector: str, texts: list[str]) -> None:
        self.until(lambda: self.texts(selector), texts)

    def picture(self, name: str) -> None:
        SCREENSHOTS.mkdir(exist_ok=True)
        (SCREENSHOTS / f"{name}-{self.name}.png").write_bytes(self.page.screenshot())

    def leave(self) -> None:
        self.page.stop()
        self.line.close()
        self._profile.cleanup()

    def _use(self, name: str, selector: str, action: Callable) -> None:
        """Waits for a control. The browser refuses one that has been replaced or is covered; then it is looked for again."""
        deadline = time.monotonic() + SECONDS
        while True:
            control = wait_for(f"{self.name} to see {name!r}", lambda: self.page.evaluate(FIND, [name, selector]), SECONDS)
            try:
                return action(control)
            except self.refusals:
                if time.monotonic() > deadline:
                    raise
