"""People who talk: joining a voice channel, and reading from `getStats` what reaches them."""

import json
import re
import urllib.request

from playwright.sync_api import Locator, expect
from support.hands import Mouse
from support.nodes import Cluster, Node
from support.people import Person

# Collects the page's connections as `peers` and its opened devices as `captures`. Encoding is dear, so a shared screen is kept small.
WATCH = """(choices, configuration) => {
  if (!location.host) return;
  localStorage["flux-voice"] ??= JSON.stringify(choices);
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
  devices.getUserMedia = (wanted) => getUserMedia.call(devices, wanted).then(keep);
  devices.getDisplayMedia = (wanted) => getDisplayMedia.call(devices, { ...wanted, video: { height: 360, frameRate: 5 } }).then(keep);
}"""
# The browser's processing would take the fake microphone's beep for noise.
PLAIN_AND_SMALL = {"cameraHeight": 180, "noiseSuppression": False, "echoCancellation": False, "autoGainControl": False}
# One beep brings much more energy than this, and silence much less.
AUDIBLE = 0.001


def equip(person: Person, configuration: dict | None = None, **choices) -> None:
    """Prepares pages that open later. `configuration` goes to RTCPeerConnection, and `choices` are those of voice/choices.ts."""
    person.context.add_init_script(f"({WATCH})({json.dumps(PLAIN_AND_SMALL | choices)}, {json.dumps(configuration)})")


def gather(owner: Person, *guests: Person, kind: int = 2, configuration: dict | None = None, **choices) -> dict:
    """Registers and equips everybody, and opens a new guild's text channel. Returns its voice channel, "Lounge"."""
    for person in (owner, *guests):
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
    hands.press(link(person, name))
    expect(panel(person)).to_contain_text(f"Connected{name}")
    if camera:
        hands.press(button(person, "Camera"))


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


def media_nodes(server: Cluster) -> list[Node]:
    """The running nodes that have a room."""

    def has_room(node: Node) -> bool:
        with urllib.request.urlopen(f"http://127.0.0.1:{node.admin}/metrics") as answer:
            return bool(re.search(r"^flux_voice_rooms\S* [1-9]", answer.read().decode(), re.M))

    return [node for node in server.nodes if node.process.poll() is None and has_room(node)]
