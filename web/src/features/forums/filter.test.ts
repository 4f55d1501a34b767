import assert from "node:assert/strict";
import test from "node:test";
import type { Channel } from "../../core/model/types";
import { arrange, type Filter, matches, neighbour, queryOf, restoredFilter, storedFilter } from "./filter";

const everything: Filter = { text: "", tags: [], matchAll: false, status: "all", byCreation: false };
const post = (id: string, fields: Partial<Channel> = {}): Channel => ({ id, type: 11, applied_tags: [], ...fields });

test("a post passes by some or all of the tags, its answer, or being followed", () => {
  const posts = [
    post("1"),
    post("2", { applied_tags: ["7"], answer_id: "30" }),
    post("3", { applied_tags: ["7", "8"], member: {} }),
  ];
  const passing = (part: Partial<Filter>) =>
    posts.filter((one) => matches(one, { ...everything, ...part })).map(({ id }) => id);
  assert.deepEqual(passing({}), ["1", "2", "3"]);
  assert.deepEqual(passing({ tags: ["7", "8"] }), ["2", "3"]);
  assert.deepEqual(passing({ tags: ["7", "8"], matchAll: true }), ["3"]);
  assert.deepEqual(passing({ status: "answered" }), ["2"]);
  assert.deepEqual(passing({ status: "unanswered", tags: ["7"] }), ["3"]);
  assert.deepEqual(passing({ status: "following" }), ["3"]);
});

test("pinned posts come first, and the list ends where the loaded pages do", () => {
  const posts = [post("9"), post("100"), post("5", { flags: 2 }), post("20"), post("8", { last_message_id: "200" })];
  const byActivity = (one: Channel) => one.last_message_id ?? one.id;
  assert.deepEqual(arrange(posts, byActivity, undefined), ["5", "8", "100", "20", "9"]);
  assert.deepEqual(arrange(posts, byActivity, "20"), ["5", "8", "100", "20"]);
  assert.deepEqual(
    arrange(posts, ({ id }) => id, "20"),
    ["5", "100", "20"],
  );
});

test("a closed post, a duplicate and a pinned post are not unanswered, and a change shows before the server's state does", () => {
  const posts = [
    post("1", { state: "needs_reply" }),
    post("2", { state: "waiting" }),
    post("3", { state: "waiting", closed: true }),
    post("4", { state: "closed", closed: true, duplicate_of: "1" }),
    post("5", { state: "needs_reply", flags: 2 }),
  ];
  const passing = (status: Filter["status"]) =>
    posts.filter((one) => matches(one, { ...everything, status })).map(({ id }) => id);
  assert.deepEqual((["unanswered", "waiting", "closed", "duplicate"] as const).map(passing), [
    ["1", "2"],
    ["2"],
    ["3"],
    ["4"],
  ]);
});

test("the query asks about states only when the filter does", () => {
  const state = (status: Filter["status"]) => queryOf({ ...everything, status }).state;
  assert.deepEqual(
    [state("all"), state("following"), state("answered"), state("unanswered")],
    [undefined, undefined, "answered", "needs_reply,waiting"],
  );
});

test("a filter comes back without its words and its deleted tags, and otherwise the forum's defaults apply", () => {
  const tag = { id: "7", name: "Gear", moderated: false, emoji_id: null, emoji_name: null };
  const forum: Channel = {
    id: "1",
    type: 15,
    available_tags: [tag],
    default_sort_order: 1,
    default_tag_setting: "match_all",
  };
  const stored = storedFilter({ ...everything, text: "rope", tags: ["7", "8"], status: "unanswered" });
  assert.deepEqual(
    restoredFilter(forum, (part) => stored[part]),
    { ...everything, tags: ["7"], status: "unanswered" },
  );
  assert.deepEqual(
    restoredFilter(forum, () => undefined),
    { ...everything, matchAll: true, byCreation: true },
  );
  assert.deepEqual(
    restoredFilter(forum, () => "nonsense"),
    everything,
  );
});

test("the next post is the one that followed, wherever the open one has gone", () => {
  const before = ["a", "b", "c"];
  const around = (now: string, from?: string) => ([-1, 1] as const).map((by) => neighbour(before, [...now], from, by));
  assert.deepEqual(around("bac", "b"), ["a", "c"], "replied to");
  assert.deepEqual(around("ac", "b"), ["a", "c"], "answered");
  assert.deepEqual(around("ac", "a"), [undefined, "c"]);
  assert.deepEqual(around("abc", "c"), ["b", undefined]);
  assert.deepEqual(around("dabc", "c"), ["b", "d"], "a new post is not missed");
  assert.deepEqual(around("abc"), ["a", "a"]);
});
