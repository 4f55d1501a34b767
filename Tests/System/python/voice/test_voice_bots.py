"""Two unpatched discord.py voice clients hear each other over TLS, through a move and through the end of the media's node."""
import itertools
import math
import select
import signal
import socket
import socketserver
import ssl
import threading
import time
from array import array
from contextlib import ExitStack, suppress

import httpx
import pytest
from harness.client import Client, until
from harness.invoker import running
from harness.voice import Talker, hosted_on, new_room

RATE, SECOND = 48_000, 4 * 48_000


def tone(hertz):
    return array("h", (int(9000 * math.sin(2 * math.pi * hertz * (index // 2) / RATE)) for index in range(2 * RATE))).tobytes()


def hears(recording, hertz):
    """Waits for a new half second of this tone."""
    start = recording.stat().st_size

    def has_tone():
        left = array("h", recording.read_bytes()[start:][-SECOND // 2:])[::2]
        return abs(sum((one < 0) != (other < 0) for one, other in itertools.pairwise(left)) - hertz) < 5

    until(has_tone)


class Forwarding(socketserver.BaseRequestHandler):
    def handle(self):
        node = next(node for node in self.server.nodes if node.get("/readyz") is not None)
        with suppress(OSError), socket.create_connection(("127.0.0.1", node.client)) as inner:
            other = {inner: self.request, self.request: inner}
            self.server.connections.append((self.request, inner.dup()))
            try:
                while data := (source := select.select(other, [], [])[0][0]).recv(65536):
                    other[source].sendall(data)
            finally:
                if not self.server.keeps_inner:
                    inner.shutdown(socket.SHUT_RDWR)


@pytest.fixture
def balancer():
    """Gives each connection to the first ready one of its `nodes`. With `keeps_inner`, a node does not learn that a client has gone."""
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Forwarding) as server:
        server.daemon_threads, server.url = True, f"https://127.0.0.1:{server.server_address[1]}"
        server.connections, server.keeps_inner = [], False
        threading.Thread(target=server.serve_forever).start()
        yield server
        server.shutdown()
        for _, inner in server.connections:
            inner.close()


@pytest.mark.long
@pytest.mark.parametrize(("how", "lost"), [
    (signal.SIGKILL, "media"), (signal.SIGKILL, "sockets"), (signal.SIGKILL, "media sockets"),
    (signal.SIGKILL, "media sockets sessions"), (signal.SIGTERM, "media sockets sessions"),
])
def test_bots_play_and_record(own_cluster, balancer, monkeypatch, tmp_path, how, lost):
    """`lost` names what the ending node has: the room's media, the bots' voice sockets, their sessions."""
    cluster = own_cluster(3, "--set", f"public_url={balancer.url}", tls=True)
    monkeypatch.setenv("SSL_CERT_FILE", str(cluster.certificate))
    monkeypatch.setattr("harness.client.TRANSPORT", httpx.HTTPTransport(verify=ssl.create_default_context()))
    *others, last = cluster.nodes
    # A recording discord.py waits 30 s on the dead node's address in this case (protocol 9.6). So one bot only plays.
    recorders = [660] if lost == "media sockets" else [440, 660]
    ada = Client(others[0].url).register()
    adas = Talker(ada)
    lounge = hosted_on(last if "media" in lost else others[0], adas, lambda: new_room(ada))
    hall = ada.post(f"/guilds/{adas.guild}/channels", {"name": "hall", "type": 2})["id"]
    bots = {hertz: ada.make_bot(adas.guild, 0) for hertz in (440, 660)}

    def hear_each_other():
        for hertz in recorders:
            hears(tmp_path / f"{hertz}.heard", 440 + 660 - hertz)

    with ExitStack() as stack:
        for (hertz, bot), node in zip(bots.items(), others, strict=True):
            balancer.nodes = [last, *others] if "sockets" in lost and recorders != [hertz] else others
            bot.url = balancer.url if "sessions" in lost else node.url
            tune, recording = tmp_path / f"{hertz}.pcm", tmp_path / f"{hertz}.heard"
            tune.write_bytes(tone(hertz) * 120)
            recording.touch()
            files = tune, recording if hertz in recorders else ""
            stack.enter_context(running("voice", "Tests/System/python/voice/voice_bot.py", bot, lounge, *files))
        hear_each_other()
        if len(recorders) == 2:
            for bot in bots.values():
                ada.patch(f"/guilds/{adas.guild}/members/{bot.id}", {"channel_id": hall})
            hear_each_other()
        last.end(how)
        began = time.monotonic()
        hear_each_other()
        print(f"half a second of each tone is recorded {time.monotonic() - began:.2f} s after the node's end")


@pytest.mark.long
@pytest.mark.parametrize("is_noticed", [True, False], ids=["closed", "half open"])
def test_a_bot_is_back_when_the_balancer_drops_its_voice_socket(own_cluster, balancer, monkeypatch, tmp_path, is_noticed):
    cluster = own_cluster(2, "--set", f"public_url={balancer.url}", tls=True)
    monkeypatch.setenv("SSL_CERT_FILE", str(cluster.certificate))
    monkeypatch.setattr("harness.client.TRANSPORT", httpx.HTTPTransport(verify=ssl.create_default_context()))
    ada = Client(cluster.nodes[0].url).register()
    adas = Talker(ada)
    lounge = hosted_on(cluster.nodes[0], adas, lambda: new_room(ada))
    balancer.nodes, balancer.keeps_inner = cluster.nodes, not is_noticed
    with ExitStack() as stack:
        for hertz in 440, 660:
            tune, recording = tmp_path / f"{hertz}.pcm", tmp_path / f"{hertz}.heard"
            tune.write_bytes(tone(hertz) * 120)
            recording.touch()
            stack.enter_context(running("voice", "Tests/System/python/voice/voice_bot.py", ada.make_bot(adas.guild, 0), lounge, tune, recording))
        hears(tmp_path / "440.heard", 660)
        balancer.nodes, dropped = cluster.nodes[::-1], len(balancer.connections)
        began = time.monotonic()
        for outer, _ in balancer.connections[:dropped]:
            with suppress(OSError):
                outer.shutdown(socket.SHUT_RDWR)
        # The media outlive a socket, so sound proves nothing before both bots have connected again.
        until(lambda: len(balancer.connections) >= dropped + 2)
        for hertz in 440, 660:
            hears(tmp_path / f"{hertz}.heard", 440 + 660 - hertz)
        print(f"both are back, and have each recorded half a second, {time.monotonic() - began:.2f} s after the drop")
