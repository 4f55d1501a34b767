import assert from "node:assert/strict";
import test from "node:test";
import { streamPresets } from "./stream";
import { layersOf, pauseUnwanted } from "./tracks";

test("layers are sent up to the first that nearly fills the largest view", () => {
  const sent = (height: number, demand?: number) =>
    pauseUnwanted(layersOf("camera", (height * height * 16) / 9, streamPresets.text), height, demand)
      .map(({ active, rid }) => (active ? rid : ""))
      .join("");
  assert.deepEqual(
    [0, 90, 225, 270, 450, 540, undefined].map((demand) => sent(720, demand)),
    ["", "l", "l", "lm", "lm", "lmh", "lmh"],
  );
  assert.equal(sent(360, 1080), "lm");
});
