import { Permission } from "../../../core/model/permissions";

/** Permissions for a role that was imported without any. They add to those of `@everyone`. */
export const presets = {
  none: 0n,
  moderator:
    Permission.manageMessages |
    Permission.pinMessages |
    Permission.manageThreads |
    Permission.bypassSlowMode |
    Permission.manageNicknames |
    Permission.timeOutMembers |
    Permission.kickMembers |
    Permission.banMembers |
    Permission.muteMembers |
    Permission.deafenMembers |
    Permission.moveMembers |
    Permission.viewAuditLog,
  administrator: Permission.administrator,
} as const;

export type Preset = keyof typeof presets;

export const presetNames = Object.keys(presets) as Preset[];

export function presetOf(permissions: string): Preset | "custom" {
  return presetNames.find((name) => presets[name] === BigInt(permissions)) ?? "custom";
}
