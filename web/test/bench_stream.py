"""Measures how soon a viewer sees a picture of an encoder's stream. Run ./build and `test/install chromium encoders` before.

    .venv/bin/python test/bench_stream.py PATH_OF_FLUX [--kilobits 2500 6000] [--runs 10]

The stream has 720p, 30 frames a second and one key frame in 250, as with OBS's defaults. A grain that stands still makes its key
frames large, as a game's are. For each run the viewer joins the call anew, so that the node knows nothing of their bandwidth, and
waits for a random part of the key frame interval. The time is from their click on Watch stream until the browser presents the first
frame. All is on the loopback. The memory is the most by which the node has grown since before the first stream, sampled after each
run.
"""

import argparse
import os
import random
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from playwright.sync_api import expect, sync_playwright
from support.encoders import clip, streaming
from support.nodes import Node, serve
from support.people import CHROMIUM, TIMEOUT, Person
from voices import button, gather, join

FIRST_FRAME = """(button) => new Promise((done) => {
  const start = performance.now();
  const observer = new MutationObserver(() => {
    const video = document.querySelector(".voice-video");
    if (!video) return;
    observer.disconnect();
    video.requestVideoFrameCallback(() => done((performance.now() - start) / 1000));
  });
  observer.observe(document.body, { childList: true, subtree: true });
  button.click();
})"""


def megabytes(node: Node) -> float:
    """The node's own memory, without its Postgres and its mapped files."""
    return int(Path(f"/proc/{node.process.pid}/status").read_text().split("RssAnon:")[1].split()[0]) * 1024 / 1e6


def first_picture(viewer: Person, streamer: Person, wait: float) -> float:
    join(viewer)
    viewer.page.wait_for_timeout(1000 * wait)
    seconds = button(viewer, f"Watch stream: {streamer.name}").evaluate(FIRST_FRAME)
    button(viewer, "Disconnect").click()
    return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("flux")
    parser.add_argument("--kilobits", type=int, nargs="+", default=[2500, 6000])
    parser.add_argument("--runs", type=int, default=10)
    options, chance = parser.parse_args(), random.Random(1)
    expect.set_options(timeout=TIMEOUT)
    with ExitStack() as stack:
        server = serve(options.flux, 1, ["--rate-limits", "off"])
        stack.callback(server.stop)
        [node], browser = server.nodes, stack.enter_context(sync_playwright()).chromium.launch(**CHROMIUM)
        ada, ben = (Person(name, node.client, browser) for name in ("ada", "ben"))
        lounge = gather(ada, ben, isMuted=True)["id"]
        join(ada)
        token = ada.call("POST", f"/channels/{lounge}/stream-key", {})["token"]
        before = megabytes(node)
        for kilobits in options.kilobits:
            for encoder in "ffmpeg", "libdatachannel":
                times, grown = [], 0.0
                with streaming(encoder, clip(kilobits, "-vf", "noise=alls=30"), node, token):
                    for _ in range(options.runs):
                        times.append(first_picture(ben, ada, 1 + chance.uniform(0, 250 / 30)))
                        grown = max(grown, megabytes(node) - before)
                print(f"{encoder} at {kilobits} kbit/s: median {median(times):.2f} s, worst {max(times):.2f} s; {grown:.0f} MB;", end=" ")
                print(f"load {os.getloadavg()[0]:.1f}", flush=True)


if __name__ == "__main__":
    main()
