"""A virtual X desktop, and Flux Talk Key on it: for Linux, or for Windows under Wine."""

import os
import pty
import re
import select
import signal
import socket
import subprocess
import time
import tty
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .nodes import ORIGIN, free_port, wait_for

PORT = 17402
SIDE_BUTTON = 8


def listeners() -> list[str]:
    """The addresses on which the app's port is open, as the kernel writes them."""
    rows = [line.split() for name in ("tcp", "tcp6") for line in Path("/proc/net", name).read_text().splitlines()]
    return [row[1].split(":")[0] for row in rows if row[1].endswith(f":{PORT:04X}") and row[3] == "0A"]


class Desktop:
    """It has no window manager, so tests give the focus themselves."""

    def __init__(self, home: Path):
        display = f":{free_port()}"
        wine = {"WINEPREFIX": str(home / "wine"), "WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe="}
        self.home, self.environment = home, {"PATH": os.environ["PATH"], "HOME": str(home), "LANG": "C.UTF-8", "DISPLAY": display, **wine}
        self._processes: list[subprocess.Popen] = []
        self.launch("Xvfb", display, "-screen", "0", "1400x950x24", "-nolisten", "tcp", "-noreset")
        wait_for("Xvfb", Path(f"/tmp/.X11-unix/X{display[1:]}").exists)

    def launch(self, *command: object, stdio: int = subprocess.DEVNULL, **variables: str) -> subprocess.Popen:
        streams = {"stdin": stdio, "stdout": stdio, "stderr": stdio}
        self._processes.append(subprocess.Popen(map(str, command), env=self.environment | variables, start_new_session=True, **streams))
        return self._processes[-1]

    def run(self, *command: object, **options) -> subprocess.CompletedProcess:
        return subprocess.run(list(map(str, command)), env=self.environment, capture_output=True, text=True, timeout=120, **options)

    def xdotool(self, *words: object) -> str:
        return self.run("xdotool", *words, check=True).stdout

    def focus(self, title: str) -> None:
        """Also puts the pointer there."""
        # A search fails if any window closes meanwhile. Wine's first start is slow.
        window = wait_for(title, lambda: self.run("xdotool", "search", "--onlyvisible", "--name", title).stdout, 300).split()[0]
        self.xdotool("windowraise", window, "mousemove", "--window", window, 100, 100, "windowfocus", "--sync", window)

    @contextmanager
    def holding(self, key: str | int) -> Iterator[None]:
        """A number is a mouse button."""
        device = "mouse" if isinstance(key, int) else "key"
        self.xdotool(f"{device}down", key)
        try:
            yield
        finally:
            self.xdotool(f"{device}up", key)

    def press(self, key: str | int) -> None:
        # The app polls, and on a crowded machine it does so late.
        with self.holding(key):
            time.sleep(0.4)
        time.sleep(0.3)

    def close(self) -> None:
        if (self.home / "wine").exists():
            # Ends the programs of our own prefix.
            self.run("wineserver", "--kill")
        for process in reversed(self._processes):
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGTERM)
            process.wait()


class App:
    """The program in a terminal that the test reads and writes."""

    def __init__(self, desktop: Desktop, command: list, settings: Path, game: str):
        """`game` is the title of another window of its system."""
        self.desktop, self.command, self.settings, self.game = desktop, command, settings, game
        self.is_windows = command[0] == "wine"
        self._running: list[tuple[subprocess.Popen, int]] = []

    def start(self, *arguments: str, **variables: str) -> None:
        self._terminal, theirs = pty.openpty()
        if self.is_windows:
            # Wine does so only once the program reads, and would misread an earlier Enter.
            tty.setraw(theirs)
        self.process = self.desktop.launch(*self.command, *arguments, stdio=theirs, **variables)
        os.close(theirs)
        self._running.append((self.process, self._terminal))
        self._unread = ""

    def says(self, text: str) -> None:
        """Reads up to the text. Wine draws blanks by moving the cursor, so they do not count."""
        wanted = "".join(text.split())
        while wanted not in (plain := re.sub(r"\x1b\[[\d;?]*[A-Za-z]|\s", "", self._unread)):
            assert select.select([self._terminal], [], [], 60)[0], f"the app does not say {text!r}, but {self._unread!r}"
            self._unread += os.read(self._terminal, 4096).decode(errors="replace")
        self._unread = plain.partition(wanted)[2]

    def answer(self, question: str, line: str = "") -> None:
        self.says(question)
        os.write(self._terminal, f"{line}\r".encode())

    def choose(self, purpose: str, key: str | int) -> None:
        self.says(f"button for {purpose}")
        self.desktop.press(key)

    def set_up(self, talk: str | int, mute: str | int, deafen: str | int = "F9") -> None:
        self.start()
        self.answer("your server's address", f"{ORIGIN}/channels/@me")
        self.answer("Press Enter to go on")
        self.choose("push to talk", talk)
        self.choose("mute", mute)
        self.choose("deafen", deafen)
        self.says("Running.")

    def kill(self) -> None:
        while self._running:
            process, terminal = self._running.pop()
            process.kill()
            process.wait()
            os.close(terminal)
        wait_for("the port to close", lambda: not listeners())


class Stream:
    """A request to the app, as a page would make it."""

    def __init__(self, origin: str = ORIGIN, host: str = f"127.0.0.1:{PORT}", line: str = "GET /keys", end: str = "\r\n"):
        with socket.create_connection(("127.0.0.1", PORT), timeout=60) as connection:
            for piece in (f"{line} HTTP/1.1\r\nHo", f"st: {host}\r\nOrigin: {origin}\r\n{end}"):
                connection.sendall(piece.encode())
                time.sleep(0.02)
            # The file keeps the connection open.
            self._file = connection.makefile()
        self.status = int(self._file.readline().split()[1])
        self.headers = list(iter(lambda: self._file.readline().strip(), ""))

    def until(self, wanted: str | None) -> set[str]:
        """Reads up to an event, or with None to the end. Returns the events before it."""
        earlier, deadline = set(), time.monotonic() + 60
        for line in self._file:
            assert time.monotonic() < deadline, f"no {wanted}, but {earlier}"
            if (event := line.strip().removeprefix("data: ")) == wanted:
                return earlier
            earlier |= {event} - {""}
        assert wanted is None, f"the stream ended before {wanted}"
        return earlier

    def close(self) -> None:
        self._file.close()
