import assert from "node:assert/strict";
import test from "node:test";
import { encoderProblem, noteEncoderProblem } from "./encoder-problem";

test("an encoder's retry does not hide why it was stopped", () => {
  const shownAfter = (...codes: (number | string)[]) => {
    encoderProblem.set(undefined);
    for (const code of codes) noteEncoderProblem({ code, message: "" });
    return encoderProblem.get()?.code;
  };
  assert.equal(shownAfter("BITRATE", 40102), "BITRATE");
  assert.equal(shownAfter("LOSS", 40102), 40102);
  assert.equal(shownAfter("BITRATE", 40103), 40103);
});
