import assert from "node:assert/strict";
import test from "node:test";
import type { Message } from "../../core/model/types";
import { MessageList } from "./list";

/** A list over `stored`, two a page. */
function listOf(stored: string[]) {
  const list = new MessageList(async (before) => {
    const rest = stored.filter((id) => !before || id < before);
    return { messages: rest.slice(0, 2).map((id) => ({ id }) as Message), next: rest.length > 2 ? rest[1] : undefined };
  });
  return { list, ids: () => list.state.get().messages.map(({ id }) => id) };
}

test("a refresh keeps the length of the list", async () => {
  const stored = ["7", "6", "5", "4", "3", "2"];
  const { list, ids } = listOf(stored);
  await list.refresh();
  await list.loadMore();
  stored.splice(1, 1);
  await list.refresh();
  assert.deepEqual(ids(), ["7", "5", "4", "3"]);
  await list.loadMore();
  assert.deepEqual([ids().length, list.state.get().next], [5, undefined]);
});

test("a response does not bring back what was deleted on its way", async () => {
  const { list, ids } = listOf(["2", "1"]);
  const loading = list.refresh();
  list.remove(["2"]);
  await loading;
  assert.deepEqual(ids(), ["1"]);
});
