import assert from "node:assert/strict";
import test from "node:test";
import type { Channel } from "../../core/model/types";
import { arrange, type Filter, matches, queryOf } from "./filter";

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

test("the query asks about answers only when the filter does", () => {
  const answered = (status: Filter["status"]) => queryOf({ ...everything, status }).answered;
  assert.deepEqual(
    [answered("all"), answered("following"), answered("answered"), answered("unanswered")],
    [undefined, undefined, true, false],
  );
});
