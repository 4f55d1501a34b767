import assert from "node:assert/strict";
import test from "node:test";
import { isQuiet } from "./quiet-hours";

const hours = (start: string, end: string, time_zone = "Europe/Berlin") => ({
  quiet_hours: { start, end, time_zone, allowed_user_ids: ["7"] },
});

test("quiet hours follow the zone's clocks across midnight and daylight saving time", () => {
  const night = hours("22:00", "07:00");
  for (const [settings, time, expected] of [
    [night, "2027-03-27T20:59Z", false],
    [night, "2027-03-27T21:00Z", true],
    [night, "2027-03-27T23:05Z", true],
    [night, "2027-03-28T04:59Z", true],
    [night, "2027-03-28T05:00Z", false],
    [night, "2027-10-31T05:59Z", true],
    [night, "2027-10-31T06:00Z", false],
    [hours("00:00", "09:00", "Asia/Kathmandu"), "2027-01-01T18:14Z", false],
    [hours("00:00", "09:00", "Asia/Kathmandu"), "2027-01-01T18:15Z", true],
    [hours("00:00", "23:59", "Nowhere/Land"), "2027-01-01T12:00Z", false],
    [{}, "2027-01-01T23:00Z", false],
  ] as const) {
    assert.equal(isQuiet(settings, "1", Date.parse(time)), expected, time);
    assert.equal(isQuiet(settings, "7", Date.parse(time)), false, time);
  }
});
