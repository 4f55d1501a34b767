"""The default gate and the denoiser: the network against the makers' runtime, their figures on recordings, and in a call."""

import pytest
from playwright.sync_api import expect
from support.nodes import ROOT
from support.people import CHROMIUM
from support.themes import look
from voices import DEFAULTS, LOUDNESS, PLAYERS, button, gather, hears, hears_nothing_for_ten_seconds, join, room, speech

MODEL = "**/speech-model-*.bin"


def test_the_network_computes_what_onnxruntime_does():
    found = speech("compare")
    assert 200 < found["with_speech"] < found["windows"] - 200
    assert found["largest_difference"] < 1e-4


def test_the_gate_passes_voices_and_no_typing():
    found = speech("bench")["model"]
    assert max(found["open_for_typing"], found["open_for_loud_typing"], found["open_for_a_fan"]) < 0.02
    for talk, least in (found["speech_after_silence"], 0.99), (found["speech_after_typing"], 0.9):
        assert talk["utterances"] > 20 and talk["delay_ms"] <= 60
        assert talk["least_of_a_first_syllable"] > least and talk["least_of_an_utterance"] > 0.98


def test_the_denoiser_removes_typing_from_speech():
    found = speech("noise")
    for path in found["denoiser_and_gate"], found["denoiser"]:
        assert path["typing"]["stoi"] >= 0.89 and path["clean"]["stoi"] >= 0.99
    assert found["denoiser"]["delay_ms"] <= 30 and found["denoiser_and_gate"]["delay_ms"] <= found["gate"]["delay_ms"] + 30


@pytest.fixture(scope="module")
def recordings(tmp_path_factory):
    return speech("files", tmp_path_factory.mktemp("recordings"))


@pytest.fixture
def playing(chromium_type, recordings, sound):
    """A browser whose microphone plays a recording."""
    browser = chromium_type.launch(**CHROMIUM | {"args": [*CHROMIUM["args"], f"--use-file-for-fake-audio-capture={recordings[sound]}"]})
    yield browser
    browser.close()


@pytest.fixture
def two(server, playing, people):
    ada, ben = people("ada", server.nodes[0], browser=playing, service_workers="block"), people("ben", server.nodes[-1])
    gather(ada, ben, **DEFAULTS)
    join(ben)
    return ada, ben


@pytest.mark.parametrize("sound", ["typing"])
def test_typing_is_not_sent(two):
    ada, ben = two
    assert "speech-model" not in (ROOT / "web/dist/sw.js").read_text()
    with ada.page.expect_request_finished(lambda request: "speech-model" in request.url):
        join(ada)
    hears_nothing_for_ten_seconds(ben)
    ada.page.get_by_role("link", name="Voice settings").click()
    ada.page.get_by_role("switch", name="Noise suppression").uncheck()
    ada.page.get_by_role("switch", name="Automatic input sensitivity").uncheck()
    hears(ben)


@pytest.mark.parametrize("model", ["whole", "missing", "damaged"])
def test_the_microphone_test_plays_the_denoiser_or_says_that_it_is_missing(server, people, model):
    ada = people("ada", server.nodes[0], service_workers="block")
    ada.context.add_init_script(PLAYERS)
    # The browser does not process this microphone, so every difference is the denoiser's.
    gather(ada, sound="hiss")
    page = ada.page
    assert "noise-model" not in (ROOT / "web/dist/sw.js").read_text()
    assert not page.evaluate("performance.getEntriesByType('resource').some((one) => one.name.includes('noise-model'))")
    if model != "whole":
        page.route("**/noise-model-*.wasm", lambda route: route.fulfill(status=404 if model == "missing" else 200, body="no program"))
    join(ada)
    page.get_by_role("link", name="Voice settings").click()
    page.get_by_role("button", name="Test microphone").click()
    ada.until(lambda: page.evaluate(LOUDNESS) > 0.01, True)
    page.get_by_role("switch", name="Noise suppression").check()
    fallback = page.get_by_text("Only your browser’s basic filter is running")
    if model == "whole":
        ada.until(lambda: 0 < page.evaluate(LOUDNESS) < 0.003, True)
        expect(fallback).to_have_count(0)
    else:
        expect(fallback).to_be_visible()
        ada.until(lambda: page.evaluate(LOUDNESS) > 0.01, True)
    look(ada, f"voice-noise-{model}")
    page.get_by_role("switch", name="Noise suppression").uncheck()
    expect(fallback).to_have_count(0)
    ada.until(lambda: page.evaluate(LOUDNESS) > 0.01, True)
    ada.problems[:] = [one for one in ada.problems if model == "whole" or not ("noise model was not loaded" in one or "CompileError" in one)]


@pytest.mark.parametrize("sound", ["speech"])
@pytest.mark.parametrize("missing", ["nothing", "model", "worklet"])
def test_speech_is_sent_unless_muted(two, missing):
    ada, ben = two
    if missing == "model":
        ada.page.route(MODEL, lambda route: route.fulfill(status=404))
    elif missing == "worklet":
        ada.page.evaluate("() => { AudioWorklet.prototype.addModule = () => Promise.reject(new Error('No worklet')); }")
    join(ada)
    hears(ben)
    ada.until(lambda: ada.page.evaluate("captures.includes(peers.at(-1).getSenders()[0].track)"), missing == "worklet")
    button(ada, "Mute").click()
    hint = ada.page.get_by_text("You are muted.")
    if missing != "worklet":
        expect(hint).to_be_visible()
    if missing == "nothing":
        box = hint.bounding_box()
        assert box["y"] + box["height"] <= room(ada).bounding_box()["y"]
        look(ada, "voice-muted-hint")
    # The server withholds a muted voice too, so this looks at what leaves the page.
    ada.until(lambda: ada.page.evaluate("async () => (await stats('media-source', 'audio'))[0].audioLevel"), 0)
    button(ada, "Mute").click()
    expect(hint).to_have_count(0)
    hears(ben)
    ada.problems[:] = [one for one in ada.problems if f"No {missing}" not in one and f"{missing} was not loaded" not in one]
