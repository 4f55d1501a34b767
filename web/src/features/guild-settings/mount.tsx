import { securityActionsStrings } from "strings/securityActions";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { contribute, mount } from "../slots/slots";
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

const refreshInvites = () => client.queries.invalidate("guild-invites/");
subscribe({ INVITE_CREATE: refreshInvites, INVITE_DELETE: refreshInvites });
