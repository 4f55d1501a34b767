"""Plays a WAV file into one person's microphone, and writes what another hears, as floats at 48 kHz. `speech/run call` uses it."""

import argparse
import base64
import time
import wave
from pathlib import Path

from playwright.sync_api import sync_playwright
from support.nodes import serve
from support.people import CHROMIUM, Person
from voices import DEFAULTS, gather, join

RECORD = """async () => {
  window.heard = [];
  const { track } = peers.at(-1).getTransceivers().find((one) => one.currentDirection === "recvonly" && one.receiver.track.kind === "audio").receiver;
  const write = (data) => {
    if (data.sampleRate !== 48000) throw new Error(`The sound has ${data.sampleRate} Hz`);
    heard.push(new Float32Array(data.numberOfFrames));
    data.copyTo(heard.at(-1), { planeIndex: 0, format: "f32-planar" });
    data.close();
  };
  new MediaStreamTrackProcessor({ track, maxBufferSize: 1000 }).readable.pipeTo(new WritableStream({ write }));
}"""
RECEIVES = "async () => (await stats('inbound-rtp', 'audio')).some((one) => one.totalSamplesReceived > 0)"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in "flux", "spoken", "heard":
        parser.add_argument(name, type=Path)
    parser.add_argument("--without-rnnoise", action="store_true")
    asked = parser.parse_args()
    with wave.open(str(asked.spoken)) as file:
        seconds = file.getnframes() / file.getframerate()
    server = serve(asked.flux, 1)
    try:
        with sync_playwright() as playwright:
            flags = [*CHROMIUM["args"], f"--use-file-for-fake-audio-capture={asked.spoken}%noloop"]
            browser = playwright.chromium.launch(**CHROMIUM | {"args": flags})
            ada, ben = (Person(name, server.nodes[0].client, browser, service_workers="block") for name in ("ada", "ben"))
            ben.context.add_init_script("navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('', 'NotFoundError'))")
            gather(ada, ben, **DEFAULTS)
            if asked.without_rnnoise:
                ada.page.route("**/noise-model-*", lambda route: route.fulfill(status=404))
            join(ben)
            join(ada)
            end = time.monotonic() + seconds + 2
            ben.until(lambda: ben.page.evaluate(RECEIVES), True)
            ben.page.evaluate(RECORD)
            ada.page.wait_for_timeout(1000 * (end - time.monotonic()))
            asked.heard.write_bytes(base64.b64decode(ben.page.evaluate("async () => (await new Blob(heard).bytes()).toBase64()")))
    finally:
        server.stop()


if __name__ == "__main__":
    main()
