import assert from "node:assert/strict";
import test from "node:test";
import { type Channel, ChannelType } from "../../core/model/types";
import { movesForDrop, movesForStep } from "./order";

const make = (
  id: string,
  position: number,
  parent_id: string | null = null,
  type: number = ChannelType.text,
): Channel => ({
  id,
  type,
  position,
  parent_id,
});
const category = (id: string, position: number) => make(id, position, null, ChannelType.category);
const list = [make("a", 0), make("b", 1), category("X", 0), make("x1", 0, "X"), make("x2", 1, "X"), category("Y", 1)];

test("a channel goes beside another one, into its category as well", () => {
  assert.deepEqual(movesForDrop(list, "b", "before", "a"), [
    { id: "b", position: 0, parent_id: null },
    { id: "a", position: 1, parent_id: null },
  ]);
  assert.deepEqual(movesForDrop(list, "a", "after", "x1"), [
    { id: "a", position: 1, parent_id: "X" },
    { id: "x2", position: 2, parent_id: "X" },
  ]);
  assert.deepEqual(movesForDrop(list, "a", "before", "b"), []);
});

test("a channel goes into a category, a category beside another", () => {
  assert.deepEqual(movesForDrop(list, "a", "within", "Y"), [{ id: "a", position: 0, parent_id: "Y" }]);
  assert.deepEqual(movesForDrop(list, "x1", "before", "X"), [{ id: "x1", position: 2, parent_id: null }]);
  const swapped = [
    { id: "Y", position: 0, parent_id: null },
    { id: "X", position: 1, parent_id: null },
  ];
  assert.deepEqual(movesForDrop(list, "Y", "before", "X"), swapped);
  assert.deepEqual(movesForDrop(list, "Y", "before", "x2"), swapped);
  assert.deepEqual(movesForDrop(list, "Y", "before", "a"), swapped);
});

test("by keyboard a channel walks through all places, and stops at the ends", () => {
  assert.deepEqual(movesForStep(list, "a", -1), []);
  assert.deepEqual(movesForStep(list, "b", 1), [
    { id: "b", position: 0, parent_id: "X" },
    { id: "x1", position: 1, parent_id: "X" },
    { id: "x2", position: 2, parent_id: "X" },
  ]);
  assert.deepEqual(movesForStep(list, "x1", -1), [{ id: "x1", position: 2, parent_id: null }]);
  assert.deepEqual(movesForStep(list, "x2", 1), [{ id: "x2", position: 0, parent_id: "Y" }]);
  assert.deepEqual(movesForStep(list, "Y", 1), []);
  assert.deepEqual(movesForStep(list, "Y", -1).length, 2);
});
