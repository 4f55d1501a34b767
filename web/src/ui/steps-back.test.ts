import assert from "node:assert/strict";
import test from "node:test";
import { stepsBack } from "./steps-back";

test("going back leaves no closed page in the history", () => {
  const steps = (...before: string[]) => stepsBack(before, "/club/huts", "/club");
  assert.equal(steps(), 0);
  assert.equal(steps("/club", "/club/tour"), 1);
  assert.equal(steps("/club/huts", "/me/ben", "/club", "/club", "/me"), 4);
  assert.equal(steps("/club/huts/7", "/club/tour", "/me"), 2);
  assert.equal(steps("/clubhouse"), 0);
  assert.equal(stepsBack(["/friends"], "/friends", "/me"), 1);
});
