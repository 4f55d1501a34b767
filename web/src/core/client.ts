import type { Api } from "./api/api";
import type { Auth } from "./api/http";
import type { BodyOf, PathOf, ResponseOf } from "./api/route-types";
import type { Payload } from "./gateway/payloads";
import type { Histories } from "./history/histories";
import type { Id, User } from "./model/types";
import type { LocalNotifications } from "./notifications/local-notifications";
import type { LocalDrafts } from "./outbox/local-drafts";
import type { Outbox } from "./outbox/outbox";
import type { Value } from "./reactive";
import type { PatchableStore } from "./store/store";
import type { ChannelWatch } from "./watch/channel-watch";

/** The authentication state: not yet known, logged out, or logged in. */
export type Phase = "starting" | "out" | "in";

/** The gateway connection's status. `retryAt` is in milliseconds since 1970. */
export type ConnectionStatus =
  | { state: "connecting" | "queued" | "open" }
  | { state: "offline" }
  | { state: "reconnecting"; retryAt: number };

/** The server's limits: bytes of a file, files of a message, characters of its text, and how long a deleted channel can be restored. */
export interface Limits {
  readonly fileSize: number;
  readonly files: number;
  readonly text: number;
  readonly restoreSeconds: number;
}

/** Members by id, or by name prefix. */
export type MemberFilter = { users: readonly Id[] } | { query: string };

/** The state and actions available to every feature. Made once, in core/start.ts, and imported from there as `client`. */
export interface Client {
  readonly phase: Value<Phase>;
  /** Whether this browser had a log-in stored when the page loaded, and has not logged out since. */
  readonly hasLogin: boolean;
  readonly connection: Value<ConnectionStatus>;
  /** Whether READY has arrived. Until then the store holds the last visit's snapshot. */
  readonly isSynced: Value<boolean>;

  /** The gateway's state: users, guilds, channels, members, presences, friends, read states, typing, settings. */
  readonly store: PatchableStore;
  /** The channels of guilds whose events the server sends. Of all others come only mentions, notifications and unread marks. */
  readonly watch: Pick<ChannelWatch, "channels" | "add">;
  /** The messages of the channels that were opened. They stay current while the channel is watched. */
  readonly histories: Histories;
  /** Messages, edits, reactions and files on their way out, also those written offline. */
  readonly outbox: Outbox;
  readonly drafts: Pick<LocalDrafts, "get" | "set" | "has" | "size" | "channels">;
  /** Calls to the REST API; they fail with an `ApiError`. */
  readonly api: Api;
  /** Keeps the login's cookie fresh, for requests that do not go through `api`. */
  readonly auth: Auth;
  readonly notifications: Omit<LocalNotifications, "start" | "describe" | "open" | "setBadge">;
  readonly limits: Value<Limits>;

  /** Whether IndexedDB works. Some private windows lack it, and lose drafts and unsent messages on close. */
  readonly hasStorage: Value<boolean>;
  /** Goes over to a newer version of the page, when one is there. The present one works on until then. */
  readonly upgrade: Value<(() => void) | null>;

  register(account: BodyOf<"POST", "/auth/register">): Promise<{ pending?: boolean }>;
  logIn(account: { login: string; password: string }): Promise<{ ticket?: string }>;
  /** Posts to a route that needs no log-in. A response with a user starts the session. */
  postAuth<P extends string>(path: PathOf<"POST", P>, body: object): Promise<ResponseOf<"POST", P>>;
  /** Ends the login, and deletes all that this browser has of the account, also drafts and unsent messages. */
  logOut(): Promise<void>;
  /** Sends a gateway payload, if connected. */
  send(payload: Payload): void;
  /** Tests the connection or reconnects at once, as after a sleep. `onAlive` runs if this socket answers, after its earlier events. */
  wake(onAlive?: () => void): void;
  /** Brings members of a large guild into `store.members`. */
  loadMembers(guild: Id, which: MemberFilter): Promise<void>;
  /** Loads the members that the store may lack, in batches and each only once. */
  needMembers(guild: Id, users: Iterable<Id>): void;
  /** Stores a user from a response, unless an event has brought them meanwhile. */
  addUser(user: User): void;
}
