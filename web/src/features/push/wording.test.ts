import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { formatTimestamp } from "../../core/i18n/times";
import { messageBody } from "../../core/notifications/message-body";
import { notificationTitle, pushBody } from "../../core/notifications/wording";
import { excerpt, type Names } from "../markdown/excerpt";

const names: Names = {
  user: () => "Ada",
  role: (id) => (id === "2" ? "Cooks" : "deleted role"),
  channel: (id) => (id === "3" ? "general" : "No access"),
  time: formatTimestamp,
};
const spaced = (text: string) => text.replace(/\s/g, " ");

// The server's PushTests checks that it makes `pushed` and `phrases` of the same messages.
for (const { message, shown, pushed = shown, phrases } of JSON.parse(
  readFileSync("src/core/notifications/examples.json", "utf8"),
)) {
  test(`the page and the worker show ${JSON.stringify(message)} alike`, () => {
    const wanted = spaced(
      shown.replace(/\{(.)\}/g, (_: string, style: string) => formatTimestamp(1_800_000_000, style)),
    );
    assert.equal(
      messageBody(message, (text) => excerpt(text, names)),
      wanted,
    );
    assert.equal(spaced(pushBody(pushed, phrases)), wanted);
  });
}

test("a title counts from the second message", () => {
  const titles = [1, 2, 100].map((count) => notificationTitle(["Ada", null, "Club"], count));
  assert.deepEqual(titles, ["Ada · Club", "Ada · Club (2)", "Ada · Club (99+)"]);
});
