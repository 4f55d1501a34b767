import assert from "node:assert/strict";
import test from "node:test";
import { areaOf, fullCrop, panCrop, zoomCrop } from "./crop-area";

const wide = { width: 4000, height: 1000 };

test("at first the middle is taken, as large as it fits", () => {
  assert.deepEqual(areaOf(fullCrop, wide, 1), { left: 1500, top: 0, width: 1000, height: 1000 });
  assert.deepEqual(areaOf(fullCrop, { width: 900, height: 1200 }, 3), { left: 0, top: 450, width: 900, height: 300 });
});

test("the part stays within the picture, and comes back at once", () => {
  const far = panCrop(fullCrop, wide, 1, { x: -9, y: 3 });
  assert.deepEqual(areaOf(far, wide, 1), { left: 3000, top: 0, width: 1000, height: 1000 });
  assert.equal(areaOf(panCrop(far, wide, 1, { x: 0.5, y: 0 }), wide, 1).left, 2500);
  const near = zoomCrop(far, wide, 1, 4);
  assert.equal(areaOf(near, wide, 1).width, 250);
  assert.equal(zoomCrop(near, wide, 1, 0).zoom, 1);
  assert.equal(zoomCrop(near, wide, 1, 99).zoom, 8);
});
