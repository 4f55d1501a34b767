import assert from "node:assert/strict";
import test from "node:test";
import { nextAfter, shortcutName } from "./keys";

const none = { shiftKey: false, ctrlKey: false, altKey: false, metaKey: false };

test("a press has the name that tips give it, and AltGr is no Ctrl", () => {
  assert.equal(shortcutName({ ...none, key: "U", ctrlKey: true, shiftKey: true }, false), "Ctrl+Shift+U");
  assert.equal(shortcutName({ ...none, key: "e", metaKey: true }, true), "Ctrl+E");
  assert.equal(shortcutName({ ...none, key: "e", ctrlKey: true }, true), "");
  assert.equal(shortcutName({ ...none, key: "e", ctrlKey: true, altKey: true }, false), "Ctrl+Alt+E");
  assert.equal(shortcutName({ ...none, key: "Escape", shiftKey: true }, false), "Shift+Escape");
});

test("the next entry is found round the end, and from outside the list", () => {
  const list = ["a", "b", "c"];
  assert.deepEqual(
    [nextAfter(list, 2, 1), nextAfter(list, 0, -1), nextAfter(list, -1, 1), nextAfter(list, -1, -1)],
    ["a", "c", "a", "c"],
  );
  assert.equal(
    nextAfter(list, 0, 1, (one) => one === "c"),
    "c",
  );
  assert.equal(nextAfter(["a"], 0, 1), undefined);
});
