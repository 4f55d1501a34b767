import { onEach, subscribe } from "../event-bus";
import type { GatewayEvents } from "../event-map";
import type { ListName, Ready } from "../model/wire";
import { Cell } from "../reactive";

/** The person's lists that READY has versions of (docs/api/extensions.md, "What a client need not fetch"), with the events that void a version. */
const changes = {
  saved_messages: ["SAVED_MESSAGE_CREATE", "SAVED_MESSAGE_DELETE"],
  scheduled_messages: ["SCHEDULED_MESSAGE_UPDATE"],
  reminders: ["REMINDER_CREATE", "REMINDER_DELETE"],
  join_requests: ["GUILD_JOIN_REQUEST_CREATE"],
  moves: [],
  remotes: ["USER_REMOTES_UPDATE"],
  server: ["ANNOUNCEMENT_UPDATE"],
} satisfies Record<ListName, (keyof GatewayEvents)[]>;

/** Those of the last READY. */
export const listVersions = new Cell<Ready["list_versions"]>(undefined);
export const readyAnnouncement = new Cell<Ready["announcement"]>(undefined);
/** The lists that events have changed since. */
export const changedLists = new Set<ListName>();

/** Keeps the lists' versions from the start, because their features load later and miss the events until then. */
export function followLists(): void {
  for (const name of Object.keys(changes) as ListName[]) subscribe(onEach(changes[name], () => changedLists.add(name)));
  subscribe({
    READY(ready) {
      readyAnnouncement.set(ready.announcement);
      changedLists.clear();
      listVersions.set(ready.list_versions ?? {});
    },
    LOGGED_OUT: () => listVersions.set(undefined),
  });
}
