import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import type { VoiceState } from "../../core/model/types";
import { codecsToOffer, hasOnlyLoopback, withStereo } from "./codecs";
import { JitterTarget } from "./jitter";
import { audienceOf, featuredTile, orderedTiles, tileWidth } from "./layout";
import { defaultVoiceSettings, parseVoiceSettings, parseVolumes } from "./settings";
import { displayOptions, isPickerClosed, streamPresets, wouldEcho } from "./stream";
import { assignSections, kindOf, layersOf, parseTrackKey, type Section, wantedTracks } from "./tracks";

const person = (user_id: string, flags: Partial<VoiceState> = {}) => ({ user_id, ...flags }) as VoiceState;

test("streams and cameras stand before the other tiles", () => {
  const tiles = orderedTiles([person("a"), person("b", { self_video: true }), person("c", { self_stream: true })]);
  assert.deepEqual(
    tiles.map(({ key }) => key),
    ["c screen", "b camera", "a camera", "c camera"],
  );
});

test("a closed picker is told from a refusal", () => {
  const name = "NotAllowedError";
  for (const message of ["Permission denied", "Permission denied by user"])
    assert.ok(isPickerClosed({ name, message }));
  for (const message of ["Permission denied by system", "disallowed by permissions policy"])
    assert.ok(!isPickerClosed({ name, message }));
  assert.ok(!isPickerClosed({ name: "NotFoundError", message: "" }));
});

test("tracks are wanted of other speakers only", () => {
  const states = [person("me"), person("a", { self_mute: true, self_stream: true }), person("b", { suppress: true })];
  assert.deepEqual(wantedTracks(states, "me", []), ["a microphone"]);
  assert.deepEqual(wantedTracks(states, "me", ["a", "b"]), ["a microphone", "a screen", "a screen_sound"]);
});

test("sections are reused, and a track never changes its section", () => {
  const next = random(1);
  let sections: Section[] = [];
  for (let round = 0; round < 300; round += 1) {
    const states = Array.from({ length: next(6) }, (_, seat) => person(`${seat}.${next(3)}`, { self_video: !next(2) }));
    const wanted = wantedTracks(states, "me", []);
    const previous = sections;
    sections = assignSections(previous, wanted);
    assert.deepEqual(sections.flatMap(({ key }) => key ?? []).sort(), [...wanted].sort());
    assert.ok(
      sections.length <= 10 && sections.every(({ key, kind }) => !key || kindOf(parseTrackKey(key).source) === kind),
    );
    for (const [index, { key, kind }] of previous.entries()) {
      assert.equal(sections[index]?.kind, kind);
      if (key && wanted.includes(key)) assert.equal(sections[index]?.key, key);
    }
  }
});

test("the top layer that is sent has the camera's full size", () => {
  const scales = (pixels: number) =>
    layersOf("camera", pixels, streamPresets.text).flatMap((one) => (one.active ? one.scaleResolutionDownBy : []));
  assert.deepEqual([1280 * 720, 640 * 480, 320 * 180].map(scales), [[4, 2, 1], [2, 1], [1]]);
});

test("tiles stand side by side in a wide box, and stacked in a tall one", () => {
  assert.deepEqual([tileWidth(2, 1008, 400, 8), tileWidth(2, 320, 600, 8), tileWidth(4, 700, 368, 8)], [500, 320, 320]);
});

test("the speaker view prefers the chosen tile, then a watched stream, then the last speaker", () => {
  const states = [person("me", { self_stream: true }), person("a"), person("b")];
  const sharing = [...states, person("c", { self_stream: true })];
  assert.equal(featuredTile(sharing, "me", ["c"], "a camera", "b"), "a camera");
  assert.equal(featuredTile(sharing, "me", ["c"], "gone camera", "b"), "c screen");
  assert.equal(featuredTile(sharing, "me", [], undefined, "b"), "b camera");
  assert.equal(featuredTile(states, "me", []), "a camera");
});

test("raised hands lead the audience in the order of asking", () => {
  const listener = (id: string, at: string | null) => person(id, { suppress: true, request_to_speak_timestamp: at });
  const states = [person("a"), listener("b", null), listener("c", "2026-01-02"), listener("d", "2026-01-01")];
  assert.equal(
    audienceOf(states)
      .map(({ user_id }) => user_id)
      .join(""),
    "dcb",
  );
});

test("damaged voice choices give way to the usual ones", () => {
  assert.deepEqual(parseVoiceSettings({ isMuted: true, talkKey: 7, other: 1 }), {
    ...defaultVoiceSettings,
    isMuted: true,
  });
  assert.deepEqual(parseVoiceSettings(null), defaultVoiceSettings);
  assert.deepEqual(parseVolumes({ a: 0.5, b: 9, c: "0", d: -1, e: 2 }), { a: 0.5, e: 2 });
});

test("a stream's large layer has its frame rate and up to 8 Mbit/s", () => {
  const layers = layersOf("screen", 1920 * 1080, { ...streamPresets.motion, streamHeight: 1080 });
  assert.deepEqual(
    layers.map(({ maxFramerate, maxBitrate }) => [maxFramerate, maxBitrate]),
    [
      [30, 500_000],
      [60, 8_000_000],
    ],
  );
});

test("the system's sound is shared only where the browser has left the call out of it", () => {
  assert.equal(displayOptions(streamPresets.motion, false).systemAudio, "exclude");
  assert.equal(displayOptions(streamPresets.motion, true).systemAudio, "include");
  assert.equal(wouldEcho({ displaySurface: "browser" }, {}), false);
  for (const displaySurface of ["monitor", "window"]) {
    const settings = [{}, { restrictOwnAudio: false }, { restrictOwnAudio: true }];
    assert.deepEqual(
      settings.map((audio) => wouldEcho({ displaySurface }, audio)),
      [true, true, false],
    );
  }
});

test("an offer has VP8 and one baseline H.264, in the preferred order", () => {
  const codec = (name: string, sdpFmtpLine = "") => ({ mimeType: `video/${name}`, clockRate: 90_000, sdpFmtpLine });
  const h264 = (mode: number, id: string) => codec("H264", `packetization-mode=${mode};profile-level-id=${id}`);
  const [vp8, rtx, baseline] = [codec("VP8"), codec("rtx"), h264(1, "42e01f")];
  const all = [h264(1, "640c1f"), h264(0, "42e01f"), baseline, h264(1, "42001f"), codec("AV1"), vp8, rtx];
  assert.deepEqual(codecsToOffer(all, "VP8"), [vp8, baseline, rtx]);
  assert.deepEqual(codecsToOffer(all, "H264"), [baseline, vp8, rtx]);
  assert.deepEqual(codecsToOffer([vp8, rtx], "H264"), [vp8, rtx]);
});

test("an offer asks for stereo once", () => {
  const offer = withStereo("a=fmtp:111 minptime=10;useinbandfec=1\r\na=fmtp:63 111/111\r\n");
  assert.equal(offer, "a=fmtp:111 minptime=10;useinbandfec=1;stereo=1\r\na=fmtp:63 111/111\r\n");
  assert.equal(withStereo(offer), offer);
});

test("an answer is on the loopback if all its candidates are", () => {
  const answer = (...hosts: string[]) =>
    hosts.map((host) => `a=candidate:u0 1 udp 1 ${host} 7402 typ host`).join("\r\n");
  assert.deepEqual([answer("127.0.0.1", "::1"), answer("127.0.0.1", "10.0.0.1"), ""].map(hasOnlyLoopback), [
    true,
    false,
    false,
  ]);
});

test("the buffer grows with losses and the round trip, and returns when they end", () => {
  const target = new JitterTarget("video");
  const at = (seconds: number, lost: number, roundTripMs = 100) =>
    target.update({ received: seconds * 100, lost }, roundTripMs, seconds * 1000);
  assert.deepEqual(
    [at(2, 1), at(4, 10, 10), at(6, 20), at(8, 21, 900), at(27, 21), at(29, 21)],
    [null, 200, 500, 500, 500, null],
  );
});

test("lost sound is waited for as long as a round trip needs, up to a limit", () => {
  const target = (roundTripMs: number) => new JitterTarget("audio").update({ received: 100, lost: 5 }, roundTripMs, 0);
  assert.deepEqual([10, 50, 100, 900].map(target), [100, 150, 200, 200]);
});
