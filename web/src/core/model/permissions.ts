import type { Bits, Guild, Id, Member, Overwrite, Role } from "./types";

const bit = (index: number) => 1n << BigInt(index);

/** Each permission's bit, in the groups and the order of the role editor. */
export const permissionBits = {
  chat: {
    viewChannel: bit(10),
    readHistory: bit(16),
    sendMessages: bit(11),
    attachFiles: bit(15),
    embedLinks: bit(14),
    addReactions: bit(6),
    useOtherEmoji: bit(18),
    useOtherStickers: bit(37),
    useCommands: bit(31),
    sendPolls: bit(49),
    sendVoiceMessages: bit(46),
    createThreads: bit(35),
    createPrivateThreads: bit(36),
    sendInThreads: bit(38),
  },
  membership: {
    createInvites: bit(0),
    changeNickname: bit(26),
  },
  voice: {
    connect: bit(20),
    speak: bit(21),
    useVoiceActivity: bit(25),
    stream: bit(9),
    useSoundboard: bit(42),
    useOtherSounds: bit(45),
    setVoiceStatus: bit(48),
    requestToSpeak: bit(32),
  },
  chatModeration: {
    mentionEveryone: bit(17),
    pinMessages: bit(51),
    bypassSlowMode: bit(52),
    manageThreads: bit(34),
    manageMessages: bit(13),
  },
  memberModeration: {
    manageNicknames: bit(27),
    timeOutMembers: bit(40),
    kickMembers: bit(1),
    banMembers: bit(2),
  },
  voiceModeration: {
    prioritySpeaker: bit(8),
    muteMembers: bit(22),
    deafenMembers: bit(23),
    moveMembers: bit(24),
  },
  management: {
    viewAuditLog: bit(7),
    createEmoji: bit(43),
    manageEmoji: bit(30),
    createEvents: bit(44),
    manageEvents: bit(33),
    manageWebhooks: bit(29),
    publishChannels: bit(60),
    manageChannels: bit(4),
    manageRoles: bit(28),
    manageGuild: bit(5),
    administrator: bit(3),
  },
} as const;

/** The members' permissions (docs/api/protocol.md, "Permissions"). */
export const Permission = {
  ...permissionBits.chat,
  ...permissionBits.membership,
  ...permissionBits.voice,
  ...permissionBits.chatModeration,
  ...permissionBits.memberModeration,
  ...permissionBits.voiceModeration,
  ...permissionBits.management,
  sendSpoken: bit(12),
} as const;

/** Discord's permissions that the server keeps, and that the client has no use for. */
const unused = [19, 50].map(bit);
export const allPermissions = [...Object.values(Permission), ...unused].reduce((a, b) => a | b);
export const defaultPermissions = [
  0, 6, 9, 10, 11, 14, 15, 16, 18, 20, 21, 25, 26, 31, 35, 36, 37, 38, 42, 45, 46, 48, 49,
].reduce((a, b) => a | bit(b), 0n);
/** The permissions of the people in a direct message. */
export const directPermissions = [6, 9, 10, 11, 14, 15, 16, 18, 20, 21, 25, 31, 37, 46, 49].reduce(
  (a, b) => a | bit(b),
  0n,
);

const whileTimedOut = Permission.viewChannel | Permission.readHistory;
const needSending = Permission.sendSpoken | Permission.attachFiles | Permission.embedLinks | Permission.mentionEveryone;

/** Returns a member's guild-wide permissions. `roleOf` finds the guild's roles; `@everyone` has the guild's id. */
export function guildPermissions(
  guild: Pick<Guild, "id" | "owner_id">,
  member: Pick<Member, "roles" | "pending"> & { user: { id: Id } },
  roleOf: (id: Id) => Pick<Role, "permissions"> | undefined,
): bigint {
  if (guild.owner_id === member.user.id) return allPermissions;
  const base = [guild.id, ...member.roles].reduce((all, id) => all | BigInt(roleOf(id)?.permissions ?? "0"), 0n);
  if (base & Permission.administrator) return allPermissions;
  return member.pending ? base & whileTimedOut : base;
}

/** Returns the permissions that remain in a channel with these overwrites, or in a thread of that channel. */
export function channelPermissions(
  base: bigint,
  guild: Id,
  member: Pick<Member, "roles" | "pending" | "communication_disabled_until"> & { user: { id: Id } },
  overwrites: readonly Overwrite[],
  now: number,
  thread?: { locked: boolean },
): bigint {
  if (base & Permission.administrator) return allPermissions;
  const bits = (of: (overwrite: Overwrite) => boolean, which: "allow" | "deny") =>
    overwrites.filter(of).reduce((all, overwrite) => all | BigInt(overwrite[which] satisfies Bits), 0n);
  const steps: ((overwrite: Overwrite) => boolean)[] = [
    ({ type, id }) => type === 0 && id === guild,
    ({ type, id }) => type === 0 && id !== guild && member.roles.includes(id),
    ({ type, id }) => type === 1 && id === member.user.id,
  ];
  let left = steps.reduce((all, step) => (all & ~bits(step, "deny")) | bits(step, "allow"), base);
  // Only a role makes an administrator.
  left &= ~Permission.administrator;
  if (!(left & Permission.viewChannel)) return 0n;
  if (thread) {
    const maySend = left & Permission.sendInThreads && (!thread.locked || left & Permission.manageThreads);
    left = maySend ? left | Permission.sendMessages : left & ~Permission.sendMessages;
  }
  if (!(left & Permission.sendMessages)) left &= ~needSending;
  return member.pending || isTimedOut(member, now) ? left & whileTimedOut : left;
}

export function isTimedOut(member: Pick<Member, "communication_disabled_until">, now: number): boolean {
  return Date.parse(member.communication_disabled_until ?? "") > now;
}
