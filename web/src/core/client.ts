import type { Api } from "./api/api";
import type { Payload } from "./gateway/payloads";
import type { Histories } from "./history/histories";
import type { Id } from "./model/types";
import type { Notices } from "./notifications/notifications";
import type { Drafts } from "./outbox/drafts";
import type { Outbox } from "./outbox/outbox";
import type { Queries } from "./query/queries";
import type { Value } from "./reactive";
import type { Store } from "./store/store";

/** Where the person stands: not yet known, at the door, or in. */
export type Phase = "starting" | "out" | "in";

/** The line to the server. `away`: it has failed and is tried again at `retryAt` (milliseconds since 1970). */
export type Line = { state: "connecting" | "open" } | { state: "offline" } | { state: "away"; retryAt: number };

/** The server's limits: bytes of a file, files of a message, characters of its text. */
export interface Limits {
  readonly fileSize: number;
  readonly files: number;
  readonly text: number;
}

/** These people, those whose name begins so, those online, or all. Only the guild that was last asked for `online` sends presences. */
export type WhichMembers = { users: readonly Id[] } | { query: string } | { online: true } | "all";

/** The state and actions available to every feature. Made once, in core/start.ts, and imported from there as `client`. */
export interface Client {
  readonly phase: Value<Phase>;
  readonly line: Value<Line>;
  /** Whether the server has said how things stand. Until then the store holds what the last visit has left. */
  readonly isTold: Value<boolean>;

  /** Everything the gateway tells: users, guilds, channels, members, presences, friends, read states, typing, settings. */
  readonly store: Store;
  /** The messages of the channels that were opened. */
  readonly histories: Histories;
  /** Messages, edits, reactions and files on their way out, also those written offline. */
  readonly outbox: Outbox;
  readonly drafts: Drafts;
  /** Data fetched by REST and cached for a while: profiles, invites, bans, pins … */
  readonly queries: Queries;
  /** Calls to the REST API; they fail with an `ApiError`. */
  readonly api: Api;
  readonly notices: Notices;
  readonly limits: Value<Limits>;

  /** Whether this browser keeps drafts, unsent messages and the last channels for the next visit; not so in some private windows. */
  readonly remembers: Value<boolean>;
  /** Goes over to a newer version of the page, when one is there. The present one works on until then. */
  readonly upgrade: Value<(() => void) | null>;

  register(account: { username: string; password: string; global_name?: string; invite?: string }): Promise<void>;
  logIn(account: { login: string; password: string }): Promise<{ ticket?: string }>;
  /** Posts a step that needs no login. An answer that grants one logs in. */
  begin<T>(path: string, body: object): Promise<T>;
  logOut(): Promise<void>;
  /**
   * Takes in an event (docs/api/protocol.md, "Events") before the gateway tells it, so that what somebody does shows at once. When the server
   * refuses the deed, whoever foresaw it tells the opposite: `foresee("CHANNEL_UPDATE", changed)`, then `foresee("CHANNEL_UPDATE", former)`.
   */
  foresee(event: string, data: unknown): void;
  /** Sends a payload on the gateway, if the line is open. */
  tell(payload: Payload): void;
  /** Tries the line at once: the page woke, became visible, or the person asked. */
  wake(): void;
  /** Brings members of a large guild into `store.members`. */
  loadMembers(guild: Id, which: WhichMembers): Promise<void>;
}
