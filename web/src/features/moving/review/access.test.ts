import assert from "node:assert/strict";
import test from "node:test";
import { sameOverwrites } from "../../../core/model/overwrites";
import { channelPermissions, defaultPermissions, Permission } from "../../../core/model/permissions";
import { type Channel, ChannelType } from "../../../core/model/types";
import { type Access, accessOf, commonAccess, groupsOf, overwritesFor, planChanges } from "./access";

const { viewChannel, sendMessages, speak } = Permission;
const closed = (id: string, more: Partial<Channel> = {}): Channel => ({
  id,
  type: ChannelType.text,
  guild_id: "1",
  permission_overwrites: [{ id: "1", type: 0, allow: "0", deny: String(viewChannel) }],
  ...more,
});
const changed = (channel: Channel, access: Access) => ({
  ...channel,
  permission_overwrites: overwritesFor(channel, access),
});
const rights = ({ permission_overwrites: list = [] }: Channel, ...roles: string[]) =>
  channelPermissions(defaultPermissions, "1", { roles, user: { id: "9" } }, list, 0) & (viewChannel | sendMessages);

const everyone: Access = { mode: "everyone", roles: [] };
const read: Access = { mode: "read", roles: [] };
const wardens: Access = { mode: "roles", roles: ["5"] };
const nobody: Access = { mode: "private", roles: [] };

test("each choice gives its rights, whatever was chosen before, and is read back", () => {
  const both = viewChannel | sendMessages;
  const cases: [Access, bigint, bigint][] = [
    [everyone, both, both],
    [read, viewChannel, viewChannel],
    [wardens, 0n, both],
    [{ mode: "roles", roles: ["6"] }, 0n, 0n],
    [nobody, 0n, 0n],
  ];
  for (const [before] of cases) {
    for (const [access, ofMember, ofWarden] of cases) {
      const channel = changed(changed(closed("2"), before), access);
      assert.deepEqual([rights(channel), rights(channel, "5"), accessOf(channel)], [ofMember, ofWarden, access]);
    }
  }
});

test("a member's overwrite stays, and a read-only voice channel is for listening", () => {
  const own = { id: "9", type: 1, allow: String(viewChannel), deny: "0" } as const;
  assert.deepEqual(overwritesFor(closed("2", { permission_overwrites: [own] }), everyone), [own]);
  const [overwrite] = overwritesFor(closed("2", { type: ChannelType.voice }), read);
  assert.ok(BigInt(overwrite?.deny ?? 0) & speak);
});

const all = [
  closed("2"),
  closed("3", { type: ChannelType.category }),
  closed("4", { parent_id: "3" }),
  closed("7", { parent_id: "3" }),
  closed("8", { type: ChannelType.category }),
];
const groups = groupsOf(all, ["2", "3", "4", "7", "8"]);
const plan = (choices: Record<string, Access>, of = groups) => planChanges(all, of, choices, "99").flat();

/** Saves the plan as the server would, where synced channels follow their category. Returns each state of one channel. */
function statesOf(watched: string, start: Channel[], choices: Record<string, Access>): Channel[] {
  let now = start;
  const seen = [...start];
  for (const { id, overwrites } of planChanges(start, groupsOf(start, ["3", "4", "7"]), choices, "99").flat()) {
    const old = now.find((one) => one.id === id)?.permission_overwrites ?? [];
    const follows = (one: Channel) => one.parent_id === id && sameOverwrites(one.permission_overwrites ?? [], old);
    now = now.map((one) => (one.id === id || follows(one) ? { ...one, permission_overwrites: overwrites } : one));
    seen.push(...now);
  }
  return seen.filter(({ id }) => id === watched);
}

test("a category opens as far as its channels, and only what differs is sent", () => {
  assert.deepEqual(plan({ 2: nobody, 4: { mode: "roles", roles: [] } }), []);
  const category = (choices: Record<string, Access>) => statesOf("3", all, choices).map(accessOf).at(-1);
  assert.deepEqual(category({ 4: read }), read);
  assert.deepEqual(category({ 4: wardens, 7: { mode: "roles", roles: ["6"] } }), { mode: "roles", roles: ["5", "6"] });
  assert.deepEqual(plan({ 8: everyone }), [{ id: "8", overwrites: [] }]);
});

test("no channel follows its category, not even for a moment", () => {
  const cases = [everyone, read, wardens, nobody];
  for (const before of cases) {
    for (const choices of cases.flatMap((one) => cases.map((other) => ({ 4: one, 7: other })))) {
      // The review does not list channel 10, which was made after the import.
      const start = [...all, closed("10", { parent_id: "3" })].map((channel) => changed(channel, before));
      for (const [id, wanted] of Object.entries({ ...choices, 10: before })) {
        const states = statesOf(id, start, choices);
        for (const state of states) assert.ok([before.mode, wanted.mode].includes(accessOf(state).mode));
        assert.deepEqual(states.at(-1)?.permission_overwrites, overwritesFor(closed(id), wanted));
      }
    }
  }
});

test("the next save finishes one that failed after its first round", () => {
  const [round = []] = planChanges(all, groups, { 4: read }, "99");
  const left = all.map((one) => ({
    ...one,
    permission_overwrites: round.find(({ id }) => id === one.id)?.overwrites ?? one.permission_overwrites ?? [],
  }));
  assert.equal(left[3]?.permission_overwrites.length, 2);
  assert.deepEqual(statesOf("7", left, {}).at(-1), all[3]);
});

test("a category that was reviewed before is left alone", () => {
  assert.deepEqual(plan({ 7: everyone }, groupsOf(all, ["7"])), [{ id: "7", overwrites: [] }]);
});

test("channels have a common access only if all agree", () => {
  assert.deepEqual([commonAccess(all, {}), commonAccess(all, { 4: read })], [nobody, undefined]);
});
