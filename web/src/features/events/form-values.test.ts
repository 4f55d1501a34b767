import assert from "node:assert/strict";
import test from "node:test";
import { toField } from "../../ui/due-time";
import { describeRule, fromField, repeatOf, repeats, ruleOf } from "./form-values";

test("each choice is found again in its rule", () => {
  for (const repeat of repeats) assert.equal(repeatOf(ruleOf(repeat, new Date(2027, 2, 14), "UTC")), repeat);
  assert.equal(repeatOf({ frequency: 2, interval: 1, by_weekday: [1, 3] }), "custom");
  assert.equal(repeatOf({ frequency: 1, interval: 1, by_month_day: [1] }), "custom");
  assert.equal(repeatOf({ frequency: 2, interval: 1, count: 6 }), "custom");
});

test("a monthly rule names the weekday and its number in the month", () => {
  assert.deepEqual(ruleOf("monthly", new Date(2027, 2, 14), "UTC")?.by_n_weekday, [{ n: 2, day: 6 }]);
  assert.deepEqual(ruleOf("monthly", new Date(2027, 2, 15), "UTC")?.by_n_weekday, [{ n: 3, day: 0 }]);
});

test("a field's value survives the way to the server and back", () => {
  assert.equal(toField(Date.parse(fromField("2027-07-01T19:30") ?? "")), "2027-07-01T19:30");
  assert.equal(fromField(""), null);
});

test("a monthly rule says when it skips months", () => {
  const on = (day: number) => describeRule(ruleOf("monthly", new Date(2027, 2, day), "UTC"));
  assert.equal(on(14), "Every month on the second Sunday");
  assert.equal(on(29), "Every month on the last Monday");
  assert.equal(
    describeRule({ frequency: 1, interval: 1, by_n_weekday: [{ n: 5, day: 0 }] }),
    "Only in months with a fifth Monday",
  );
});
