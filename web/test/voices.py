"""People who talk: joining a voice channel, and reading from `getStats` what reaches them."""

import json
import re
import subprocess
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import Locator, expect
from support.hands import Mouse
from support.nodes import ROOT, Cluster, Node
from support.people import Person

PYTHON = ROOT / ".build/venv-features/bin/python"
needs_guests = pytest.mark.skipif(not PYTHON.exists(), reason="Tests/System/python/run installs their libraries")
SOURCES = (Path(__file__).parent / "support/sources.js").read_text()
# Collects the page's connections as `peers` and its opened devices as `captures`. Encoding is dear, so a shared screen is kept small.
# With `sound`, the name of one in sources.js, the microphone never pauses and the pictures are busy.
WATCH = """({ choices, configuration, sound }) => {""" + SOURCES + """
  if (!location.host) return;
  localStorage["flux-voice"] ??= JSON.stringify(choices);
  // In Firefox, the page has read its settings already.
  dispatchEvent(new StorageEvent("storage", { key: "flux-voice", newValue: localStorage["flux-voice"] }));
  Object.assign(window, { peers: [], captures: [] });
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(given) {
      super({ ...given, ...configuration });
      peers.push(this);
    }
  };
  window.stats = async (type, kind) =>
    [...((await peers.at(-1)?.getStats())?.values() ?? [])].filter((one) => one.type === type && (!kind || one.kind === kind));
  const devices = navigator.mediaDevices;
  if (!devices) return;
  const { getUserMedia, getDisplayMedia } = devices;
  const keep = (stream) => (captures.push(...stream.getTracks()), stream);
  const stand = async ({ audio, video }) => {
    // Firefox shows its addresses only to a page that has a device open.
    if (audio && navigator.userAgent.includes("Firefox")) window.device = await getUserMedia.call(devices, { audio });
    return audio ? sources.microphone(sound) : sources.busyPicture(video.height);
  };
  devices.getUserMedia = (wanted) => (sound ? stand(wanted) : getUserMedia.call(devices, wanted)).then(keep);
  devices.getDisplayMedia = async (wanted) => {
    window.displayOptions = wanted;
    if (sound) return keep(sources.busyPicture(wanted.video.height.max, wanted.video.frameRate.max));
    return keep(await getDisplayMedia.call(devices, { ...wanted, video: { height: 360, frameRate: 5 } }));
  };
}"""
# The loudness of the left and the right channel of each sound that arrives and is not silent.
SIDES = """async () => {
  const audio = new AudioContext();
  const tracks = peers.at(-1).getReceivers().map((one) => one.track).filter((one) => one.kind === "audio");
  const pairs = tracks.map((track) => {
    const sides = new ChannelSplitterNode(audio, { numberOfOutputs: 2 });
    // Mono goes to both sides, as it does to speakers.
    const both = new GainNode(audio, { channelCount: 2, channelCountMode: "explicit" });
    audio.createMediaStreamSource(new MediaStream([track])).connect(both).connect(sides);
    return [0, 1].map((side) => sides.connect(new AnalyserNode(audio, { fftSize: 8192 }), side));
  });
  await new Promise((done) => setTimeout(done, 800));
  const samples = new Float32Array(8192);
  const level = (analyser) => (analyser.getFloatTimeDomainData(samples), Math.hypot(...samples) / Math.sqrt(samples.length));
  const levels = pairs.map((pair) => pair.map(level)).filter(([left, right]) => left + right > 0.02);
  await audio.close();
  return levels;
}"""
# Collects the page's audio elements as `players`, and the handlers of its media session as `actions`.
PLAYERS = """
  Object.assign(window, { players: [], actions: {} });
  window.Audio = class extends Audio { constructor(...given) { super(...given); players.push(this); } };
  const { setActionHandler } = MediaSession.prototype;
  MediaSession.prototype.setActionHandler = function (action, handler) { setActionHandler.call(this, action, handler); actions[action] = handler; };
"""
# The loudness of what the page's audio elements play of live tracks.
LOUDNESS = """async () => {
  const audio = new AudioContext(), analyser = new AnalyserNode(audio, { fftSize: 32768 }), samples = new Float32Array(32768);
  for (const { srcObject, muted, volume } of players)
    if (srcObject && !muted) audio.createMediaStreamSource(srcObject).connect(new GainNode(audio, { gain: volume })).connect(analyser);
  await new Promise((done) => setTimeout(done, 1200));
  analyser.getFloatTimeDomainData(samples);
  await audio.close();
  return Math.hypot(...samples) / Math.sqrt(samples.length);
}"""
# The browser's processing would take the fake microphone's beep for noise.
PLAIN_AND_SMALL = {"cameraHeight": 180, "noiseSuppression": False, "echoCancellation": False, "autoGainControl": False}
# The default gate passes no beep either.
PLAIN_AND_SMALL |= {"autoSensitivity": False, "threshold": -60}
# The client's own defaults for the microphone.
DEFAULTS = dict.fromkeys(["autoSensitivity", "noiseSuppression", "echoCancellation", "autoGainControl"], True)
# One beep brings much more energy than this, and silence much less.
AUDIBLE = 0.001


def equip(person: Person, configuration: dict | None = None, sound: str | None = None, **choices) -> None:
    """Prepares pages that open later, or in Firefox the open one. `configuration` goes to RTCPeerConnection, and `choices` are those of
    voice/settings.ts."""
    options = {"choices": PLAIN_AND_SMALL | {"hasPreviewedCamera": True} | choices, "configuration": configuration, "sound": sound}
    if is_chromium(person):
        person.context.add_init_script(f"({WATCH})({json.dumps(options)})")
    else:
        person.page.evaluate(WATCH, options)


def is_chromium(person: Person) -> bool:
    return hasattr(person, "context")


def gather(owner: Person, *guests: Person, kind: int = 2, configuration: dict | None = None, **choices) -> dict:
    """Registers and equips everybody, and opens a new guild's text channel. Returns its voice channel, "Lounge"."""
    for person in (owner, *guests):
        if is_chromium(person):
            equip(person, configuration, **choices)
        person.make_account()
    guild = owner.call("POST", "/guilds", {"name": "Club"})["id"]
    text = owner.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    lounge = owner.call("POST", f"/guilds/{guild}/channels", {"name": "Lounge", "type": kind})
    code = owner.call("POST", f"/channels/{text}/invites", {})["code"]
    for guest in guests:
        guest.call("POST", f"/invites/{code}", {})
    for person in (owner, *guests):
        person.go(f"/channels/{guild}/{text}")
        if not is_chromium(person):
            equip(person, configuration, **choices)
    return lounge


def room(person: Person) -> Locator:
    return person.page.get_by_role("region", name="Call", exact=True)


def panel(person: Person) -> Locator:
    return person.page.get_by_role("region", name="Voice connection")


def button(person: Person, name: str) -> Locator:
    """A button of the room, such as "Camera"."""
    return room(person).get_by_role("button", name=name, exact=True)


def link(person: Person, name: str) -> Locator:
    # This button comes with the mounted features, of which voice is one.
    person.page.get_by_role("button", name="Search messages").wait_for()
    return person.page.get_by_role("navigation", name="Channels").get_by_role("link", name=name)


def join(person: Person, name: str = "Lounge", *, camera: bool = False, hands=Mouse()) -> None:
    if not is_chromium(person):
        person.until(lambda: bool(person.texts("[aria-label='Search messages']")), True)
        person.press(name)
        person.sees(".voice-where b", ["Connected"])
        return person.press(*["Camera"] * camera)
    hands.press(link(person, name))
    expect(panel(person)).to_contain_text(f"Connected{name}")
    if camera:
        hands.press(button(person, "Camera"))


def share(person: Person, mode: str = "Smoother video", hands=Mouse()) -> None:
    hands.press(button(person, "Share your screen"))
    person.page.get_by_role("radio", name=mode).check()
    hands.press(person.page.get_by_role("button", name="Go live"))


def watch(person: Person, streamer: Person) -> None:
    name = f"Watch stream: {streamer.name}"
    if is_chromium(person):
        button(person, name).click()
    else:
        person.press(name)


@contextmanager
def guest(program: str, node: Node, host: Person, channel: str, argument: str) -> Iterator[subprocess.Popen]:
    """Runs a program of the system tests' harness that joins the channel, until its input ends."""
    invite = host.call("POST", f"/channels/{channel}/invites", {})["code"]
    command = [PYTHON, "-B", "-m", f"harness.{program}", str(node.client), invite, channel, argument]
    with subprocess.Popen(command, cwd=ROOT / "Tests/System/python", stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        yield process


def stats(person: Person, of: str = "inbound-rtp", kind: str | None = None) -> list[dict]:
    """The newest connection's statistics of one type."""
    return person.page.evaluate("([type, kind]) => stats(type, kind)", [of, kind])


def total(person: Person, kind: str, field: str) -> float:
    """A counter's sum over the incoming "audio" or "video"."""
    return sum(one.get(field, 0) for one in stats(person, kind=kind))


def grows(person: Person, kind: str, field: str, by: float) -> None:
    lowest = float("inf")

    def has_grown() -> bool:
        nonlocal lowest
        # A new connection or stream counts from zero.
        now = total(person, kind, field)
        lowest = min(lowest, now)
        return now >= lowest + by

    person.until(has_grown, True)


def hears(person: Person) -> None:
    """Waits for fresh sound."""
    grows(person, "audio", "totalAudioEnergy", AUDIBLE)


def hears_only_on_the_left(person: Person) -> None:
    person.until(lambda: [left > 20 * right for left, right in person.page.evaluate(SIDES)], [True])


def sees(person: Person) -> None:
    """Waits for fresh frames. Video flows only while the room is on the screen."""
    grows(person, "video", "framesDecoded", 3)


def stands_still(person: Person, kind: str = "audio", field: str = "totalAudioEnergy") -> None:
    """Waits until a counter rests for longer than the time between two beeps."""

    def rests() -> bool:
        before = total(person, kind, field)
        person.page.wait_for_timeout(1200)
        return total(person, kind, field) - before < AUDIBLE

    person.until(rests, True)


def hears_nothing_for_ten_seconds(person: Person) -> None:
    stands_still(person)
    energy, samples = total(person, "audio", "totalAudioEnergy"), total(person, "audio", "totalSamplesReceived")
    person.until(lambda: total(person, "audio", "totalSamplesReceived") > samples + 10 * 48_000, True)
    assert total(person, "audio", "totalAudioEnergy") - energy < AUDIBLE


def speech(*arguments) -> dict:
    """Runs a command of speech/run."""
    return json.loads(subprocess.run([ROOT / "web/test/speech/run", *arguments], check=True, stdout=subprocess.PIPE).stdout)


def uploaded_layers(person: Person) -> list[str]:
    """The rids of the video layers of which frames are sent in the next two seconds."""
    before = {one["id"]: one.get("framesSent", 0) for one in stats(person, "outbound-rtp", "video")}
    person.page.evaluate("() => new Promise((done) => setTimeout(done, 2000))")
    return sorted(one["rid"] for one in stats(person, "outbound-rtp", "video") if one.get("framesSent", 0) > before.get(one["id"], 0))


def media_nodes(server: Cluster) -> list[Node]:
    """The running nodes that have a room."""

    def has_room(node: Node) -> bool:
        with urllib.request.urlopen(f"http://127.0.0.1:{node.admin}/metrics") as answer:
            return bool(re.search(r"^flux_voice_rooms\S* [1-9]", answer.read().decode(), re.M))

    return [node for node in server.nodes if node.process.poll() is None and has_room(node)]
