"""Voice and video on poor and closed networks, in Chromium and Firefox. With `-s`, the tests print what they measured.

test/run gives them a network namespace of their own, whose addresses are HOST and HOST_V6.
"""

import base64
import os
import shutil
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

import pytest
from support.media_line import MediaLine
from support.nodes import Cluster, free_port, serve
from support.people import CHROMIUM, FLAGS
from support.webdriver import FirefoxWithSpeakers
from voices import (button, gather, grows, guest, hears, hears_nothing_for_ten_seconds, hears_only_on_the_left, join, needs_guests, sees, share,
                    speech, stands_still, stats, total, uploaded_layers, watch)

HOST, HOST_V6 = "10.77.0.1", "fd77::1"
each_browser = pytest.mark.parametrize("browser", ["chromium", "firefox"])
# Notes the longest time between two frames of the incoming video, and whether the server has ever paused it.
STALLS = """() => {
  Object.assign(window, { stall: 0, wasPaused: false });
  let last;
  setInterval(async () => {
    const [{ framesDecoded }] = await stats("inbound-rtp", "video");
    if (framesDecoded !== last?.framesDecoded) last = { framesDecoded, at: performance.now() };
    stall = Math.max(stall, performance.now() - last.at);
    wasPaused ||= Boolean(document.querySelector("[aria-label*='low bandwidth']"));
  }, 100);
}"""


@pytest.fixture
def ending():
    with ExitStack() as stack:
        yield stack


@pytest.fixture
def node(ending):
    """node(keys) starts a node with these voice keys."""

    def start(keys):
        server = serve(os.environ["FLUX"], 1, [word for key, value in keys.items() for word in ("--set", f"voice.{key}={value}")])
        ending.callback(server.stop)
        return server.nodes[0]

    return start


@pytest.fixture
def come(node, people, visitors):
    return lambda name, to, browser: people(name, to) if browser == "chromium" else visitors(name, to, FirefoxWithSpeakers)


@pytest.fixture
def call(node, come):
    """call(keys) starts a node with these voice keys. Ada and Ben talk there, and Ada shows her camera."""

    def start(keys, tcp_to=None, browsers=("chromium", "chromium"), **choices):
        started = node(keys)
        ada, ben = (come(name, started, browser) for name, browser in zip(("ada", "ben"), browsers))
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
    made = MediaLine(port, HOST)
    made.keys = {"listen": f"127.0.0.1:{port}", "public_addresses": f"{HOST}:{made.port}"}
    ending.callback(made.close)
    return made


def candidate(person, side):
    """The "local" or "remote" end of the path in use."""
    [transport] = stats(person, "transport")
    [pair] = [one for one in stats(person, "candidate-pair") if one["id"] == transport["selectedCandidatePairId"]]
    return next(one for one in stats(person, f"{side}-candidate") if one["id"] == pair[f"{side}CandidateId"])


@pytest.mark.parametrize(("sender", "receiver", "sound"), [
    ("chromium", "chromium", "speech"), ("chromium", "chromium", "music"), ("chromium", "firefox", "speech"),
    ("chromium", "firefox", "music"), ("firefox", "chromium", "speech"), ("firefox", "chromium", "music")])
def test_sound_and_picture_are_whole_under_loss_and_delay(call, line, sender, receiver, sound):
    line.loss, line.delay = 0.05, 0.05
    ada, ben = call(line.keys, browsers=(sender, receiver), sound=sound)
    # The reports of the first losses have to come in, and the buffers have to grow.
    grows(ben, "audio", "totalSamplesReceived", 12 * 48_000)

    def counts():
        [heard], [seen] = stats(ben, kind="audio"), stats(ben, kind="video")
        sent = sum(one.get("framesSent", 0) for one in stats(ada, "outbound-rtp", "video"))
        shown = ben.page.evaluate("""() => {
            const video = document.querySelector(".voice-video"), { totalVideoFrames, droppedVideoFrames } = video.getVideoPlaybackQuality();
            return video.mozPaintedFrames ?? totalVideoFrames - droppedVideoFrames;
        }""")
        return heard["concealedSamples"], heard["totalSamplesReceived"], seen["framesDecoded"], shown, sent

    def connections():
        return [one.page.evaluate("() => peers.length") for one in (ada, ben)]

    before, first_connections = counts(), connections()
    grows(ben, "audio", "totalSamplesReceived", 30 * 48_000)
    assert connections() == first_connections
    concealed, samples, decoded, shown, sent = (now - then for now, then in zip(counts(), before))
    print(f"{sender} to {receiver}, {sound}: {concealed / samples:.2%} of the sound concealed; of {sent} frames, {decoded / sent:.1%} decoded "
          f"and {shown / sent:.1%} shown; load {os.getloadavg()[0]:.1f}")
    # Without repair, the two lines would take a tenth of the sound, and nearly every frame.
    assert concealed / samples < 0.01 and decoded > 0.85 * sent
    ben.until(lambda: ben.page.evaluate("""() => document.querySelector("[aria-label*='packet loss']") !== null"""), True)
    line.loss = 1
    ben.page.wait_for_timeout(1500)
    line.loss = 0.05
    grows(ben, "video", "framesDecoded", 40)


def test_sound_is_whole_under_loss_and_delay_without_a_picture(node, come, line):
    """A picture's long buffer also holds its sound back. Without one, the sound's own buffer has to wait for the repairs."""
    line.loss, line.delay = 0.05, 0.05
    started = node(line.keys)
    both = {browser: come(name, started, browser) for name, browser in [("ada", "chromium"), ("ben", "firefox")]}
    gather(*both.values(), sound="speech")
    for one in both.values():
        join(one)

    def counts_after(seconds):
        grows(both["chromium"], "audio", "totalSamplesReceived", seconds * 48_000)
        return [[total(one, "audio", name) for name in ("concealedSamples", "totalSamplesReceived", "jitterBufferDelay")] for one in both.values()]

    shares = []
    for browser, before, after in zip(both, counts_after(12), counts_after(30)):
        concealed, samples, delay = (now - then for now, then in zip(after, before))
        print(f"to {browser}: {concealed / samples:.2%} of the sound concealed, buffered for {1000 * delay / samples:.0f} ms; load {os.getloadavg()[0]:.1f}")
        shares.append(concealed / samples)
    assert max(shares) < 0.01


def gets_the_whole_large_layer(person):
    """A sender takes a while to find its own bandwidth. Until then, its large layer would fit a narrow line."""

    def bitrate():
        before = total(person, "video", "bytesReceived")
        person.page.wait_for_timeout(3000)
        return (total(person, "video", "bytesReceived") - before) * 8 / 3

    person.until(lambda: bitrate() > 450_000 and total(person, "video", "frameHeight"), 360)


@pytest.mark.parametrize(("browser", "sound"), [("chromium", "speech"), ("chromium", "music"), ("firefox", "speech")])
def test_a_receiver_gets_the_layer_that_its_line_can_carry(call, line, browser, sound):
    line.delay = 0.02
    _, ben = call(line.keys, browsers=("chromium", browser), sound=sound, cameraHeight=360)

    def seconds_until(height):
        start = time.monotonic()
        ben.until(lambda: total(ben, "video", "frameHeight"), height)
        return time.monotonic() - start

    gets_the_whole_large_layer(ben)
    ben.page.evaluate(STALLS)
    # The second time is long enough for the probes to slow down.
    for frames in 100, 400:
        line.bitrate = 320_000
        narrowed = seconds_until(180)
        grows(ben, "video", "framesDecoded", frames)
        assert total(ben, "video", "frameHeight") == 180
        line.bitrate = 1e9
        widened = seconds_until(360)
        print(f"{browser}, {sound}: the small layer {narrowed:.1f} s after narrowing, the large one {widened:.1f} s after widening; "
              f"longest stall so far {ben.page.evaluate('() => stall'):.0f} ms; load {os.getloadavg()[0]:.1f}")
        gets_the_whole_large_layer(ben)
    assert not ben.page.evaluate("() => wasPaused")
    hears(ben)


def test_the_frame_rate_is_halved_before_the_size_changes(call, line):
    ada, ben = call(line.keys, sound="speech", cameraHeight=360)
    gets_the_whole_large_layer(ben)

    def share_of_large_frames():
        def counts():
            return total(ben, "video", "framesDecoded"), max(one["framesSent"] for one in stats(ada, "outbound-rtp", "video") if one["rid"] == "m")

        before = counts()
        ben.page.wait_for_timeout(3000)
        decoded, sent = (now - then for now, then in zip(counts(), before))
        return round(2 * decoded / sent) / 2 if total(ben, "video", "frameHeight") == 360 else None

    for line.bitrate, share_of_frames in (560_000, 0.5), (1e9, 1):
        ben.until(share_of_large_frames, share_of_frames)
    ben.page.set_viewport_size({"width": 360, "height": 480})
    ben.until(lambda: total(ben, "video", "frameHeight"), 180)


@each_browser
def test_only_the_layers_that_somebody_needs_are_uploaded(call, browser):
    ada, ben = call({"listen": f"{HOST}:0"}, browsers=(browser, "chromium"), sound="speech", cameraHeight=360)
    wide = ben.page.viewport_size
    ben.page.set_viewport_size({"width": 360, "height": 480})
    ada.until(lambda: uploaded_layers(ada), ["l"])
    sees(ben)
    ben.page.set_viewport_size(wide)
    button(ben, "Disconnect").click()
    ada.until(lambda: uploaded_layers(ada), [])
    join(ben)
    ben.until(lambda: total(ben, "video", "frameHeight"), 360)


def codec_of(person):
    [video] = stats(person, kind="video")
    return next((one["mimeType"] for one in stats(person, "codec") if one["id"] == video.get("codecId")), None)


def test_h264_gives_way_to_vp8_when_somebody_cannot_play_it(node, come):
    """Without a way out, Firefox cannot fetch its H.264."""
    started = node({"listen": f"{HOST}:0"})
    ada, ben, cem = come("ada", started, "chromium"), come("ben", started, "chromium"), come("cem", started, "firefox")
    gather(ada, ben, cem, cameraHeight=360, videoCodec="H264")
    join(ada, camera=True)
    join(ben)
    ben.until(lambda: total(ben, "video", "frameHeight"), 360)
    assert codec_of(ben) == "video/H264"
    ben.page.set_viewport_size({"width": 360, "height": 480})
    ben.until(lambda: total(ben, "video", "frameHeight"), 180)
    join(cem)
    sees(cem)
    ben.until(lambda: codec_of(ben), "video/VP8")
    sees(ben)


def test_chromium_and_firefox_see_and_hear_each_other_on_a_first_start(call, monkeypatch):
    monkeypatch.setattr(Cluster, "media_listen", None)
    ada, ben = call({}, browsers=("firefox", "chromium"))
    button(ben, "Camera").click()
    sees(ada)


@pytest.mark.parametrize(("address", "cause"), [("127.0.0.1", "cannot call a server on 127.0.0.1"), (HOST, "needs microphone access")])
def test_firefox_is_told_why_it_cannot_call_its_own_machine(node, come, address, cause):
    ada = come("ada", node({"listen": f"{address}:0"}), "firefox")
    gather(ada)
    if address == HOST:
        ada.page.evaluate("() => { navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('', 'NotAllowedError')); }")
    ada.until(lambda: bool(ada.texts("[aria-label='Search messages']")), True)
    ada.press("Lounge")
    ada.until(lambda: cause in "".join(ada.texts(".toasts")), True)


def test_firefox_sends_speech_and_no_typing(node, come, tmp_path):
    files = {name: base64.b64encode(Path(path).read_bytes()).decode() for name, path in speech("files", tmp_path).items()}
    started = node({"listen": f"{HOST}:0"})
    ada, ben = come("ada", started, "firefox"), come("ben", started, "chromium")
    gather(ada, ben, sound="recording", autoSensitivity=True)
    join(ada)
    join(ben)
    ada.until(lambda: ada.page.evaluate("() => 'play' in window"), True)
    ada.page.evaluate("(file) => play(file)", files["speech"])
    hears(ben)
    ada.page.evaluate("(file) => play(file)", files["typing"])
    hears_nothing_for_ten_seconds(ben)


def rejoin(person):
    person.page.evaluate("() => document.querySelector('.voice-leave').click()")
    person.until(lambda: person.page.evaluate("() => peers.at(-1).connectionState"), "closed")
    join(person)


@needs_guests
@each_browser
def test_a_bots_tone_on_the_left_arrives_on_the_left(node, come, browser):
    started = node({"listen": f"{HOST}:0"})
    ada = come("ada", started, browser)
    lounge = gather(ada)["id"]
    join(ada)
    for _ in range(2):
        with guest("udp_bot", started, ada, lounge, "play") as bot:
            assert bot.stdout.readline() == b"joined\n"
            hears_only_on_the_left(ada)
            rejoin(ada)
            hears_only_on_the_left(ada)
        ada.until(lambda: ada.page.evaluate("() => document.querySelectorAll('.voice-tile').length"), 1)


@pytest.fixture
def tab_sharer(chromium_type):
    """A Chromium without fake devices, whose picker chooses the tab called Tone."""
    flags = [*FLAGS, "--auto-select-tab-capture-source-by-title=Tone", "--disable-features=WebRtcHideLocalIpsWithMdns"]
    browser = chromium_type.launch(**{**CHROMIUM, "args": flags, "ignore_default_args": ["--mute-audio"]})
    yield browser
    browser.close()


@pytest.mark.parametrize("mode", ["Better text readability", "Smoother video"])
def test_a_still_screen_that_was_paused_reaches_its_first_viewer(tab_sharer, node, come, people, mode):
    """Shares a real tab, because the browser repeats its last frame, and not that of a canvas."""
    started = node({"listen": f"{HOST}:0"})
    ada, ben = people("ada", started, browser=tab_sharer), come("ben", started, "chromium")
    gather(ada, ben, isMuted=True)
    ada.context.new_page().set_content("<title>Tone</title>A slide")
    ada.page.bring_to_front()
    join(ada)
    share(ada, mode)
    join(ben)

    def active_layers():
        return {one["rid"]: one["active"] for one in stats(ada, "outbound-rtp", "video")}

    ada.until(active_layers, {"l": False, "h": False})
    ada.until(lambda: uploaded_layers(ada), [])
    watch(ben, ada)
    ben.until(lambda: total(ben, "video", "frameHeight"), 360)


@each_browser
def test_a_shared_tabs_tone_on_the_left_arrives_on_the_left(tab_sharer, node, come, people, browser):
    started = node({"listen": f"{HOST}:0"})
    ada, ben = people("ada", started, browser=tab_sharer), come("ben", started, browser)
    gather(ada, ben)
    tab = ada.context.new_page()
    tab.set_content("<title>Tone</title>Tone")
    tab.evaluate("""() => {
        const audio = new AudioContext(), tone = new OscillatorNode(audio);
        tone.connect(new GainNode(audio, { gain: 0.3 })).connect(new StereoPannerNode(audio, { pan: -1 })).connect(audio.destination);
        tone.start();
    }""")
    join(ben)
    for enter in join, rejoin:
        ada.page.bring_to_front()
        enter(ada)
        share(ada)
        watch(ben, ada)
        hears_only_on_the_left(ben)
        sees(ben)
    rejoin(ben)
    watch(ben, ada)
    hears_only_on_the_left(ben)


def test_media_follow_a_browser_to_a_new_address(call, line):
    _, ben = call(line.keys)
    line.change_ports()
    grows(ben, "video", "framesDecoded", 40)
    assert ben.page.evaluate("peers.length") == 1


def test_chromium_and_firefox_stay_through_dead_sockets_a_new_network_and_a_reload(node, come, line):
    started = node(line.keys)
    both = ada, ben = come("ada", started, "chromium"), come("ben", started, "firefox")
    gather(ada, ben, sound="speech")
    for one in both:
        join(one)

    def toggle_mute(person):
        button(person, "Mute").click() if person is ada else person.press("Mute")

    def connections():
        return [one.page.evaluate("() => peers.length") for one in both]

    def hear_each_other(fault, wanted_connections):
        ada.until(connections, wanted_connections)
        for one in both:
            hears(one)
        print(f"{fault}: they heard each other after {time.monotonic() - start:.1f} s; load {os.getloadavg()[0]:.1f}")

    for one, other in both, both[::-1]:
        hears(other)
        toggle_mute(one)
        stands_still(other)
    first, start = connections(), time.monotonic()
    for one in both:
        one.line.forget()
        toggle_mute(one)
    hear_each_other("dead sockets", first)
    # The media stay, and the resumed voice sockets carry the next offers.
    button(ada, "Camera").click()
    sees(ben)
    button(ada, "Camera").click()
    assert connections() == first

    start = time.monotonic()
    line.change_network()
    for one in both:
        one.line.forget()
    hear_each_other("a new network", [count + 1 for count in first])

    for one, other in both, both[::-1]:
        toggle_mute(one)
        # The browser's idle connections are dead too.
        one.line.cut_forgotten()
        one.page.reload()
        one.until(lambda: one.page.evaluate("() => document.querySelector('.voice-where b')?.textContent"), "Connected")
        stands_still(other)
        toggle_mute(one)
        hears(other)


def test_tcp_carries_the_media_where_udp_is_closed(call, line):
    line.loss = 1
    _, ben = call(line.keys, tcp_to=line.target)
    assert candidate(ben, "remote")["protocol"] == "tcp"


def test_ipv6(call):
    _, ben = call({"listen": f"[{HOST_V6}]:0"})
    assert HOST_V6 in candidate(ben, "remote")["address"]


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
