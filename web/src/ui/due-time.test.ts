import assert from "node:assert/strict";
import test from "node:test";
import { presets, toField } from "./due-time";

Object.assign((globalThis as unknown as { process: { env: object } }).process.env, { TZ: "Europe/Berlin" });

const mornings = (now: string) =>
  presets(Date.parse(now))
    .slice(3)
    .map(({ time }) => new Date(time).toISOString());

test("mornings are at nine on both sides of a clock change", () => {
  assert.deepEqual(mornings("2027-03-26T22:30"), ["2027-03-27T08:00:00.000Z", "2027-03-29T07:00:00.000Z"]);
});

test("Monday is the next one, and is left out when it is tomorrow", () => {
  assert.deepEqual(mornings("2027-01-04T02:00"), ["2027-01-05T08:00:00.000Z", "2027-01-04T08:00:00.000Z"]);
  assert.deepEqual(mornings("2027-01-04T09:00"), ["2027-01-05T08:00:00.000Z", "2027-01-11T08:00:00.000Z"]);
  assert.deepEqual(mornings("2027-01-03T23:59"), ["2027-01-04T08:00:00.000Z"]);
});

test("a field shows the local time", () => {
  assert.equal(toField(Date.parse("2027-07-01T22:15:30Z")), "2027-07-02T00:15");
});
