"""Measures a busy channel in the client, beside the plain way, in which every message is in the page. Run ./build before.

    .venv/bin/python test/bench_list.py PATH_OF_FLUX [--ways client list plain] [--nodes 3] [--rows 50000] [--rate 200] [--seconds 6]

    client   the real client, from the gateway to its rows; messages are written to one real node and read from another
    list     the virtual list alone, with simple rows that are all in memory
    plain    the same rows, all in the page

Each line is one case: at the end, where new messages push the others up, and scrolled up, where nothing may move. `95 %` and `99 %` are the
times that so many of the frames stay under; `work` the processor time of the page's main thread for a frame, which says more where the machine
has other things to do; `heap` the memory of the page after a collection; `drift` by how many pixels a message that is being read moved;
`rate` the messages a second that the nodes really took.
"""

import argparse
import subprocess
import tempfile
import threading
import time
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from playwright.sync_api import Browser, Page, sync_playwright
from support.nodes import serve
from support.people import CHROMIUM, Person
from support.talk import NO_LIMITS, Talk

WEB = Path(__file__).parent.parent
WAYS = ["client", "list", "plain"]
# How many times slower the processor is, and whether the reader has scrolled up.
CASES = [(1, False), (1, True), (4, False), (4, True)]

# Counts frames for some seconds, and looks where a message stands that is in the view.
WATCH = """async (seconds) => {
  const log = document.querySelector("[role=log]");
  const { top, bottom } = log.getBoundingClientRect();
  const seen = [...log.querySelectorAll("[data-row]")].find((row) => {
    const box = row.getBoundingClientRect();
    return box.top > top + 40 && box.bottom < bottom;
  });
  const start = seen.getBoundingClientRect().top;
  const frames = [];
  let drift = 0;
  await new Promise((done) => {
    let last = performance.now();
    const end = last + seconds * 1000;
    const frame = (now) => {
      frames.push(now - last);
      last = now;
      // A message that has left the page has moved further than any number says.
      drift = seen.isConnected ? Math.max(drift, Math.abs(seen.getBoundingClientRect().top - start)) : Infinity;
      if (now < end) requestAnimationFrame(frame);
      else done();
    };
    requestAnimationFrame(frame);
  });
  frames.sort((a, b) => a - b);
  return {
    p99: frames[Math.floor(frames.length * 0.99)],
    p95: frames[Math.floor(frames.length * 0.95)],
    count: frames.length,
    rows: log.querySelectorAll("[data-row]").length,
    drift,
  };
}"""


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *args):
        pass


def build(folder: Path) -> None:
    subprocess.run(
        ["node_modules/.bin/esbuild", "test/bench_list.tsx", "--bundle", "--minify", "--format=esm", "--jsx=automatic", "--target=es2022"]
        + ['--define:process.env.NODE_ENV="production"', "--loader:.woff2=file", f"--outdir={folder}", "--log-level=warning"],
        cwd=WEB,
        check=True,
    )
    (folder / "index.html").write_text(
        '<!doctype html><html lang="en"><link rel="stylesheet" href="/bench_list.css"><div id="root"></div>'
        '<script type="module" src="/bench_list.js"></script>'
    )


def measure(page: Page, slower: int, seconds: float, scrolled: bool) -> dict:
    tools = page.context.new_cdp_session(page)
    if scrolled:
        page.mouse.move(640, 300)
        for _ in range(10):
            page.mouse.wheel(0, -700)
            page.wait_for_timeout(50)
        page.wait_for_timeout(500)
    tools.send("Emulation.setCPUThrottlingRate", {"rate": slower})
    tools.send("Performance.enable", {"timeDomain": "threadTicks"})

    def used() -> float:
        metrics = tools.send("Performance.getMetrics")["metrics"]
        return next(one["value"] for one in metrics if one["name"] == "ThreadTime")

    before = used()
    found = page.evaluate(WATCH, seconds)
    found["work"] = (used() - before) * 1000 / found["count"]
    tools.send("Emulation.setCPUThrottlingRate", {"rate": 1})
    tools.send("HeapProfiler.collectGarbage")
    found["heap"] = tools.send("Runtime.getHeapUsage")["usedSize"] / 1e6
    return found


def report(way: str, slower: int, scrolled: bool, found: dict) -> None:
    title = f"{way}, {'scrolled up' if scrolled else 'at the end'}, processor 1/{slower}"
    drift = f"{found['drift']:.1f} px" if scrolled else ""
    print(
        f"{title:36}{found['p95']:7.1f} ms{found['p99']:7.1f} ms{found['work']:7.1f} ms"
        f"{found['rows']:7}{found['heap']:7.1f} MB{drift:>10}{found.get('rate', ''):>6}",
        flush=True,
    )


def measure_client(browser: Browser, wish: argparse.Namespace) -> None:
    server = serve(wish.flux, wish.nodes, NO_LIMITS)
    try:
        talk = Talk(server.nodes[0])
        talk.fill(wish.rows)
        for slower, scrolled in CASES:
            person = Person("reader", server.nodes[-1].client, browser)
            talk.admit(person)
            page = person.go(talk.address)
            page.wait_for_function("() => document.querySelector('[data-message]') && navigator.serviceWorker.controller")
            with talk.flowing(wish.rate):
                # The client fills its window of messages first, as it has after any longer stay.
                page.wait_for_timeout(3000)
                count, start = talk.count, time.monotonic()
                found = measure(page, slower, wish.seconds, scrolled)
                found["rate"] = round((talk.count - count) / (time.monotonic() - start))
            report("client", slower, scrolled, found)
            if not scrolled:
                # A list that stopped following would have had easy frames.
                page.locator(f"[data-message='{talk.last}']").wait_for()
            person.leave()
    finally:
        server.stop()


def measure_rows(browser: Browser, wish: argparse.Namespace, way: str) -> None:
    with tempfile.TemporaryDirectory() as name:
        build(Path(name))
        server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=name))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        for slower, scrolled in CASES:
            page = browser.new_page(viewport={"width": 1280, "height": 800})
            page.set_default_timeout(600_000)
            page.goto(f"http://127.0.0.1:{server.server_port}/?rows={wish.rows}&rate={wish.rate}&{way}")
            page.locator("[data-row]").first.wait_for(state="attached")
            page.wait_for_timeout(500)
            report(way, slower, scrolled, measure(page, slower, wish.seconds, scrolled))
            page.close()
        server.shutdown()


def main() -> None:
    wishes = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    wishes.add_argument("flux", type=lambda text: Path(text).resolve())
    wishes.add_argument("--ways", nargs="+", choices=WAYS, default=WAYS)
    wishes.add_argument("--nodes", type=int, default=3)
    wishes.add_argument("--rows", type=int, default=50_000)
    wishes.add_argument("--rate", type=int, default=200)
    wishes.add_argument("--seconds", type=float, default=6)
    wish = wishes.parse_args()
    print(f"{wish.rows:,} messages, {wish.rate} more a second, {wish.seconds:g} s a case")
    print(f"{'':36}{'95 %':>10}{'99 %':>10}{'work':>10}{'rows':>7}{'heap':>10}{'drift':>10}{'rate':>6}", flush=True)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(**CHROMIUM)
        for way in wish.ways:
            if way == "client":
                measure_client(browser, wish)
            else:
                measure_rows(browser, wish, way)
        browser.close()


if __name__ == "__main__":
    main()
