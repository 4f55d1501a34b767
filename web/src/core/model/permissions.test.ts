import assert from "node:assert/strict";
import test from "node:test";
import { channelPermissionNames, permissionGroups } from "./permission-groups";
import {
  allPermissions,
  channelPermissions,
  defaultPermissions,
  directPermissions,
  guildPermissions,
  Permission,
} from "./permissions";
import type { Overwrite } from "./types";

const { viewChannel, sendMessages, addReactions, manageMessages, pinMessages, kickMembers } = Permission;
const member = { user: { id: "2" }, roles: ["10", "11"] };

function overwrite(type: 0 | 1, id: string, allow: bigint, deny = 0n): Overwrite {
  return { type, id, allow: String(allow), deny: String(deny) };
}

function inChannel(base: bigint, overwrites: Overwrite[], who = {}): bigint {
  return channelPermissions(base, "1", { ...member, ...who }, overwrites, 1000);
}

test("the sets are those of the contract", () => {
  assert.equal(allPermissions, 0x101f_7d7f_ffff_ffffn);
  assert.equal(defaultPermissions & directPermissions, directPermissions);
  assert.equal(
    defaultPermissions ^ directPermissions,
    Permission.createInvites |
      Permission.changeNickname |
      Permission.sendInThreads |
      Permission.createThreads |
      Permission.createPrivateThreads |
      Permission.useSoundboard |
      Permission.useOtherSounds |
      Permission.setVoiceStatus,
  );
});

test("the base is the union of the roles; the owner and administrators have all", () => {
  const roles = new Map([
    ["1", viewChannel],
    ["10", sendMessages],
    ["11", kickMembers],
    ["12", Permission.administrator],
  ]);
  const roleOf = (id: string) => ({ permissions: String(roles.get(id) ?? 0n) });
  const guild = { id: "1", owner_id: "9" };
  assert.equal(guildPermissions(guild, member, roleOf), viewChannel | sendMessages | kickMembers);
  assert.equal(guildPermissions({ ...guild, owner_id: "2" }, member, roleOf), allPermissions);
  assert.equal(guildPermissions(guild, { ...member, roles: ["12"] }, roleOf), allPermissions);
});

test("overwrites: everyone, then the roles together, then the member", () => {
  const base = viewChannel | sendMessages;
  assert.equal(
    inChannel(base, [overwrite(0, "1", addReactions | sendMessages, sendMessages)]),
    base | addReactions,
    "of one overwrite the allow wins",
  );
  const mixed = [overwrite(0, "10", sendMessages), overwrite(0, "11", 0n, sendMessages), overwrite(0, "99", 0n, base)];
  assert.equal(inChannel(base, mixed), base, "an allow of one role wins over the deny of another");
  const own = [
    overwrite(1, "2", pinMessages, manageMessages),
    overwrite(0, "10", manageMessages),
    overwrite(1, "3", allPermissions),
  ];
  assert.equal(inChannel(base, own), base | pinMessages, "the member's own comes last");
  const crossed = [overwrite(1, "10", allPermissions), overwrite(0, "2", allPermissions)];
  assert.equal(inChannel(viewChannel, crossed), viewChannel, "ids of the other kind do not count");
  assert.equal(inChannel(viewChannel, [overwrite(1, "2", Permission.administrator)]), viewChannel);
});

test("without viewing nothing is left; without sending, nothing that needs it", () => {
  assert.equal(inChannel(allPermissions & ~Permission.administrator, [overwrite(0, "1", 0n, viewChannel)]), 0n);
  const base = viewChannel | sendMessages | addReactions | Permission.attachFiles | Permission.mentionEveryone;
  assert.equal(inChannel(base, [overwrite(0, "1", 0n, sendMessages)]), viewChannel | addReactions);
});

test("a time-out leaves viewing and reading, but for administrators", () => {
  const base = viewChannel | Permission.readHistory | sendMessages;
  const until = (time: number) => ({ communication_disabled_until: new Date(time).toISOString() });
  assert.equal(inChannel(base, [], until(1001)), viewChannel | Permission.readHistory);
  assert.equal(inChannel(base, [], until(1000)), base);
  assert.equal(inChannel(Permission.readHistory, [], until(1001)), 0n);
  assert.equal(inChannel(allPermissions, [overwrite(1, "2", 0n, allPermissions)], until(1001)), allPermissions);
});

test("the role editor lists each permission once, and the channel editor a part of them", () => {
  const listed = permissionGroups.flatMap(({ names }) => names);
  assert.deepEqual([...listed, "sendSpoken"].sort(), Object.keys(Permission).sort());
  const ofCategory = channelPermissionNames({ id: "1", type: 4 });
  assert.equal(new Set(ofCategory).size, ofCategory.length);
  assert.ok(ofCategory.includes("speak") && !ofCategory.includes("banMembers"));
  assert.ok(!channelPermissionNames({ id: "1", type: 0 }).includes("speak"));
});
