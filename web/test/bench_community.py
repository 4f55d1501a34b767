"""Measures switching channels and typing, on the small demo and on the large one. Run ./build before.

    .venv/bin/python test/bench_community.py PATH_OF_FLUX [--large DIRECTORY] [--small DIRECTORY] [--login nia] [--rounds 6]

A directory holds a demo with the password "correct horse", and is used in place. Without one, the demo is made first.
The two take turns. `switch` is a click on one of five visited channels, `key` a letter in the message field, and `mention` a letter after an @.
`painted` is the time from the event until the frame that shows its result was painted, as median and 95th percentile. `CPU` is the median
processor time of the page's main thread, with what follows that frame. It depends less on what else the machine does.
"""

import argparse
from collections import defaultdict
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from statistics import median, quantiles

from playwright.sync_api import sync_playwright
from support.nodes import serve_demo
from support.people import CHROMIUM, PASSWORD, PLAIN, Person

WATCH = """const text = () => document.querySelector("[role=log] article")?.textContent;
for (const type of ["click", "keydown"]) addEventListener(type, ({ timeStamp }) => {
  const before = text();
  window.painted = new Promise((done) => {
    const look = () => {
      if (type === "click" && [before, undefined].includes(text())) requestAnimationFrame(look);
      // A task that a frame's callback plans runs after that frame was painted.
      else scheduler.postTask(() => done(performance.now() - timeStamp), { priority: "user-blocking" });
    };
    requestAnimationFrame(look);
  });
}, true);"""


class Reader:
    """Somebody in their largest community. `samples` has (painted, CPU) in milliseconds, by action."""

    def __init__(self, person: Person):
        self.page = person.page
        self.samples: dict[str, list[tuple[float, float]]] = defaultdict(list)
        self.page.goto(PLAIN)
        person.call("POST", "/auth/login", {"login": person.name, "password": PASSWORD})
        guild = max(person.call("GET", "/users/@me/guilds?with_counts=true"), key=lambda one: one["approximate_member_count"])["id"]
        channels = [one for one in person.call("GET", f"/guilds/{guild}/channels") if one["type"] == 0 and one["last_message_id"]]
        self.page.add_init_script(WATCH)
        self.page.goto(f"/channels/{guild}")
        self.page.locator(".channels li a").first.wait_for()
        links = [self.page.locator(f".channels a[href$='/{one['id']}']") for one in sorted(channels, key=lambda one: -one["last_seq"])]
        self.links = [link for link in links[:30] if link.count()][:5]
        for link in self.links:
            link.click()
            self.page.locator("[role=log] article").first.wait_for()
            self.page.wait_for_timeout(1000)
        self.devtools = person.context.new_cdp_session(self.page)
        self.devtools.send("Performance.enable")

    def cpu(self) -> float:
        return next(one["value"] for one in self.devtools.send("Performance.getMetrics")["metrics"] if one["name"] == "ThreadTime") * 1000

    def measure(self, action: str, act: Callable[[], None], rest: int) -> None:
        before = self.cpu()
        act()
        painted = self.page.evaluate("painted")
        self.page.wait_for_timeout(rest)
        self.samples[action].append((painted, self.cpu() - before))

    def switch(self) -> None:
        for link in self.links:
            link.hover()
            self.page.mouse.down()
            self.page.wait_for_timeout(200)
            self.measure("switch", self.page.mouse.up, 400)

    def type(self) -> None:
        field = self.page.locator(".composer textarea")
        for action, start, letters in (("key", "", "see you at the hut"), ("mention", "@", "mare")):
            field.fill(start)
            for letter in letters:
                self.measure(action, lambda: self.page.keyboard.press(letter), 80)
        field.clear()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("flux", "--large", "--small"):
        parser.add_argument(name, type=lambda text: Path(text).resolve())
    parser.add_argument("--login", default="nia")
    parser.add_argument("--rounds", type=int, default=6)
    asked = parser.parse_args()
    with ExitStack() as cleanup:
        browser = cleanup.enter_context(sync_playwright()).chromium.launch(**CHROMIUM)
        readers = {}
        for name, flags, data in (("small", [], asked.small), ("large", ["--large"], asked.large)):
            node = cleanup.enter_context(serve_demo(asked.flux, PASSWORD, *flags, data=data))
            person = Person(asked.login, node.client, browser)
            cleanup.callback(person.leave)
            readers[name] = Reader(person)
        for _ in range(asked.rounds):
            for reader in readers.values():
                reader.switch()
                reader.type()
    print(f"{'':15}{'painted':>10}{'95 %':>10}{'CPU':>10}{'CPU / small':>13}")
    for action, samples in readers["small"].samples.items():
        small = median(cpu for _, cpu in samples)
        for name, reader in readers.items():
            painted, cpu = zip(*reader.samples[action])
            slow = quantiles(painted, n=20, method="inclusive")[-1]
            print(f"{action:9}{name:6}{median(painted):7.1f} ms{slow:7.1f} ms{median(cpu):7.1f} ms{median(cpu) / small:13.2f}")


if __name__ == "__main__":
    main()
