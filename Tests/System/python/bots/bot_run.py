"""Programs under `flux bot run`. One that slipped past it would call Discord, so `run` gives these tests a network of their own."""
import contextlib
import os
import signal
import subprocess
import tempfile
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from harness.client import TIMEOUT, Client
from nodes import ROOT

PROGRAMS = Path(__file__).with_name("discord_programs")
ISOLATED = [pytest.mark.isolated, pytest.mark.skipif("FLUX_TEST_ISOLATED" not in os.environ, reason="needs the namespace of `run`")]


def tool(environment, name="python"):
    return ROOT / f".build/venv-{environment}/bin/{name}"


def command(server, *words):
    assert len(Path("/proc/net/route").read_text().splitlines()) <= 1, "this network has a way out"
    return [os.environ["FLUX"], "bot", "run", "--server", server, "--", *map(str, words)]


def variables(**more):
    """The machine's own proxy is out of reach here."""
    kept = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    return kept | {name: str(value) for name, value in more.items()}


def finish(server, *words, status=0, **more):
    done = subprocess.run(command(server, *words), env=variables(**more), capture_output=True, text=True, timeout=8 * TIMEOUT)
    assert status in (None, done.returncode), done.stdout[-3000:] + done.stderr[-3000:]
    return done


@contextlib.contextmanager
def started(server, *words, ready="ready", **more):
    """Runs a program until it has printed `ready`, and stops it as Ctrl-C would. Its `output()` is what it has printed."""
    with tempfile.NamedTemporaryFile() as log:
        process = subprocess.Popen(command(server, *words), env=variables(PYTHONUNBUFFERED=1, **more), stdin=subprocess.DEVNULL,
                                   stdout=log, stderr=log, preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
        process.output = Path(log.name).read_text
        try:
            end = time.monotonic() + 8 * TIMEOUT
            while ready not in process.output():
                assert process.poll() is None and time.monotonic() < end, "the program did not start"
                time.sleep(0.05)
            yield process
            process.send_signal(signal.SIGINT)
            process.wait(TIMEOUT)
        finally:
            process.kill()
            print(process.output())


def make_scene(server):
    """A guild of an `owner` and a `member`, with a `bot`. `variables` tell a program of them."""
    owner, member = Client(server).register(), Client(server).register()
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel, lounge = (owner.post(f"/guilds/{guild}/channels", {"name": "talk", "type": kind})["id"] for kind in (0, 2))
    owner.invite(member, channel)
    bot = owner.make_bot(guild)
    told = {"TOKEN": bot.token.removeprefix("Bot "), "GUILD": guild, "CHANNEL": channel, "LOUNGE": lounge, "MEMBER": member.id}
    return SimpleNamespace(server=server, owner=owner, member=member, guild=guild, channel=channel, bot=bot, variables=told)
