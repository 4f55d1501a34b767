import { useEffect } from "react";
import { undoReasonsStrings } from "strings/undoReasons";
import { subscribe } from "../../../core/event-bus";
import { addErrorMessages } from "../../../core/i18n/error-messages";
import type { Id } from "../../../core/model/types";
import type { Undo } from "../../../core/model/undo";
import { client } from "../../../core/start";
import { useQuery } from "../../../ui/query";
import { useValue } from "../../../ui/value";
import type { Page, Selection } from "./types";

/** Events come only every 25 items, and a failed request is not retried for ever. */
const pollMs = 5000;

export interface Preview extends Page {
  until: Id | null;
  next_until: Id | null;
}

function fieldsOf(selection: Selection, until?: Id | null) {
  if ("entry" in selection) return { entry_id: selection.entry };
  const { user, since } = selection;
  return { user_id: user, since: new Date(since).toISOString(), until: until ?? selection.until };
}

export function fetchPreview(guild: Id, selection: Selection, until?: Id | null, offset = 0, signal?: AbortSignal) {
  const query = { ...fieldsOf(selection, until), offset };
  return client.api.get(`/guilds/${guild}/undos/preview`, query, signal) as Promise<Preview>;
}

export async function startUndo(guild: Id, selection: Selection, until: Id | null): Promise<Id> {
  try {
    return (await client.api.post(`/guilds/${guild}/undos`, fieldsOf(selection, until))).id;
  } finally {
    // After a refusal or a lost response, the list shows the one that runs.
    client.queries.invalidate(listKey(guild));
  }
}

export function fetchItems(guild: Id, id: Id, range: { offset?: number; limit?: number }, signal?: AbortSignal) {
  return client.api.get(`/guilds/${guild}/undos/${id}`, range, signal) as Promise<Undo & Page>;
}

export const previewsKey = (guild: Id) => `undos/${guild}/preview/`;
const listKey = (guild: Id) => `undos/${guild}/list`;
const stateKey = (guild: Id, id: Id) => `undos/${guild}/${id}/state`;

export const doneOf = ({ counts }: Undo) => Object.values(counts).reduce((sum, count) => sum + count, 0);

export function useUndos(guild: Id) {
  return useQuery(listKey(guild), (signal) => client.api.get(`/guilds/${guild}/undos`, {}, signal));
}

/** An undo's status and counts, kept current. */
export function useUndo(guild: Id, id: Id) {
  const key = stateKey(guild, id);
  const result = useQuery<Undo>(key, (signal) => fetchItems(guild, id, { limit: 1 }, signal));
  const status = result.data?.status;
  useEffect(() => {
    if (status !== "running" || result.loading) return;
    const timer = setTimeout(() => client.queries.invalidate(key), pollMs);
    return () => clearTimeout(timer);
  }, [key, status, result]);
  return result;
}

/** A username, because anybody can take another's display name. The person may have left or been banned. */
export function useUsername(user: Id | null): string | undefined {
  return useValue(() => {
    if (!user) return undefined;
    const fetch = (signal: AbortSignal) => client.api.get(`/users/${user}`, {}, signal);
    return (client.store.users.get(user) ?? client.queries.get(`users/${user}`, fetch).data)?.username;
  }, [user]);
}

addErrorMessages(undoReasonsStrings);

subscribe({
  GUILD_UNDO_UPDATE(undo) {
    const { id, guild_id: guild, status } = undo;
    client.queries.set(stateKey(guild, id), undo);
    if (status === "running" && doneOf(undo) > 0) return;
    client.queries.invalidate(listKey(guild));
    if (status === "running") return;
    client.queries.invalidate(previewsKey(guild));
    client.queries.invalidate(`audit/${guild}/`);
  },
  READY: () => client.queries.invalidate("undos/"),
});
