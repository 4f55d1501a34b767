import { Permission } from "../../core/model/permissions";

export type Level = "talk" | "order" | "all";
export const levels: readonly Level[] = ["talk", "order", "all"];

const talk =
  Permission.viewChannel |
  Permission.readHistory |
  Permission.sendMessages |
  Permission.attachFiles |
  Permission.embedLinks |
  Permission.addReactions |
  Permission.useOtherEmoji;

/** A bot's rights, in three levels that need no list of permissions. */
export const bitsOf: Readonly<Record<Level, bigint>> = {
  talk,
  order:
    talk |
    Permission.manageMessages |
    Permission.pinMessages |
    Permission.timeOutMembers |
    Permission.kickMembers |
    Permission.banMembers,
  all: Permission.administrator,
};
