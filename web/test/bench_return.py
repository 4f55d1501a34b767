"""Measures how soon a phone shows a new message after a night, at 400 kbit/s with a round trip of 300 ms. Run ./build before.

    .venv/bin/python test/bench_return.py PATH_OF_FLUX [--client PATH_OF_DIST] [--data DIRECTORY] [--runs 3] [--warm] [--steps]

The directory holds a demo, and is used in place. Without one, the small demo is made. --client names another build of the client.

For the night, the page is hidden, its line is cut, its clock moves on by eight hours, its access cookie is removed, and the node is restarted,
which ends the session. Then the page is `woken`, or it was closed and is `restarted`. `shown` is the time from then until the message is
painted, as median and worst. `down`, `up` and `requests` count all traffic until three seconds later. There is no TLS and no packet loss.
The restarted node and its Postgres have empty caches. With --warm they keep running, and the session expires instead.
"""

import argparse
import http.client
import re
import signal
import time
from contextlib import closing
from pathlib import Path
from statistics import median

from playwright.sync_api import Browser, sync_playwright
from support.nodes import ROOT, Node, serve_demo
from support.people import CHROMIUM, PASSWORD, PLAIN, Person
from support.phone import PHONE
from support.slow_line import SlowLine
from support.talk import ask

# An automated page is always visible.
NIGHT = """{
  let hidden = false;
  Object.defineProperty(document, "hidden", { get: () => hidden });
  Object.defineProperty(navigator, "onLine", { get: () => !hidden });
  window.hide = (now) => { hidden = now; document.dispatchEvent(new Event("visibilitychange")); };
  const now = window.realNow = Date.now;
  Date.now = () => now() + (localStorage.nights ?? 0) * 8 * 3600e3;
}"""
PAINTED = """(text) => new Promise((done, fail) => {
  setTimeout(() => fail(new Error("the message does not show")), 60e3);
  const look = () => {
    if (document.querySelector("[role=log]")?.textContent.includes(text)) setTimeout(() => done(realNow() / 1000));
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
})"""
REST = 3000
RESUME_MS = 5000


class Phone:
    """Somebody who has read the busiest channel of their largest community."""

    def __init__(self, node: Node, browser: Browser, asked: argparse.Namespace):
        self.node, self.line = node, SlowLine(node.client)
        self.line.handshakes = asked.handshakes
        self.is_warm = asked.warm
        self.person = person = Person(asked.login, node.client, browser, **PHONE, proxy={"server": f"socks5://127.0.0.1:{self.line.port}"})
        self.steps: list[tuple[float, str]] = []
        person.context.add_init_script(NIGHT)
        person.page.on("request", lambda one: "/api/" in one.url and self.note(f"request {one.method} {one.url.partition('/v10')[2]}"))
        person.page.on("websocket", self.follow)
        person.page.goto(PLAIN)
        person.call("POST", "/auth/login", {"login": asked.login, "password": asked.password})
        guild = max(person.call("GET", "/users/@me/guilds?with_counts=true"), key=lambda one: one["approximate_member_count"])["id"]
        channel = max((one for one in person.call("GET", f"/guilds/{guild}/channels") if one["type"] == 0), key=lambda one: one["last_seq"])["id"]
        owner = person.call("GET", f"/users/{person.call('GET', f'/guilds/{guild}')['owner_id']}")["username"]
        self.writer = self.post(None, "/auth/login", {"login": owner, "password": asked.password, "return_token": True})["token"]
        self.messages, self.address = f"/channels/{channel}/messages", f"/channels/{guild}/{channel}"
        last = self.post(self.writer, self.messages, {"content": "Good night"})["id"]
        person.call("POST", f"{self.messages}/{last}/ack", {})
        person.go(self.address).evaluate(PAINTED, "Good night")
        person.page.wait_for_function("() => navigator.serviceWorker.controller")
        person.page.wait_for_timeout(REST)
        self.line.round_trip, self.line.rate = 0.3, 50_000

    def post(self, token: str | None, path: str, body: dict) -> dict:
        with closing(http.client.HTTPConnection("127.0.0.1", self.node.client, timeout=60)) as connection:
            return ask(connection, token, path, body)

    def note(self, step: str) -> None:
        self.steps.append((time.time(), step))

    def follow(self, socket) -> None:
        def describe(frame: str) -> str:
            names = (name or f"op {op}" for op, name in re.findall(r'\{"op":(\d+)(?:,"s":\d+,"t":"(\w+))?', frame))
            return f"{', '.join(names)} ({len(frame)} characters)"

        self.note("socket")
        socket.on("framesent", lambda frame: self.note(f"up {describe(frame)}"))
        socket.on("framereceived", lambda frame: self.note(f"down {describe(frame)}"))

    def night(self, is_closed: bool) -> tuple[float, int, int, int]:
        """Returns the columns. `steps` then begins with the morning."""
        page, line, text = self.person.page, self.line, f"Good morning {time.time():.0f}"
        page.evaluate("hide(true)")
        page.wait_for_timeout(1000)
        if is_closed:
            page.goto(PLAIN)
        line.cut()
        if self.is_warm:
            page.wait_for_timeout(RESUME_MS)
        else:
            self.node.end(signal.SIGTERM)
            self.node.start()
        self.post(self.writer, self.messages, {"content": text})
        self.person.context.clear_cookies(name="flux_access")
        page.evaluate("localStorage.nights = Number(localStorage.nights ?? 0) + 1")
        page.wait_for_timeout(2 * REST)
        line.mend()
        line.sent = line.received = 0
        self.steps = [(start := time.time(), "morning")]
        if is_closed:
            page.goto(self.address, wait_until="commit")
        else:
            page.evaluate("hide(false)")
        shown = page.evaluate(PAINTED, text)
        self.steps.append((shown, "shown"))
        page.wait_for_timeout(REST)
        return shown - start, line.received, line.sent, sum(step.startswith("request") for _, step in self.steps)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("flux", "--client", "--data"):
        parser.add_argument(name, type=lambda text: Path(text).resolve())
    parser.add_argument("--login", default="ravi")
    parser.add_argument("--password", default=PASSWORD)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--handshakes", type=int, default=1, help="the round trips that open a connection (default: 1, for TCP)")
    parser.add_argument("--warm", action="store_true", help="keep the node running through the night")
    parser.add_argument("--steps", action="store_true", help="print each request and frame with its time")
    asked = parser.parse_args()
    cases: dict[str, list[tuple[float, int, int, int]]] = {"woken": [], "restarted": []}
    options = ["--set", f"web.directory={asked.client or ROOT / 'web/dist'}"]
    if asked.warm:
        options += ["--set", f"limits.session_resume={RESUME_MS}ms"]
    with serve_demo(asked.flux, asked.password, data=asked.data, options=options) as node, sync_playwright() as playwright:
        phone = Phone(node, playwright.chromium.launch(**CHROMIUM), asked)
        for name in [*cases] * asked.runs:
            cases[name].append(phone.night(is_closed=name == "restarted"))
            if asked.steps:
                print(name, *(f"{at - phone.steps[0][0]:6.2f} s  {step}" for at, step in sorted(phone.steps)), sep="\n")
        phone.person.leave()
        phone.line.close()
    print(f"{'':10}{'shown':>9}{'worst':>9}{'down':>11}{'up':>11}{'requests':>10}")
    for name, runs in cases.items():
        shown, down, up, requests = map(median, zip(*runs))
        print(f"{name:10}{shown:7.2f} s{max(runs)[0]:7.2f} s{down / 1000:8.1f} kB{up / 1000:8.1f} kB{requests:10.0f}")


if __name__ == "__main__":
    main()
