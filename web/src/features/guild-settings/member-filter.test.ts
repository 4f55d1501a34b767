import assert from "node:assert/strict";
import test from "node:test";
import { timeOf } from "../../core/model/ids";
import type { Member } from "../../core/model/types";
import { findMembers, type MemberCriteria, memberSorts } from "./member-filter";

const member = (username: string, account: bigint, joined_at: string, roles: string[] = []) =>
  ({ user: { id: String(account << 40n), username }, joined_at, roles }) as Member;
const all = [member("zoë", 1n, "2026-03-01"), member("Bo", 2n, "2026-01-01", ["7"]), member("al", 3n, "2026-02-01")];
const found = (criteria: Partial<MemberCriteria>) =>
  findMembers(all, { sort: "newest", query: "", ...criteria })
    .map(({ user }) => user.username)
    .join(" ");

test("members are sorted by joining, account age or name", () => {
  assert.deepEqual(
    memberSorts.map((sort) => found({ sort })),
    ["zoë al Bo", "Bo al zoë", "al Bo zoë", "al Bo zoë"],
  );
});

test("a member has to pass every filter", () => {
  const joinedAfter = Date.parse("2026-02-01");
  assert.equal(found({ joinedAfter }), "zoë al");
  assert.equal(found({ joinedAfter, createdAfter: timeOf(String(2n << 40n)) }), "al");
  assert.equal(found({ role: "7" }), "Bo");
  assert.equal(found({ query: "@ZOE" }), "zoë");
});
