import type { Id } from "../../../core/model/types";

/** A sign-in that this tab has started. */
export interface SignIn {
  readonly state: string;
  readonly guild: Id;
}

export type Callback = { token: string; guild: Id } | { problem: "denied" | "refused" | "unknown"; guild?: Id };

/** Reads the address that Discord returns to. A token counts only with the state of this tab's sign-in (RFC 6749, 10.12). */
export function parseCallback(
  { hash, search }: { hash: string; search: string },
  started: SignIn | undefined,
): Callback {
  if (!started) return { problem: "unknown" };
  const { guild, state } = started;
  const fragment = new URLSearchParams(hash.slice(1));
  const error = fragment.get("error") ?? new URLSearchParams(search).get("error");
  if (error) return { problem: error === "access_denied" ? "denied" : "refused", guild };
  const token = fragment.get("access_token");
  return token && fragment.get("state") === state ? { token, guild } : { problem: "unknown", guild };
}
