import { type Permission, permissionBits } from "./permissions";
import { type Channel, ChannelType, isVoice } from "./types";

export type PermissionName = Exclude<keyof typeof Permission, "sendSpoken">;

function namesOf(...groups: (keyof typeof permissionBits)[]): PermissionName[] {
  return groups.flatMap((group) => Object.keys(permissionBits[group]) as PermissionName[]);
}

/** Permissions as people think of them, the everyday ones first. */
export const permissionGroups: readonly {
  readonly id: "talk" | "voice" | "order" | "run";
  readonly names: readonly PermissionName[];
}[] = [
  { id: "talk", names: namesOf("chat", "membership") },
  { id: "voice", names: namesOf("voice") },
  { id: "order", names: namesOf("chatModeration", "memberModeration", "voiceModeration") },
  { id: "run", names: namesOf("management") },
];

/** The permissions that a channel's overwrites can change. */
export function channelPermissionNames(channel: Channel): PermissionName[] {
  const ofVoice = [...namesOf("voice", "voiceModeration"), "createEvents", "manageEvents"] as const;
  return [
    ...namesOf("chat", "chatModeration"),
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
