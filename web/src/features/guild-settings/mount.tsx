import { permissionEntryStrings } from "strings/permissionEntry";
import { securityActionsStrings } from "strings/securityActions";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { contribute, mount } from "../slots/slots";
import { managesRoles, openPermissionCheck, viewedRoles } from "./permissions/entries";
import { LockdownBanner } from "./safety/banner";
import { mayLockDown, openSecurityActions, safetyPath } from "./safety/lockdown";

mount("strip", LockdownBanner);

contribute("guild-menu", ({ guild }) => [
  mayLockDown(guild) && {
    label: getStrings(securityActionsStrings).title,
    icon: "lock",
    run: () => openSecurityActions(guild),
  },
]);

const refreshInvites = () => client.queries.invalidate("guild-invites/");
const refreshSafety = (guild: Id) => client.queries.invalidate(safetyPath(guild));
subscribe({
  INVITE_CREATE: refreshInvites,
  INVITE_DELETE: refreshInvites,
  GUILD_SAFETY_UPDATE: ({ guild_id }: { guild_id: Id }) => refreshSafety(guild_id),
  GUILD_CREATE: ({ id }: { id: Id }) => refreshSafety(id),
  READY() {
    refreshInvites();
    for (const { id } of client.store.guilds.values()) refreshSafety(id);
  },
});

const ViewAsSession = lazy(async () => (await import("./permissions/view-as")).ViewAsSession);
const ViewAsBanner = lazy(async () => (await import("./permissions/view-as")).ViewAsBanner);
const ViewAsListBanner = lazy(async () => (await import("./permissions/view-as")).ViewAsListBanner);
mount("over", ViewAsSession, () => viewedRoles.get());
mount("strip", ViewAsBanner, () => viewedRoles.get());
mount("side", ViewAsListBanner, () => viewedRoles.get());

const checkItem = (run: () => void) =>
  ({ label: getStrings(permissionEntryStrings).check, icon: "shield", run }) as const;
contribute("channel-menu", ({ guild, channel }) => [
  guild !== undefined && managesRoles({ channel }) && checkItem(() => openPermissionCheck(guild, { channel })),
]);
contribute("person-menu", ({ guild, user }) => [
  guild !== undefined &&
    managesRoles({ guild }) &&
    client.store.members(guild).get(user) &&
    checkItem(() => openPermissionCheck(guild, { user })),
]);
