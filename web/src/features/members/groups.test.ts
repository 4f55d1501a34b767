import assert from "node:assert/strict";
import test from "node:test";
import { Permission } from "../../core/model/permissions";
import type { Member, Role } from "../../core/model/types";
import { rowOffsets, visibleRange } from "../../ui/row-heights";
import { groupMembers, viewersOf } from "./groups";

const member = (id: string, username: string, roles: string[] = [], nick: string | null = null): Member => ({
  user: { id, username, global_name: null, avatar: null },
  roles,
  nick,
  joined_at: "2026-01-01T00:00:00Z",
});
const role = (id: string, position: number, hoist: boolean, permissions = 0n): Role => ({
  id,
  name: id,
  position,
  hoist,
  permissions: String(permissions),
  color: 0,
  managed: false,
  mentionable: false,
});

test("members stand below their highest role that stands apart, then by name", () => {
  const roles = [role("1", 0, false), role("7", 1, true), role("8", 2, true), role("9", 3, false)];
  const members = [
    member("a", "zoe", ["7", "8"]),
    member("b", "bob", ["9"]),
    member("c", "carl", ["8"], "Ärmel"),
    member("d", "dora", ["8"]),
    member("e", "arno"),
  ];
  const lines = groupMembers(members, roles, (id) => id !== "d");
  const shown = lines.map((line) => ("head" in line ? `${line.head} ${line.count}` : line.member.user.id));
  assert.deepEqual(shown, ["8 2", "c", "a", "here 2", "e", "b", "offline 1", "d"]);
});

test("beside a private channel stand those who may view it", () => {
  const view = Permission.viewChannel;
  const roles = new Map(
    [role("1", 0, false, view), role("7", 1, false), role("8", 2, false, Permission.administrator)].map((one) => [
      one.id,
      one,
    ]),
  );
  const overwrites = [
    { id: "1", type: 0 as const, allow: "0", deny: String(view) },
    { id: "7", type: 0 as const, allow: String(view), deny: "0" },
    { id: "c", type: 1 as const, allow: String(view), deny: "0" },
  ];
  const sees = viewersOf({ id: "1", owner_id: "o" }, { permission_overwrites: overwrites }, (id) => roles.get(id));
  const people = [
    member("a", "a"),
    member("b", "b", ["7"]),
    member("c", "c"),
    member("d", "d", ["8"]),
    member("o", "o"),
  ];
  assert.deepEqual(
    people.filter(sees).map(({ user }) => user.id),
    ["b", "c", "d", "o"],
  );
});

test("of 25,000 members each stands once, and a screen holds a few of them", () => {
  const roles = [role("8", 1, true)];
  const members = Array.from({ length: 25_000 }, (_, index) =>
    member(String(index), `name${(index * 7919) % 25_000}`, index % 50 === 0 ? ["8"] : []),
  );
  const lines = groupMembers(members, roles, (id) => Number(id) % 5 === 0);
  const heads = lines.flatMap((line) => ("head" in line ? [`${line.head} ${line.count}`] : []));
  assert.deepEqual(heads, ["8 500", "here 4500", "offline 20000"]);
  const people = lines.flatMap((line) => ("member" in line ? [line.member.user.id] : []));
  assert.equal(new Set(people).size, 25_000);
  const offsets = rowOffsets(lines.map((line) => ("head" in line ? 36 : 40)));
  const [first, last] = visibleRange(offsets, 500_000, 501_600);
  assert.ok(first > 12_000 && last - first <= 42);
});
