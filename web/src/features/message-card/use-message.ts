import { subscribe } from "../../core/event-bus";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";

/** One message from the server, kept current. Undefined while it loads, and once it is deleted or out of reach. */
export function useMessage(channel: Id, id: Id): Message | undefined {
  const { data, error } = useQuery(`message/${id}/${channel}`, (signal) =>
    client.api.get<Message>(`/channels/${channel}/messages/${id}`, {}, signal),
  );
  // The query keeps its last data after a refusal.
  return error ? undefined : data;
}

const refresh = ({ id, ids = [id] }: { id: Id; ids?: Id[] }) => {
  for (const one of ids) client.queries.invalidate(`message/${one}`);
};
subscribe({
  MESSAGE_UPDATE: refresh,
  MESSAGE_DELETE: refresh,
  MESSAGE_DELETE_BULK: refresh,
  READY: () => client.queries.invalidate("message/"),
});
