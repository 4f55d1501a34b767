import type { Permission } from "./permissions";
import { type Channel, ChannelType, isVoice } from "./types";

export type PermissionName = Exclude<keyof typeof Permission, "sendSpoken">;

const chat = [
  "viewChannel",
  "readHistory",
  "sendMessages",
  "attachFiles",
  "embedLinks",
  "addReactions",
  "useOtherEmoji",
  "useOtherStickers",
  "useCommands",
  "sendPolls",
  "sendVoiceMessages",
  "createThreads",
  "createPrivateThreads",
  "sendInThreads",
] as const;
const chatModeration = ["mentionEveryone", "pinMessages", "bypassSlowMode", "manageThreads", "manageMessages"] as const;
const voice = [
  "connect",
  "speak",
  "stream",
  "useSoundboard",
  "useOtherSounds",
  "setVoiceStatus",
  "requestToSpeak",
] as const;
const voiceModeration = ["muteMembers", "deafenMembers", "moveMembers"] as const;

/** Permissions as people think of them, the everyday ones first. */
export const permissionGroups: readonly {
  readonly id: "talk" | "voice" | "order" | "run";
  readonly names: readonly PermissionName[];
}[] = [
  { id: "talk", names: [...chat, "createInvites", "changeNickname"] },
  { id: "voice", names: voice },
  {
    id: "order",
    names: [...chatModeration, "manageNicknames", "timeOutMembers", "kickMembers", "banMembers", ...voiceModeration],
  },
  {
    id: "run",
    names: [
      "viewAuditLog",
      "createEmoji",
      "manageEmoji",
      "createEvents",
      "manageEvents",
      "manageWebhooks",
      "publishChannels",
      "manageChannels",
      "manageRoles",
      "manageGuild",
      "administrator",
    ],
  },
];

/** The permissions that a channel's overwrites can change. */
export function channelPermissionNames(channel: Channel): PermissionName[] {
  const ofVoice = [...voice, ...voiceModeration, "createEvents", "manageEvents"] as const;
  return [
    ...chat,
    ...chatModeration,
    "createInvites",
    ...(isVoice(channel) || channel.type === ChannelType.category ? ofVoice : []),
    "manageChannels",
    "manageRoles",
    "manageWebhooks",
    "publishChannels",
  ];
}

/** These permissions allow damage that is hard to undo. */
export const dangerousPermissions: ReadonlySet<PermissionName> = new Set([
  "administrator",
  "manageGuild",
  "manageRoles",
  "manageChannels",
  "manageMessages",
  "manageWebhooks",
  "publishChannels",
  "banMembers",
  "kickMembers",
]);
