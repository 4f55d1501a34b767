import { type Api, ApiError } from "../api/api";
import type { Id } from "../model/types";

/** Whether the server says that a message does not exist. */
export function isDeleted(api: Api, channel: Id, message: Id): Promise<boolean> {
  return api.get(`/channels/${channel}/messages/${message}`).then(
    () => false,
    (error) => error instanceof ApiError && error.status === 404,
  );
}
