import assert from "node:assert/strict";
import test from "node:test";
import type { Id } from "../model/types";
import type { DraftStorage } from "./draft-storage";
import { LocalDrafts } from "./local-drafts";
import type { Draft } from "./outbox";

/** A disk with drafts of an earlier visit. */
function disk(...kept: [Id, string][]) {
  const drafts = new Map<Id, Draft>(kept.map(([channel, content]) => [channel, { content, files: [] }]));
  const storage: DraftStorage = {
    all: async () => [...drafts],
    get: async (channel) => drafts.get(channel),
    async put(channel, draft) {
      if (draft) drafts.set(channel, draft);
      else drafts.delete(channel);
    },
  };
  return { storage, texts: () => [...drafts].map(([channel, { content }]) => [channel, content]) };
}

test("a draft belongs to its channel, and waits for its author", async () => {
  const drafts = new LocalDrafts();
  const { storage, texts } = disk(["1", "half a"]);
  await drafts.open(storage);
  drafts.set("2", { content: "another", files: [] });
  assert.deepEqual(
    [drafts.get("1").content, drafts.get("2").content, drafts.get("3").content],
    ["half a", "another", ""],
  );
  drafts.close();
  assert.deepEqual([drafts.has("1"), texts().length], [false, 2]);
});

test("what was typed, or sent, before the disk was ready counts more than what lies there", async () => {
  const drafts = new LocalDrafts();
  const { storage, texts } = disk(["1", "old"], ["2", "sent since"]);
  drafts.set("1", { content: "new", files: [] });
  drafts.flush();
  drafts.set("2", { content: "", files: [] });
  await drafts.open(storage);
  assert.deepEqual([drafts.get("1").content, drafts.has("2")], ["new", false]);
  assert.deepEqual(texts(), [["1", "new"]]);
});

test("tabs share a draft: it shows in both, goes from both when it is sent, and never replaces what is being typed", async () => {
  const { storage } = disk();
  const first: LocalDrafts = new LocalDrafts((channel) => second.onBroadcast(channel));
  const second: LocalDrafts = new LocalDrafts((channel) => first.onBroadcast(channel));
  const write = async (tab: LocalDrafts, content: string) => {
    tab.set("1", { content, files: [] });
    tab.flush();
    await new Promise((done) => setTimeout(done));
  };
  for (const tab of [first, second]) await tab.open(storage);
  await write(first, "only once");
  assert.equal(second.get("1").content, "only once");
  await write(second, "");
  assert.equal(first.has("1"), false);
  second.set("1", { content: "typing", files: [] });
  await write(first, "older");
  assert.equal(second.get("1").content, "typing");
  second.close();
});
