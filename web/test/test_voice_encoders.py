"""ffmpeg and a sender on libdatachannel stream to a browser. test/run gives them a network namespace, whose address is HOST."""

import os
from contextlib import ExitStack

import pytest
from playwright.sync_api import expect
from support.encoders import ARE_INSTALLED, clip, streaming
from support.media_line import MediaLine
from support.nodes import free_port, serve
from support.themes import look
from voices import AUDIBLE, button, gather, grows, hears_only_on_the_left, join, media_nodes, panel, room, sees, stats, total, watch

pytestmark = pytest.mark.skipif(not ARE_INSTALLED, reason="ffmpeg 8 and Python 3.13 come from conda-forge, and micromamba is not installed")
HOST = "10.77.0.1"
TOO_SLOW = "Your connection is too slow for this stream"


@pytest.fixture
def ending():
    with ExitStack() as stack:
        yield stack


@pytest.fixture(scope="module")
def pair():
    """Two nodes."""
    server = serve(os.environ["FLUX"], 2, ["--set", f"voice.listen={HOST}:0"])
    yield server
    server.stop()


@pytest.fixture(scope="module")
def relayed():
    """A node, and the relay through which all its media pass."""
    port = free_port()
    line = MediaLine(port, HOST)
    server = serve(os.environ["FLUX"], 1, ["--set", f"voice.listen=127.0.0.1:{port}", "--set", f"voice.public_addresses={HOST}:{line.port}"])
    yield server.nodes[0], line
    server.stop()
    line.close()


@pytest.fixture
def call(people):
    """call(node) seats Ada and Ben there, and returns them with her stream key."""

    def start(node, **choices):
        ada, ben = people("ada", node), people("ben", node)
        lounge = gather(ada, ben, **choices)["id"]
        join(ada)
        return ada, ben, ada.call("POST", f"/channels/{lounge}/stream-key", {})["token"]

    return start


def shows_720p(person):
    grows(person, "video", "framesDecoded", 60)
    assert total(person, "video", "frameHeight") == 720


@pytest.mark.parametrize("encoder", ["ffmpeg", "libdatachannel"])
def test_a_viewer_on_another_node_gets_720p_with_sound(pair, call, ending, encoder):
    ada, ben, token = call(pair.nodes[0], isMuted=True)
    ada.until(lambda: len(media_nodes(pair)), 1)
    [other] = [node for node in pair.nodes if node not in media_nodes(pair)]
    ben.line.lead_to(other.client)
    ben.page.reload()
    join(ben)
    ending.enter_context(streaming(encoder, clip(), other, token))
    watch(ben, ada)
    shows_720p(ben)
    hears_only_on_the_left(ben)
    # The picture goes on across the encoder's next key frame.
    grows(ben, "video", "keyFramesDecoded", 1)
    shows_720p(ben)
    expect(panel(ada)).to_contain_text("Connected")
    button(ada, "Disconnect").click()


def test_a_late_viewer_needs_no_new_key_frame(pair, call, ending):
    ada, ben, token = call(pair.nodes[0], isMuted=True)
    # Its second key frame comes after two minutes, when the test has given up.
    ending.enter_context(streaming("ffmpeg", clip(200, rate=2), pair.nodes[0], token))
    join(ben)
    for _ in range(2):
        watch(ben, ada)
        sees(ben)
        assert total(ben, "video", "frameHeight") == 720
        room(ben).get_by_role("button", name="Stop watching").click()
    button(ada, "Disconnect").click()


def test_the_encoder_is_disconnected_when_its_owner_leaves(pair, call, ending):
    ada, _, token = call(pair.nodes[0])
    sender = ending.enter_context(streaming("libdatachannel", clip(), pair.nodes[0], token))
    expect(room(ada)).to_contain_text("Your stream from OBS")
    button(ada, "Disconnect").click()
    assert sender.wait(60) == 1


def test_a_slow_viewer_is_told_keeps_the_sound_and_recovers(relayed, call, ending):
    node, line = relayed
    ada, ben, token = call(node)
    join(ben)
    ending.enter_context(streaming("ffmpeg", clip(), node, token))
    ending.callback(setattr, line, "bitrate", 1e9)
    line.bitrate = 1_200_000
    watch(ben, ada)
    expect(room(ben).get_by_text(TOO_SLOW)).to_be_visible()
    assert total(ben, "video", "frameHeight") == 720

    def samples():
        return [total(ben, "audio", field) for field in ("packetsLost", "packetsReceived")]

    before = samples()
    grows(ben, "audio", "packetsReceived", 500)
    lost, received = (now - then for now, then in zip(samples(), before))
    assert lost < received / 50
    # Both Ada's microphone and her stream are heard.
    energies = {one["id"]: one["totalAudioEnergy"] + AUDIBLE for one in stats(ben, kind="audio")}
    ben.until(lambda: [one["totalAudioEnergy"] > energies[one["id"]] for one in stats(ben, kind="audio")], [True, True])
    look(ben, "slow-stream")
    wide = ben.page.viewport_size
    ben.page.set_viewport_size({"width": 360, "height": 640})
    look(ben, "slow-stream-narrow")
    ben.page.set_viewport_size(wide)
    line.bitrate = 1e9
    expect(room(ben).get_by_text(TOO_SLOW)).to_be_hidden()
    shows_720p(ben)


@pytest.mark.parametrize("encoder", ["ffmpeg", "libdatachannel"])
def test_lost_packets_are_repeated_on_both_lines(relayed, call, ending, encoder):
    node, line = relayed
    ada, ben, token = call(node, isMuted=True)
    join(ben)
    ending.enter_context(streaming(encoder, clip(), node, token))
    watch(ben, ada)
    shows_720p(ben)
    ending.callback(setattr, line, "loss", 0)
    line.loss = 0.02
    before = total(ben, "video", "keyFramesDecoded")
    grows(ben, "video", "framesDecoded", 300)
    # Without repairs, each key frame would be followed by a handful of frames.
    assert total(ben, "video", "nackCount") > 10 and total(ben, "video", "keyFramesDecoded") - before <= 5


STOPPED = {
    "B-frames": (2500, "-bf", "2"),
    "NV12": (2500, "-pix_fmt", "yuv444p"),
    "lower Bitrate": (32_000, "-x264-params", "nal-hrd=cbr"),
}


@pytest.mark.parametrize("setting", STOPPED)
def test_an_unplayable_or_too_large_stream_is_stopped_with_the_setting(pair, call, ending, setting):
    ada, _, token = call(pair.nodes[0])
    sender = ending.enter_context(streaming("libdatachannel", clip(*STOPPED[setting], "-t", "1"), pair.nodes[0], token))
    expect(ada.page.get_by_role("alert").filter(has_text=setting)).to_be_visible()
    assert sender.wait(60) == 1
