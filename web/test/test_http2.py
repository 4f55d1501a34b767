"""The client over TLS, where Chromium speaks HTTP/2. A WebSocket on that connection could not be replaced when it dies."""

import os

from playwright.sync_api import expect
from support.nodes import ROOT, Cluster
from support.people import CHROMIUM, PASSWORD


def test_the_gateway_has_a_connection_of_its_own(chromium_type, request):
    cluster = Cluster(1, ["--set", f"web.directory={ROOT}/web/dist"], tls=True, program=os.environ["FLUX"])
    request.addfinalizer(cluster.stop)
    browser = chromium_type.launch(**{**CHROMIUM, "args": [*CHROMIUM["args"], "--ignore-certificate-errors", "--no-proxy-server"]})
    request.addfinalizer(browser.close)
    page = browser.new_page(base_url=cluster.nodes[0].url)
    handshakes = []
    tools = page.context.new_cdp_session(page)
    tools.on("Network.webSocketHandshakeResponseReceived", lambda event: handshakes.append(event["response"]["status"]))
    tools.send("Network.enable")

    def post(path, body):
        return page.evaluate(
            """([path, body]) => fetch("/api/v10" + path, {
                method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) }).then(answer => answer.json())""",
            [path, body])

    page.goto("/register")
    post("/auth/register", {"username": "ada", "password": PASSWORD})
    guild = post("/guilds", {"name": "Club"})["id"]
    channel = post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    assert page.evaluate("performance.getEntriesByType('navigation')[0].nextHopProtocol") == "h2"
    page.goto(f"/channels/{guild}/{channel}")
    for text in ("first", "second"):
        post(f"/channels/{channel}/messages", {"content": text})
        expect(page.get_by_text(text, exact=True)).to_be_visible()
    # Over HTTP/2 the handshake's status is 200.
    assert set(handshakes) == {101}
