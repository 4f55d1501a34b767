import { permissionEntryStrings } from "strings/permissionEntry";
import { securityActionsStrings } from "strings/securityActions";
import { getStrings } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { contribute, mount } from "../slots/slots";
import { managesRoles, openPermissionCheck, viewedRoles } from "./permissions/entries";
import { LockdownBanner } from "./safety/banner";
import { mayLockDown, openSecurityActions } from "./safety/lockdown";

mount("strip", LockdownBanner);

contribute("guild-menu", ({ guild }) => [
  mayLockDown(guild) && {
    label: getStrings(securityActionsStrings).title,
    icon: "lock",
    run: () => openSecurityActions(guild),
  },
]);

const ViewAsSession = lazy(async () => (await import("./permissions/view-as")).ViewAsSession);
const ViewAsBanner = lazy(async () => (await import("./permissions/view-as")).ViewAsBanner);
const ViewAsListBanner = lazy(async () => (await import("./permissions/view-as")).ViewAsListBanner);
mount("over", ViewAsSession, () => viewedRoles.get());
mount("strip", ViewAsBanner, () => viewedRoles.get());
mount("side", ViewAsListBanner, () => viewedRoles.get());

const checkItem = (run: () => void) =>
  ({ label: getStrings(permissionEntryStrings).check, icon: "shield", run }) as const;
contribute("channel-menu", ({ guild, channel }) => [
  guild !== undefined &&
    managesRoles({ channel }) && { ...checkItem(() => openPermissionCheck(guild, { channel })), rare: true },
]);
contribute("person-menu", ({ guild, user }) => [
  guild !== undefined &&
    managesRoles({ guild }) &&
    client.store.members(guild).get(user) &&
    checkItem(() => openPermissionCheck(guild, { user })),
]);
