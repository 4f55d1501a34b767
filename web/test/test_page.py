"""The page in its browser: newer versions, notifications, and logins that end."""

import os
import shutil
import signal
from pathlib import Path

from playwright.sync_api import expect
from support.nodes import serve
from support.people import PASSWORD

DIST = Path(__file__).parents[1] / "dist"
COUNT_TONES = """window.tones = 0;
const { createOscillator } = AudioContext.prototype;
AudioContext.prototype.createOscillator = function () { window.tones += 1; return createOscillator.call(this); };"""


def test_a_newer_version_is_offered_and_the_open_page_works_on(people, tmp_path):
    client = tmp_path / "client"
    shutil.copytree(DIST, client)
    tmp_path.chmod(0o755)
    server = serve(os.environ["FLUX"], 1, ["--set", f"web.directory={client}"])
    try:
        ada = people("ada", server.nodes[0])
        ada.register()
        ada.page.wait_for_function("() => navigator.serviceWorker.controller !== null")
        second = ada.tab()
        # Plain HTTP has no service worker that would find the new version.
        lin = people("lin", server.nodes[0], base_url="http://chat.lan")
        lin.register()
        expect(lin.page.get_by_role("heading", name="Welcome")).to_be_visible()

        # Another build: the scripts have other names, and those of before are gone from the server.
        scripts = list(client.glob("assets/*.js"))
        for text in [*scripts, client / "index.html", client / "sw.js"]:
            code = text.read_text()
            for script in scripts:
                code = code.replace(script.name, f"next-{script.name}")
            text.write_text(code)
        for script in scripts:
            script.rename(script.with_name(f"next-{script.name}"))
        for packed in [*client.rglob("*.gz"), *client.rglob("*.br")]:
            packed.unlink()
        server.nodes[0].end(signal.SIGTERM)
        server.nodes[0].start()
        for person in (ada, lin):
            expect(person.page.get_by_text("An update is available.")).to_be_visible()

        # Lazily loaded code still loads, and nobody is thrown out of the page.
        ada.page.get_by_role("link", name="Friends").first.click()
        expect(ada.page.get_by_role("tab", name="Add friend")).to_be_visible()
        ada.page.get_by_role("button", name="Reload").click()
        ada.page.wait_for_function("() => document.querySelector('script[src*=next]') !== null")
        expect(ada.page.get_by_role("tab", name="Add friend")).to_be_visible()
        # For another tab the new worker is active already.
        second.get_by_role("button", name="Reload").click()
        second.wait_for_function("() => document.querySelector('script[src*=next]') !== null")
    finally:
        server.stop()


def test_one_tab_speaks_for_all(server, people):
    ada = people("ada", server.nodes[0], bare=True)
    # Only a browser that remembers its people lets them have notifications.
    lin = people("lin", server.nodes[-1], keeps=True, permissions=["notifications"])
    lin.context.add_init_script(
        """window.told = [];
        if (window.ServiceWorkerRegistration)
            ServiceWorkerRegistration.prototype.showNotification = async (title, { body }) => void window.told.push(body);"""
    )
    lin.context.add_init_script(COUNT_TONES)
    ada.register()
    lin.register()
    lin.page.wait_for_function("() => navigator.serviceWorker.controller !== null")
    other = lin.tab("/channels/@me")
    expect(other.get_by_role("link", name="Friends").first).to_be_visible()
    ada.page.wait_for_function("client.phase.get() === 'in'")
    channel = ada.direct(lin)
    # The three arrive together, however long the server takes for each.
    lin.line.stall()
    for index in range(3):
        ada.call("POST", f"/channels/{channel}/messages", {"content": f"message {index}"})
    lin.line.flow()
    for page in (lin.page, other):
        page.wait_for_function("() => document.title.startsWith('(3) ')")
    lin.page.wait_for_function("() => window.told.length === 1")
    ada.call("POST", f"/channels/{channel}/messages", {"content": "One more"})
    lin.page.wait_for_function("() => window.told.length === 2")
    # Each time a chime of two tones, from the tab that was there first.
    assert lin.page.evaluate("[window.told, window.tones]") == [["3 new messages", "One more"], 4]
    assert other.evaluate("[window.told, window.tones]") == [[], 0]


def test_tabs_without_locks_make_one_sound(server, people):
    ada = people("ada", server.nodes[0], bare=True)
    lin = people("lin", server.nodes[-1], bare=True, base_url="http://chat.lan")
    lin.context.add_init_script(COUNT_TONES)
    ada.register()
    lin.register()
    tabs = [lin.page, lin.tab(), lin.tab()]
    for tab in tabs:
        tab.wait_for_function("client.isSynced.get()")
    channel = ada.direct(lin)
    ada.call("POST", f"/channels/{channel}/messages", {"content": "Hello"})
    lin.until(lambda: any(tab.evaluate("tones") for tab in tabs), True)
    lin.page.wait_for_timeout(500)
    assert sorted(tab.evaluate("tones") for tab in tabs) == [0, 0, 2]


def test_a_login_that_ends_elsewhere_leads_to_the_door_and_deletes_the_draft(server, people):
    ada = people("ada", server.nodes[0], bare=True)
    ada.register()
    ada.page.wait_for_function("client.phase.get() === 'in'")
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    ada.page.wait_for_function(f"client.store.channelsOf('{guild}').length > 0")
    channel = ada.page.evaluate(f"client.store.channelsOf('{guild}')[0].id")
    # Too long to follow the account, from which it would return.
    ada.page.evaluate(f"client.drafts.set('{channel}', {{ content: 'half a thought'.repeat(600), files: [] }})")

    away = people("away", server.nodes[0], bare=True)
    away.go()
    login = {"login": ada.name, "password": PASSWORD}
    away.page.evaluate("(login) => client.logIn(login)", login)
    away.page.wait_for_function("client.phase.get() === 'in'")
    own = away.call("GET", "/auth/sessions")["user_sessions"]
    away.call("POST", "/auth/sessions/logout", {"session_ids": [own[-1]["id"]]})
    ada.page.wait_for_function("client.phase.get() === 'out'")
    assert ada.page.evaluate("client.store.me.get()") is None

    ada.page.evaluate("(login) => client.logIn(login)", login)
    ada.page.wait_for_function("client.phase.get() === 'in'")
    assert ada.page.evaluate("client.drafts.size") == 0
