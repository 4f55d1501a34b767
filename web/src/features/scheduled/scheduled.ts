import type { Attachment, Id } from "../../core/model/types";
import { listKey, listQuery } from "../../core/query/lists";
import { client } from "../../core/start";

/** docs/api/scheduling.md */
export interface Scheduled {
  readonly scheduled_message_id: Id;
  readonly send_at_timestamp: string;
  /** Why it was not sent. */
  readonly error: object | null;
  readonly scheduled_message: {
    readonly channel_id: Id;
    readonly content: string;
    readonly message_reference?: { readonly message_id: Id };
  };
  readonly attachments: readonly Attachment[];
}

export const path = "/users/@me/scheduled-messages";

/** Read both inside `useValue`. */
export const allScheduled = () =>
  listQuery("scheduled_messages", (signal) => client.api.get(path, {}, signal) as Promise<Scheduled[]>);
export const scheduledIn = (channel: Id) =>
  allScheduled().data?.filter(({ scheduled_message }) => scheduled_message.channel_id === channel) ?? [];

export const refresh = () => client.queries.invalidate(listKey("scheduled_messages"));
