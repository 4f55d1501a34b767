import assert from "node:assert/strict";
import test from "node:test";
import { noZoom, pan, zoomAt } from "./zoom";

const picture = { width: 800, height: 400 };
const view = { width: 800, height: 600 };

test("the point under the finger stays while the picture grows", () => {
  const zoom = zoomAt(noZoom, 4, { x: 100, y: 50 }, picture, view);
  assert.deepEqual(zoom, { scale: 4, x: -300, y: -150 });
  assert.deepEqual(zoomAt(zoom, 1 / 100, { x: 0, y: 0 }, picture, view), noZoom);
  assert.equal(zoomAt(zoom, 100, { x: 0, y: 0 }, picture, view).scale, 8);
});

test("a picture is moved no further than its edge", () => {
  assert.deepEqual(pan(noZoom, 50, 50, picture, view), noZoom);
  assert.deepEqual(pan({ scale: 2, x: 0, y: 0 }, 9_999, -9_999, picture, view), { scale: 2, x: 400, y: -100 });
});
