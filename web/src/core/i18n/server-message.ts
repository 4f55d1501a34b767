import { ApiError } from "../api/api";
import { errorMessage } from "./error-messages";

/** For routes whose refusals name the remedy, in English: their own sentence. Other errors become `failed` with the usual cause. */
export function serverMessage(failed: string, error: unknown): string {
  // A proxy's answer has no message.
  if (error instanceof ApiError && [400, 403, 409, 502].includes(error.status) && !error.message.startsWith("HTTP ")) {
    return Object.values(error.fields)[0]?.message ?? error.message;
  }
  return `${failed}: ${errorMessage(error)}`;
}
