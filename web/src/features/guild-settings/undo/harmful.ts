import { Permission, permissionBits } from "../../../core/model/permissions";

const { viewAuditLog, createEmoji, createEvents, ...management } = permissionBits.management;
/** The permissions with which somebody can change or remove what is not theirs. */
export const harmfulPermissions = [
  Permission.manageThreads,
  Permission.manageMessages,
  ...Object.values({ ...management, ...permissionBits.memberModeration }),
].reduce((all, one) => all | one);
