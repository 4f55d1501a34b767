import { Permission } from "../../../core/model/permissions";
import type { Id } from "../../../core/model/types";
import { Cell } from "../../../core/reactive";
import { routePath } from "../../../core/routes";
import { client } from "../../../core/start";
import { lazy } from "../../../ui/boundary";
import { openDialog } from "../../../ui/dialog-host";
import { navigate } from "../../../ui/router";
import { confirmDiscard } from "../../../ui/unsaved-changes";

const PermissionCheck = lazy(async () => (await import("./check")).PermissionCheck);

export function managesRoles(place: { guild: Id } | { channel: Id }): boolean {
  return Boolean(client.store.permissions(place) & Permission.manageRoles);
}

export function openPermissionCheck(guild: Id, start: { channel?: Id; user?: Id }): void {
  openDialog((close) => <PermissionCheck guild={guild} start={start} onClose={close} />);
}

/** The roles as which a community is shown, without `@everyone`. `from` is the role whose page began it. */
export const viewedRoles = new Cell<{ guild: Id; roles: readonly Id[]; from: Id } | undefined>(undefined);

export function viewAsRole(guild: Id, role: Id): void {
  confirmDiscard(() => {
    navigate(routePath({ at: "channel", guild }));
    viewedRoles.set({ guild, roles: role === guild ? [] : [role], from: role });
  });
}
