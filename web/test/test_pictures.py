"""Pictures load in the size in which they are shown, and only from the server."""

import os
import re
import subprocess
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest
from playwright.sync_api import expect
from support.chat import club
from support.nodes import ROOT, serve, start
from support.pictures import png

# Ten messages with a photo of 12 megapixels each: grain, as from a sensor, over shapes of many sizes.
SEND_PHOTOS = """async (channel) => {
  let seed = 1;
  const random = () => (seed = (seed * 48271) % 2147483647) % 256;
  const noise = (side) => {
    const tile = new OffscreenCanvas(side, side);
    const pixels = Uint8ClampedArray.from({ length: side * side * 4 }, (_, at) => (at % 4 === 3 ? 255 : random()));
    tile.getContext("2d").putImageData(new ImageData(pixels, side), 0, 0);
    return tile;
  };
  const canvas = new OffscreenCanvas(4000, 3000);
  const pen = canvas.getContext("2d");
  for (const [side, share] of [[6, 1], [40, 0.3], [300, 0.15]]) {
    pen.globalAlpha = share;
    pen.drawImage(noise(side), 0, 0, 4000, 3000);
  }
  pen.globalAlpha = 0.1;
  pen.fillStyle = pen.createPattern(noise(256), "repeat");
  pen.fillRect(0, 0, 4000, 3000);
  const photo = await canvas.convertToBlob({ type: "image/jpeg", quality: 0.85 });
  for (let number = 0; number < 10; number += 1) {
    const body = new FormData();
    body.set("files[0]", photo, `photo-${number}.jpg`);
    const answer = await fetch(`/api/v10/channels/${channel}/messages`, { method: "POST", body });
    if (!answer.ok) throw new Error(await answer.text());
  }
  return photo.size;
}"""
LOADED = """() => [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
  .reduce((sum, one) => sum + one.transferSize, 0)"""


@pytest.fixture(scope="module")
def packed():
    """A node with the client that people get. The tests' quick build is not compressed."""
    subprocess.run([ROOT / "web/build", "--unchecked"], check=True)
    yield from start(1)


@pytest.mark.parametrize("density", [1, 2])
def test_ten_large_photos_load_under_a_megabyte(packed, people, density):
    """All ten are in sight, and the count has the client itself, in a browser that has cached nothing."""
    ada = people("ada", packed.nodes[0], viewport={"width": 1280, "height": 3600}, device_scale_factor=density, service_workers="block")
    ada.make_account()
    guild = ada.call("POST", "/guilds", {"name": "Hut Club"})["id"]
    channel = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    size = ada.page.evaluate(SEND_PHOTOS, channel)
    assert size > 1_500_000
    page = ada.go(f"/channels/{guild}/{channel}")
    expect(page.locator(".picture.there")).to_have_count(10)
    sources = page.locator(".picture img").evaluate_all("(all) => all.map((one) => one.currentSrc)")
    assert all(f"width={380 * density}&" in source for source in sources)
    loaded = page.evaluate(LOADED)
    print(f"{loaded} bytes for ten photos of {size}")
    assert 100_000 < loaded < 1_000_000

    page.get_by_role("button", name="Open image: photo-9.jpg").click()
    shown = page.get_by_role("dialog").locator("img")
    expect(shown).to_have_js_property("naturalWidth", 2048)
    page.keyboard.press("+")
    expect(shown).to_have_js_property("naturalWidth", 4000)


def test_an_outside_picture_comes_from_the_server(people, tmp_path, request):
    (tmp_path / "sun.png").write_bytes(png(64, 36))
    site = ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path))
    threading.Thread(target=site.serve_forever, daemon=True).start()
    request.addfinalizer(site.shutdown)
    server = serve(os.environ["FLUX"], 1, ["--set", "outgoing.allowed_networks=127.0.0.1"])
    request.addfinalizer(server.stop)
    ada = people("ada", server.nodes[0])
    ada.register()
    channel, origin = club(ada)["channel"], f"http://127.0.0.1:{site.server_port}"
    asked: list[str] = []
    ada.context.on("request", lambda one: asked.append(one.url))
    embeds = [{"title": name, "image": {"url": f"{origin}/{name}"}} for name in ("sun.png", "gone.png")]
    ada.call("POST", f"/channels/{channel}/messages", {"embeds": embeds})
    picture = ada.page.locator(".embed img")
    expect(picture).to_have_count(1)
    expect(picture).to_have_attribute("src", re.compile("^/external/"))
    expect(picture).not_to_have_js_property("naturalWidth", 0)
    assert not [url for url in asked if url.startswith(origin)]
