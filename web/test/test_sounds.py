"""Trimming a sound before its upload."""

import io
import wave

from playwright.sync_api import expect
from support.settings import look, owner, press

# The sound's length, and its peak in each second.
MEASURE = """async (url) => {
    const audio = await new OfflineAudioContext(1, 1, 8000).decodeAudioData(await (await fetch(url)).arrayBuffer());
    const peak = (second) => Math.max(...audio.getChannelData(0).slice(second * 8000 + 800, second * 8000 + 7200));
    return [audio.duration, peak(0), peak(1)];
}"""


def test_a_long_sound_is_trimmed(server, people):
    ada, guild, _ = owner(server, people)
    file = io.BytesIO()
    with wave.open(file, "wb") as sound:
        sound.setparams((1, 1, 8000, 0, "NONE", ""))
        # Seven seconds of silence, and three of a tone.
        sound.writeframes(b"\x80" * 56000 + (b"\x40" * 10 + b"\xc0" * 10) * 1200)
    page = ada.go(f"/channels/{guild}/settings/soundboard")
    press(page, "Upload sound")
    dialog = page.get_by_role("dialog")
    # No sound at all, and eleven minutes of empty frames.
    for unfit in b"words", (b"\xff\xfb\x10\x00" + bytes(100)) * 25300:
        dialog.locator("[type=file]").set_input_files({"name": "Horn.mp3", "mimeType": "audio/mpeg", "buffer": unfit})
        expect(dialog.get_by_role("alert")).to_contain_text("up to 10 minutes")
        dialog.locator("[type=file]").set_input_files({"name": "Horn.wav", "mimeType": "audio/wav", "buffer": file.getvalue()})
        expect(dialog).to_contain_text("Horn.wav")
    page.get_by_role("slider", name="Start").fill("6")
    page.get_by_role("slider", name="Length").fill("2")
    press(dialog, "Preview")
    look(ada, "sound-trimmer")
    press(page, "Save")
    expect(page.get_by_role("button", name="Edit Horn")).to_be_visible()
    [stored] = ada.call("GET", f"/guilds/{guild}/soundboard-sounds")["items"]
    seconds, first, second = page.evaluate(MEASURE, f"/soundboard-sounds/{stored['sound_id']}")
    assert abs(seconds - 2) < 0.05 and first < 0.05 and second > 0.3
