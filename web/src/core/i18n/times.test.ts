import assert from "node:assert/strict";
import test from "node:test";
import { language } from "./strings";
import { daysBetween, formatDay, formatDuration, formatRelative, formatTime, now } from "./times";

test("days are counted by midnights, also where the clock is put forward", () => {
  const at = (...parts: [number, number, number, number]) => new Date(...parts).getTime();
  assert.equal(daysBetween(at(2026, 11, 17, 23), at(2026, 11, 18, 0)), 1);
  assert.equal(daysBetween(at(2026, 2, 28, 1), at(2026, 2, 30, 23)), 2);
});

test("moments are told in the person's language", () => {
  now.set(new Date(2026, 11, 20, 12).getTime());
  const thursday = new Date(2026, 11, 17, 17, 4).getTime();
  language.set("de");
  assert.deepEqual(
    [
      formatTime(thursday),
      formatDay(thursday),
      formatDay(now.get()),
      formatRelative(thursday),
      formatRelative(now.get() + 7_200_000),
    ],
    ["17:04", "Donnerstag, 17. Dezember", "Heute", "vor 3 Tagen", "in 2 Stunden"],
  );
  language.set("en");
  assert.equal(formatDay(now.get() - 86_400_000), "Yesterday");
  assert.equal(formatRelative(now.get() - 40_000), "now");
});

test("a duration has the largest unit that says it exactly", () => {
  assert.deepEqual([1, 90, 300, 3600, 2_419_200].map(formatDuration), [
    "1 second",
    "90 seconds",
    "5 minutes",
    "1 hour",
    "28 days",
  ]);
});
