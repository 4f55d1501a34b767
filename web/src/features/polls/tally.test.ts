import assert from "node:assert/strict";
import test from "node:test";
import { type Poll, tally, toggleAnswer } from "./tally";

const poll: Poll = {
  question: { text: "When?" },
  answers: [1, 2].map((id) => ({ answer_id: id, poll_media: { text: "a" } })),
  expiry: null,
  allow_multiselect: false,
};
const results = (count: number, isFinal: boolean) => ({
  is_finalized: isFinal,
  answer_counts: [{ id: 1, count, me_voted: !isFinal }],
});
const brief = (answers: ReturnType<typeof tally>) => answers.map(({ count, isOwn }) => `${count}${isOwn ? "*" : ""}`);

test("another's vote changes the count and keeps one's own choice", () => {
  assert.deepEqual(brief(tally(poll, results(1, false), { 1: { count: 2 } })), ["2*", "0"]);
});

test("final counts replace all that was heard", () => {
  assert.deepEqual(brief(tally({ ...poll, results: results(5, true) }, results(1, false), { 2: { count: 1 } })), [
    "5*",
    "0",
  ]);
});

test("a press moves, adds or takes back a vote", () => {
  assert.deepEqual(
    [toggleAnswer([1], 2, false), toggleAnswer([1], 2, true), toggleAnswer([1], 1, false)],
    [[2], [1, 2], []],
  );
});
