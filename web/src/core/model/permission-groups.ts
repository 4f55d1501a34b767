import type { Permission } from "./permissions";

export type PermissionName = Exclude<keyof typeof Permission, "sendSpoken">;

/** Permissions as people think of them, the everyday ones first. */
export const permissionGroups: readonly {
  readonly id: "talk" | "voice" | "order" | "run";
  readonly names: readonly PermissionName[];
}[] = [
  {
    id: "talk",
    names: [
      "viewChannel",
      "readHistory",
      "sendMessages",
      "attachFiles",
      "embedLinks",
      "addReactions",
      "useOtherEmoji",
      "useCommands",
      "sendPolls",
      "createThreads",
      "createPrivateThreads",
      "sendInThreads",
      "createInvites",
      "changeNickname",
    ],
  },
  { id: "voice", names: ["connect", "speak", "stream", "requestToSpeak"] },
  {
    id: "order",
    names: [
      "mentionEveryone",
      "pinMessages",
      "bypassSlowMode",
      "manageThreads",
      "manageMessages",
      "manageNicknames",
      "timeOutMembers",
      "kickMembers",
      "banMembers",
      "muteMembers",
      "deafenMembers",
      "moveMembers",
    ],
  },
  {
    id: "run",
    names: [
      "viewAuditLog",
      "manageEmoji",
      "manageWebhooks",
      "manageChannels",
      "manageRoles",
      "manageGuild",
      "administrator",
    ],
  },
];

/** Those that mean something within a single channel. */
export const channelPermissionNames: readonly PermissionName[] = [
  "viewChannel",
  "readHistory",
  "sendMessages",
  "attachFiles",
  "embedLinks",
  "addReactions",
  "useOtherEmoji",
  "useCommands",
  "sendPolls",
  "createThreads",
  "createPrivateThreads",
  "sendInThreads",
  "mentionEveryone",
  "pinMessages",
  "bypassSlowMode",
  "manageThreads",
  "manageMessages",
  "createInvites",
  "connect",
  "speak",
  "stream",
  "requestToSpeak",
  "muteMembers",
  "deafenMembers",
  "moveMembers",
  "manageChannels",
  "manageRoles",
  "manageWebhooks",
];

/** These permissions allow damage that is hard to undo. */
export const dangerousPermissions: ReadonlySet<PermissionName> = new Set([
  "administrator",
  "manageGuild",
  "manageRoles",
  "manageChannels",
  "manageMessages",
  "manageWebhooks",
  "banMembers",
  "kickMembers",
]);
