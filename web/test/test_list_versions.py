"""A new session fetches only the lists that have changed."""

import re
from datetime import datetime, timedelta, timezone

import pytest
from playwright.sync_api import expect
from support.guilds import join, make_guild
from support.nodes import Cluster

# Code 1000 ends the session, so the next socket gets READY. Until `away` is false, no socket opens.
SOCKETS = """WebSocket = class extends WebSocket {
  constructor(url) { super(window.away ? url.replace("/gateway", "/api/none") : url); window.socket = this; }
}"""


@pytest.mark.gate
def test_a_return_fetches_only_what_has_changed(server: Cluster, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[0], service_workers="block")
    for person in ada, ben:
        person.make_account()
    guild, channel = make_guild(ada)
    join(ben, ada, channel)

    def say(text):
        return ada.call("POST", f"/channels/{channel}/messages", {"content": text})["id"]

    first, second = (f"/users/@me/saved-messages/{channel}/{say(text)}" for text in ("first", "second"))
    ben.call("PUT", first)
    fetched = []
    ben.context.add_init_script(SOCKETS)
    ben.page.on("request", lambda one: one.method == "GET" and fetched.extend(re.findall(r"/v10(?!/channels)(.*)|localhost(/)$", one.url)))
    page = ben.go(f"/channels/{guild}/{channel}")
    marks = page.locator(".inbox-mark")
    expect(marks).to_have_count(1)

    def come_back(text, *changes):
        page.evaluate("new Promise((done) => { window.away = true; socket.addEventListener('close', () => done()); socket.close(1000); })")
        for change in changes:
            ben.call(*change)
        say(text)
        page.evaluate("window.away = false; dispatchEvent(new Event('pageshow'))")
        expect(page.get_by_role("log").get_by_text(text)).to_be_visible()

    come_back("nothing has changed")
    assert ["".join(path) for path in fetched] == ["/users/@me/saved-messages/ids"]

    later = {"channel_id": channel, "content": "later", "scheduled_timestamp": (datetime.now(timezone.utc) + timedelta(days=1)).isoformat()}
    come_back("both lists have grown", ("PUT", second), ("POST", "/users/@me/scheduled-messages", later))
    expect(marks).to_have_count(2)
    expect(page.get_by_text("Your message will be sent on")).to_be_visible()

    ben.call("DELETE", second)
    expect(marks).to_have_count(1)
    come_back("the version is that of the last READY again", ("PUT", second))
    expect(marks).to_have_count(2)

    come_back("no bookmark is left", ("DELETE", first), ("DELETE", second))
    expect(marks).to_have_count(0)
