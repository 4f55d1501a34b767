import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import type { VoiceState } from "../../core/model/types";
import { audienceOf, featuredTile, tileWidth } from "./layout";
import { defaultVoiceSettings, parseVoiceSettings, parseVolumes } from "./settings";
import { assignSections, kindOf, layersOf, parseTrackKey, type Section, wantedTracks } from "./tracks";

const person = (user_id: string, flags: Partial<VoiceState> = {}) => ({ user_id, ...flags }) as VoiceState;

test("tracks are wanted of other speakers only", () => {
  const states = [person("me"), person("a", { self_mute: true, self_stream: true }), person("b", { suppress: true })];
  assert.deepEqual(wantedTracks(states, "me"), ["a microphone", "a screen", "a screen_sound"]);
});

test("sections are reused, and a track never changes its section", () => {
  const next = random(1);
  let sections: Section[] = [];
  for (let round = 0; round < 300; round += 1) {
    const states = Array.from({ length: next(6) }, (_, seat) => person(`${seat}.${next(3)}`, { self_video: !next(2) }));
    const wanted = wantedTracks(states, "me");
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
    layersOf("camera", pixels).flatMap((one) => (one.active ? one.scaleResolutionDownBy : []));
  assert.deepEqual([1280 * 720, 640 * 480, 320 * 180].map(scales), [[4, 2, 1], [2, 1], [1]]);
});

test("tiles stand side by side in a wide box, and stacked in a tall one", () => {
  assert.deepEqual([tileWidth(2, 1008, 400, 8), tileWidth(2, 320, 600, 8), tileWidth(4, 700, 368, 8)], [500, 320, 320]);
});

test("the speaker view prefers the chosen tile, then a screen, then the last speaker", () => {
  const states = [person("me", { self_stream: true }), person("a"), person("b")];
  const sharing = [...states, person("c", { self_stream: true })];
  assert.equal(featuredTile(sharing, "me", "a camera", "b"), "a camera");
  assert.equal(featuredTile(sharing, "me", "gone camera", "b"), "c screen");
  assert.equal(featuredTile(states, "me", undefined, "b"), "b camera");
  assert.equal(featuredTile(states, "me"), "a camera");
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
  assert.deepEqual(parseVolumes({ a: 0.5, b: 9, c: "0", d: -1 }), { a: 0.5 });
});
