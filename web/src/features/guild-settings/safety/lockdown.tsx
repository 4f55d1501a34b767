import { securityActionsStrings } from "strings/securityActions";
import { now } from "../../../core/i18n/times";
import { Permission } from "../../../core/model/permissions";
import type { Id } from "../../../core/model/types";
import { client } from "../../../core/start";
import { lazy } from "../../../ui/boundary";
import { openDialog } from "../../../ui/dialog-host";
import { useQuery } from "../../../ui/query";
import { useStrings } from "../../../ui/strings";
import { useValue } from "../../../ui/value";

export interface Safety {
  new_member_minutes: number;
  new_member_links: boolean;
  new_member_files: boolean;
  new_member_mentions: number;
  new_member_pause: number;
  lockdown_from: string | null;
}

export const pauses = ["invites_disabled_until", "dms_disabled_until"] as const;

/** Also the key of its query. */
export const safetyPath = (guild: Id) => `/guilds/${guild}/safety` as const;

export function useSafety(guild: Id) {
  return useQuery(safetyPath(guild), (signal) => client.api.get(safetyPath(guild), {}, signal) as Promise<Safety>);
}

export function mayLockDown(guild: Id): boolean {
  return Boolean(client.store.permissions({ guild }) & (Permission.manageGuild | Permission.banMembers));
}

/** One sentence for each restriction that is in force. */
export function useRestrictions(guild: Id): string[] {
  const t = useStrings(securityActionsStrings);
  const isLocked = Boolean(useSafety(guild).data?.lockdown_from);
  return useValue(() => {
    const ends = client.store.guilds.get(guild)?.incidents_data;
    const running = pauses.filter((pause) => Date.parse(ends?.[pause] ?? "") > now.get());
    return [...(isLocked ? [t.locked] : []), ...running.map((pause) => t[pause].active)];
  }, [guild, isLocked, t]);
}

const SecurityActions = lazy(async () => (await import("./security-actions")).SecurityActions);

export function openSecurityActions(guild: Id): void {
  client.queries.invalidate(safetyPath(guild));
  openDialog((close) => <SecurityActions guild={guild} onClose={close} />);
}
