import { subscribe } from "../../core/event-bus";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import { useWatch } from "./use-watch";

/** One message from the server, kept current. Undefined while it loads, and once it is deleted or out of reach. */
export function useMessage(channel: Id, id: Id): Message | undefined {
  useWatch(channel);
  const { data, error } = useQuery(`message/${channel}/${id}`, (signal) =>
    client.api.get(`/channels/${channel}/messages/${id}`, {}, signal),
  );
  // The query keeps its last data after a refusal.
  return error ? undefined : data;
}

const refresh = ({ channel_id, id, ids = [id] }: { channel_id: Id; id?: Id; ids?: (Id | undefined)[] }) => {
  for (const one of ids) client.queries.invalidate(`message/${channel_id}/${one}`);
};
subscribe({
  MESSAGE_UPDATE: refresh,
  MESSAGE_DELETE: refresh,
  MESSAGE_DELETE_BULK: refresh,
  CHANNEL_WATCHED: (channel: Id) => client.queries.invalidate(`message/${channel}/`),
  READY: () => client.queries.invalidate("message/"),
});
