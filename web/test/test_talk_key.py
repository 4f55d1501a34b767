"""Flux Talk Key for Linux and, under Wine, for Windows: alone, and in calls while another window has the focus.

test/run gives these tests a network namespace of their own, so the app's port is free and Wine has no way out.
"""

import os
import platform
import shutil
import signal
import subprocess
import tarfile
import tempfile
from pathlib import Path

import pytest
from playwright.sync_api import expect
from support.desktop import PORT, SIDE_BUTTON, App, Desktop, Stream, listeners
from support.nodes import ORIGIN, ROOT, serve, wait_for
from support.people import CHROMIUM
from support.webdriver import FirefoxWithSpeakers
from voices import gather, hears, join, stands_still

pytestmark = pytest.mark.skipif(platform.machine() != "x86_64", reason="the app is built for x86-64")
each_system = pytest.mark.parametrize("app", ["linux", "windows"], indirect=True)
on_linux = pytest.mark.parametrize("app", ["linux"], indirect=True)


@pytest.fixture(scope="module")
def home():
    """It has a web client with the downloads, and the unpacked app. Every user may enter it."""
    assert len(Path("/proc/net/route").read_text().splitlines()) <= 1, "there is a network: start this with test/run"
    with tempfile.TemporaryDirectory(prefix="flux-desktop-", ignore_cleanup_errors=True) as name:
        path = Path(name)
        path.chmod(0o755)
        shutil.copytree(ROOT / "web/dist", path / "web")
        subprocess.run([ROOT / "web/talk-key/build", path / "web/downloads", "-Werror"], check=True)
        with tarfile.open(path / "web/downloads/flux-talk-key.tar.gz") as archive:
            archive.extractall(path)
        yield path


@pytest.fixture(scope="module")
def node(home):
    # Firefox calls no loopback.
    keys = [f"web.directory={home}/web", "rate_limits.enabled=off", "voice.listen=10.77.0.1:0"]
    server = serve(os.environ["FLUX"], 1, [word for key in keys for word in ("--set", key)])
    yield server.nodes[0]
    server.stop()


@pytest.fixture(scope="module")
def desktop(home):
    started = Desktop(home)
    yield started
    started.close()


@pytest.fixture(scope="module")
def linux(desktop, home):
    desktop.launch("xterm", "-T", "Game", "-e", "cat")
    return [home / "flux-talk-key"], home / ".config/flux-talk-key.txt", "Game"


@pytest.fixture(scope="module")
def windows(desktop, home):
    # Wine sees keys only in its own windows, as a game's would be.
    desktop.launch("wine", "notepad")
    desktop.focus("Notepad")
    [roaming] = home.glob("wine/drive_c/users/*/AppData/Roaming")
    return ["wine", home / "web/downloads/flux-talk-key.exe"], roaming / "flux-talk-key.txt", "Notepad"


@pytest.fixture
def app(desktop, request):
    """It has no settings and does not run yet. The window `app.game` has the focus."""
    made = App(desktop, *request.getfixturevalue(request.param))
    desktop.focus(made.game)
    yield made
    made.kill()
    made.settings.unlink(missing_ok=True)


@each_system
def test_a_double_click_opens_a_window_that_asks_for_everything(app, desktop):
    desktop.launch(*(["wine", "start", "/unix", app.command[1]] if app.is_windows else app.command))
    wait_for("the app", listeners)
    desktop.focus("Flux Talk Key")
    desktop.xdotool("type", "--delay", 50, "Chat.Example\r\r")

    def is_saved():
        # The test cannot read the window, so any may become the talk key.
        desktop.press("F8")
        desktop.press(SIDE_BUTTON)
        desktop.press("F9")
        return app.settings.exists()

    wait_for("the settings", is_saved)
    assert Stream("https://chat.example").status == 200
    *keys, server = (line.split()[1] for line in app.settings.read_text().splitlines())
    assert (set(keys), server) == ({"119", "120", "5"} if app.is_windows else {"74", "75", "264"}, "https://chat.example")
    desktop.press("ctrl+c")
    wait_for("the app to end", lambda: not listeners())


@each_system
def test_it_reports_only_the_chosen_keys_and_remembers_them(app, desktop):
    app.set_up(talk="F8", mute=SIDE_BUTTON)
    app.kill()
    app.start()
    app.says("Push to talk: F8 Mute: mouse button 4 Deafen: F9")
    page = Stream()
    page.until("up")
    for other in ("F7", "a", 9):
        desktop.press(other)
    desktop.press(SIDE_BUTTON)
    assert page.until("mute") <= {"up"}
    desktop.press("F9")
    assert page.until("deafen") <= {"up"}
    with desktop.holding("F8"):
        assert page.until("down") <= {"up"}
    assert page.until("up") <= {"down"}

    app.answer("Press Enter here")
    page.until(None)
    app.answer("an address to add", "me@chat.example")
    app.says("That is no address.")
    app.answer("an address to add", "chat.example")
    app.answer("2. https://chat.example", "1")
    app.answer("1. https://chat.example")
    app.choose("push to talk", "Return")
    app.choose("mute", "F8")
    app.says("That is your talk key.")
    app.choose("mute", "Escape")
    app.choose("deafen", "Return")
    app.says("Push to talk: F8 Mute: none Deafen: F9")
    assert (Stream().status, Stream("https://chat.example").status) == (403, 200)


@each_system
def test_it_answers_only_chosen_servers_and_eight_pages(app, desktop):
    app.set_up(talk="F8", mute="Escape")
    assert listeners() == ["0100007F"]
    for status, request in [
        (403, {"origin": "http://other.localhost"}),
        (403, {"host": f"flux.localhost:{PORT}"}),
        (404, {"line": "POST /down"}),
        (408, {"end": ""}),
        (431, {"end": "x" * 8192}),
    ]:
        refused = Stream(**request)
        assert (refused.status, refused.headers) == (status, ["Content-Length: 0", "Connection: close"])

    pages = [Stream() for _ in range(8)]
    assert Stream().status == 503
    with desktop.holding("F8"):
        for page in pages:
            assert f"Access-Control-Allow-Origin: {ORIGIN}" in page.headers
            page.until("down")
    pages[0].close()
    wait_for("a free place", lambda: Stream().status == 200)
    app.start()
    app.says("running already?")


@each_system
def test_a_wrong_settings_file_is_named_and_kept(app):
    app.settings.parent.mkdir(exist_ok=True)
    for text, complaint in [("talk 74\nserver *\n", "Line 2 of"), ("#\n" * 10_000, "is larger than 16384 bytes")]:
        app.settings.write_text(text)
        app.start()
        app.says(complaint)
        app.answer("Press Enter to close.")
        assert (app.process.wait(60), app.settings.read_text()) == (1, text)


@on_linux
def test_commands_work_without_x_and_only_for_their_user(app, desktop, home):
    app.start(WAYLAND_DISPLAY="wayland-0")
    app.answer("your server's address", ORIGIN)
    app.answer("Press Enter to go on")
    app.says("flux-talk-key down")
    app.kill()
    assert "No running Flux Talk Key" in desktop.run(*app.command, "down").stderr
    assert "libX" not in desktop.run("ldd", *app.command).stdout

    app.start("run", DISPLAY="")
    app.says("Running.")
    # Its `up` is lost.
    desktop.run(*app.command, "down", check=True)
    page = Stream()
    assert page.until("up") == set()
    # Only the socket's own mode is left to refuse.
    app.settings.parent.chmod(0o755)
    assert (home / ".config/flux-talk-key.socket").stat().st_mode & 0o077 == 0
    if os.geteuid() == 0:
        assert desktop.run(*app.command, "down", user="nobody").returncode == 1
    for command, before in [("mute", "up"), ("deafen", "up"), ("down", "up"), ("up", "down")]:
        desktop.run(*app.command, command, check=True)
        assert page.until(command) <= {before}


@pytest.fixture
def window(chromium_type, desktop, node):
    """Chromium on the desktop. It has no proxy, and takes the node for a server on the internet."""
    address = f"127.0.0.1:{node.client}"
    flags = [f"--host-resolver-rules=MAP flux.localhost {address}", f"--ip-address-space-overrides={address}=public"]
    browser = chromium_type.launch(**CHROMIUM | {"args": CHROMIUM["args"] + flags}, headless=False, env=desktop.environment)
    yield browser
    browser.close()


def is_open(person) -> bool:
    return person.page.evaluate("() => captures.at(-1).enabled")


def talks_until_the_app_fails(app: App, ada, ben) -> None:
    """Ada's talk key is F8, her mute key the side button, and her deafen key F9."""
    desktop = app.desktop
    stands_still(ben)
    with desktop.holding("F8"):
        hears(ben)
        for key, should_be_open in (SIDE_BUTTON, False), (SIDE_BUTTON, True), ("F9", False), ("F9", True):
            desktop.press(key)
            ada.until(lambda: is_open(ada), should_be_open)
    stands_still(ben)

    with desktop.holding("F8"):
        hears(ben)
        app.process.send_signal(signal.SIGSTOP)
        stands_still(ben)
        app.process.send_signal(signal.SIGCONT)
        hears(ben)
        app.kill()
        stands_still(ben)
    app.start()
    app.says("Running.")
    with desktop.holding("F8"):
        hears(ben)
    ada.until(lambda: is_open(ada), False)


@each_system
def test_a_call_in_chromium_behind_a_game(app, desktop, node, window, people):
    app.set_up(talk="F8", mute=SIDE_BUTTON)
    ada, ben = people("ada", node, browser=window, proxy=None), people("ben", node)
    asked = []
    ada.page.on("request", lambda request: f":{PORT}/" in request.url and asked.append(request))
    # The page's own key is another, so that only the app can open the microphone.
    gather(ada, ben, pushToTalk=True, talkKey="F2")
    channel = ada.page.url

    ada.go("/settings/voice")
    for system, name in [("Windows", "flux-talk-key.exe"), ("Linux", "flux-talk-key.tar.gz")]:
        with ada.page.expect_download() as download:
            ada.page.get_by_role("link", name=f"Download for {system}").press("Enter")
        assert download.value.suggested_filename == name
        assert download.value.path().read_bytes() == (desktop.home / "web/downloads" / name).read_bytes()
    assert not asked
    ada.page.get_by_role("switch", name="Use Flux Talk Key").press("Space")
    expect(ada.page.get_by_text(f"Not connected. Start the app and add {ORIGIN}")).to_be_visible()
    ada.until(lambda: bool(asked), True)
    # Chromium now shows its prompt, which Playwright cannot answer. A granted permission counts only for later requests.
    ada.context.grant_permissions(["local-network-access"])
    ada.page.reload()
    expect(ada.page.get_by_text("Connected. Hold your talk key")).to_be_visible()
    desktop.focus(app.game)
    with desktop.holding("F8"):
        expect(ada.page.get_by_text("Your talk key is pressed.")).to_be_visible()
    ada.check_access("voice settings")

    ada.go(channel)
    join(ada)
    join(ben)
    # A second tab listens too, and must not toggle the mute back.
    expect(ada.tab("/settings/voice").get_by_text("Connected. Hold your talk key")).to_be_visible()
    desktop.focus(app.game)
    with desktop.holding("F8"):
        hears(ben)
        # Playwright hides real changes of the focus from a page.
        assert ada.page.evaluate("() => (dispatchEvent(new Event('blur')), captures.at(-1).enabled)")
    talks_until_the_app_fails(app, ada, ben)

    with desktop.holding("F8"):
        hears(ben)
        ada.context.pages[1].get_by_role("switch", name="Use Flux Talk Key").uncheck()
        stands_still(ben)


@on_linux
def test_a_call_in_firefox(app, node, people, visitors):
    app.set_up(talk="F8", mute=SIDE_BUTTON)
    ada, ben = visitors("ada", node, FirefoxWithSpeakers), people("ben", node)
    # Her proxy leads 127.0.0.1 there.
    ada.line.media = PORT
    gather(ada, ben, pushToTalk=True)
    ada.page.evaluate("""() => {
      const newValue = JSON.stringify({ ...JSON.parse(localStorage["flux-voice"]), talkKeyApp: true });
      // The page may not have loaded the code that listens for this event yet.
      localStorage["flux-voice"] = newValue;
      dispatchEvent(new StorageEvent("storage", { key: "flux-voice", newValue }));
    }""")
    join(ada)
    join(ben)
    talks_until_the_app_fails(app, ada, ben)


@pytest.mark.skipif((ROOT / "web/dist/downloads").exists(), reason="this checkout has built them")
def test_a_server_without_the_downloads_says_so(server, people):
    ada = people("ada", server.nodes[0])
    ada.make_account()
    ada.go("/settings/voice")
    expect(ada.page.get_by_text("This server has no download of the app.")).to_be_visible()
    expect(ada.page.get_by_role("link", name="Download for")).to_have_count(0)
