"""Voice and video on poor and closed networks. With `-s`, the tests print what they measured."""

import os
import shutil
import subprocess
import time
from contextlib import ExitStack

import pytest
from playwright.sync_api import expect
from support.media_line import MediaLine
from support.nodes import free_port, serve
from voices import gather, grows, hears, join, sees, stats, total

# The fake microphone is silent between its beeps, where a loss would not show. This sound never pauses.
SING = """() => {
  const audio = new AudioContext(), out = audio.createMediaStreamDestination();
  const tone = new OscillatorNode(audio, { type: "sawtooth", frequency: 180 }), wobble = new OscillatorNode(audio, { frequency: 3 });
  wobble.connect(new GainNode(audio, { gain: 50 })).connect(tone.frequency);
  tone.connect(new GainNode(audio, { gain: 0.3 })).connect(out);
  tone.start(), wobble.start();
  window.song = out;
  return peers.at(-1).getSenders().find((one) => one.track?.kind === "audio").replaceTrack(out.stream.getTracks()[0]);
}"""


@pytest.fixture
def ending():
    with ExitStack() as stack:
        yield stack


@pytest.fixture
def call(ending, people):
    """call(keys) starts a node with these voice keys. Ada and Ben talk there, and Ada shows her camera."""

    def start(keys, tcp_to=None, **choices):
        options = [word for key, value in keys.items() for word in ("--set", f"voice.{key}={value}")]
        server = serve(os.environ["FLUX"], 1, options)
        ending.callback(server.stop)
        ada, ben = (people(name, server.nodes[0]) for name in ("ada", "ben"))
        for one in (ada, ben):
            one.line.media = tcp_to
        gather(ada, ben, **choices)
        join(ada, camera=True)
        join(ben)
        hears(ada)
        hears(ben)
        sees(ben)
        return ada, ben

    return start


@pytest.fixture
def line(ending):
    port = free_port()
    made = MediaLine(port)
    made.keys = {"listen": f"127.0.0.1:{port}", "public_addresses": f"127.0.0.1:{made.port}"}
    ending.callback(made.close)
    return made


def candidate(person, side):
    """The "local" or "remote" end of the path in use."""
    [transport] = stats(person, "transport")
    [pair] = [one for one in stats(person, "candidate-pair") if one["id"] == transport["selectedCandidatePairId"]]
    return next(one for one in stats(person, f"{side}-candidate") if one["id"] == pair[f"{side}CandidateId"])


def test_speech_is_whole_and_video_recovers_under_loss_and_delay(call, line):
    line.loss, line.delay = 0.05, 0.05
    ada, ben = call(line.keys)
    ada.page.evaluate(SING)
    # The browser's buffer needs some losses to find its length.
    grows(ben, "audio", "totalSamplesReceived", 10 * 48_000)

    def counts():
        return [total(ben, "audio", "concealedSamples"), total(ben, "audio", "totalSamplesReceived"), total(ben, "video", "framesDecoded"),
                sum(one.get("framesSent", 0) for one in stats(ada, "outbound-rtp", "video"))]

    before = counts()
    grows(ben, "audio", "totalSamplesReceived", 20 * 48_000)
    concealed, samples, decoded, sent = (now - then for now, then in zip(counts(), before))
    print(f"{concealed / samples:.2%} of the sound concealed, {decoded} of {sent} frames decoded")
    # Without repair, the two lines would take a tenth of the sound, and nearly every frame. Chromium skips a repaired frame
    # that is late, unless others build on it.
    assert concealed / samples < 0.03 and decoded > 0.5 * sent
    assert total(ben, "video", "retransmittedPacketsReceived") > 0
    expect(ben.page.get_by_role("img", name="packet loss").first).to_be_visible()
    line.loss = 1
    ben.page.wait_for_timeout(1500)
    line.loss = 0.05
    grows(ben, "video", "framesDecoded", 40)


def test_a_receiver_gets_the_layer_that_its_line_and_its_window_can_use(call, line):
    _, ben = call(line.keys, cameraHeight=360)

    def settles_at(height, after):
        start = time.monotonic()
        ben.until(lambda: total(ben, "video", "frameHeight"), height)
        print(f"{height} lines {time.monotonic() - start:.1f} s after {after}")
        sees(ben)
        hears(ben)

    settles_at(360, "joining")
    line.bitrate = 320_000
    settles_at(180, "the line narrowed")
    line.bitrate = 1e9
    settles_at(360, "the line widened")
    ben.page.set_viewport_size({"width": 360, "height": 480})
    settles_at(180, "the window shrank")


def test_media_follow_a_browser_to_a_new_address(call, line):
    _, ben = call(line.keys)
    line.change_ports()
    grows(ben, "video", "framesDecoded", 40)
    assert ben.page.evaluate("peers.length") == 1


def test_tcp_carries_the_media_where_udp_is_closed(call, line):
    line.loss = 1
    _, ben = call(line.keys, tcp_to=line.target)
    assert candidate(ben, "remote")["protocol"] == "tcp"


def test_ipv6(call):
    _, ben = call({"listen": "[::1]:0"})
    assert "::1" in candidate(ben, "remote")["address"]


@pytest.mark.skipif(not shutil.which("turnserver"), reason="coturn is not installed")
def test_coturn_relays_with_the_passwords_that_the_node_gives(call, ending, tmp_path):
    port = free_port()
    coturn = subprocess.Popen(
        ["turnserver", "-n", "--listening-ip=127.0.0.1", "--relay-ip=127.0.0.1", f"--listening-port={port}", "--allow-loopback-peers",
         "--use-auth-secret", "--static-auth-secret=shared", "--realm=flux", "--no-cli", "--no-tls", "--no-dtls", "--log-file=stdout",
         f"--pidfile={tmp_path}/pid", f"--db={tmp_path}/db"], stdout=subprocess.DEVNULL)
    ending.callback(coturn.wait)
    ending.callback(coturn.kill)
    _, ben = call({"turn_urls": f"turn:127.0.0.1:{port}", "turn_secret": "shared"}, configuration={"iceTransportPolicy": "relay"})
    assert candidate(ben, "local")["candidateType"] == "relay"
