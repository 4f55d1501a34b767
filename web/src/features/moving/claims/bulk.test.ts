import assert from "node:assert/strict";
import test from "node:test";
import { batchesToConfirm } from "./bulk";

test("confirming all leaves out contested authors, and sends every other claim once", () => {
  const claims = Array.from({ length: 501 }, (_, index) => ({ author_id: `a${index}`, user_id: `u${index}` }));
  const batches = batchesToConfirm([...claims, { author_id: "a0", user_id: "rival" }]);
  assert.deepEqual(batches.flat(), claims.slice(1));
  assert.ok(batches.every(({ length }) => length > 0 && length <= 100));
  assert.deepEqual(batchesToConfirm([]), []);
});
