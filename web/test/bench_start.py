"""Measures how soon a channel can be read, on a first visit and on a second one, against real nodes. Run ./build before.

    .venv/bin/python test/bench_start.py PATH_OF_FLUX [--nodes 3] [--runs 5]

A first visit has a login and nothing else: no cache, no worker, no database. The others are new tabs of the same browser.
`readable` is the time from the start of the navigation until a frame with messages was painted, as median and worst of the runs; `shift` the
sum of all layout shifts until the page rests, at worst; `script` the bytes of script that came over the network before it was readable, as the
node packed them; `worker` the number of runs in which the page and all its scripts came from the service worker.
"""

import argparse
from pathlib import Path
from statistics import median

from playwright.sync_api import sync_playwright
from support.nodes import serve
from support.people import CHROMIUM, Person
from support.talk import NO_LIMITS, Talk

WATCH = """window.shift = 0;
new PerformanceObserver((list) => {
  for (const { value } of list.getEntries()) window.shift += value;
}).observe({ type: "layout-shift", buffered: true });
const look = () => {
  // A task that a frame's callback plans runs after that frame was painted.
  if (document.querySelector("[role=log] article .text")) setTimeout(() => { window.readable = performance.now(); });
  else requestAnimationFrame(look);
};
requestAnimationFrame(look);"""
READ = """() => {
  const scripts = performance.getEntriesByType("resource").filter(({ name, responseEnd }) => name.endsWith(".js") && responseEnd < readable);
  return {
    readable,
    shift,
    script: scripts.reduce((sum, one) => sum + (one.transferSize && one.encodedBodySize), 0),
    worker: [...performance.getEntriesByType("navigation"), ...scripts].every(({ workerStart }) => workerStart > 0),
  };
}"""
# Milliseconds for fonts, members and the server's news to arrive and to move something.
REST = 2500


def visit(person: Person, address: str) -> dict:
    page = person.context.new_page()
    page.add_init_script(WATCH)
    page.goto(address)
    page.wait_for_function("() => window.readable && navigator.serviceWorker.controller", polling=250)
    page.wait_for_timeout(REST)
    found = page.evaluate(READ)
    page.close()
    return found


def main() -> None:
    wishes = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    wishes.add_argument("flux", type=lambda text: Path(text).resolve())
    wishes.add_argument("--nodes", type=int, default=3)
    wishes.add_argument("--runs", type=int, default=5)
    wish = wishes.parse_args()
    cases: dict[str, list[dict]] = {"first visit": [], "second visit": [], "offline": []}
    server = serve(wish.flux, wish.nodes, NO_LIMITS)
    try:
        talk = Talk(server.nodes[0])
        talk.fill(200)
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(**CHROMIUM)
            for _ in range(wish.runs):
                person = Person("reader", server.nodes[-1].client, browser)
                talk.admit(person)
                for name, runs in cases.items():
                    person.set_offline(name == "offline")
                    runs.append(visit(person, talk.address))
                person.leave()
    finally:
        server.stop()
    print(f"{'':14}{'readable':>10}{'worst':>10}{'shift':>9}{'script':>11}{'worker':>9}")
    for name, runs in cases.items():
        times, shifts, scripts, workers = ([run[key] for run in runs] for key in ("readable", "shift", "script", "worker"))
        print(f"{name:14}{median(times):7.0f} ms{max(times):7.0f} ms{max(shifts):9.4f}{max(scripts) / 1000:8.1f} kB{sum(workers):4} of {len(runs)}")


if __name__ == "__main__":
    main()
