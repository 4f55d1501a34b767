import { pushStrings } from "strings/push";
import { ApiError } from "../../core/api/api";
import { errorMessage } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { testShown } from "../../core/notifications/worker-state";
import { client } from "../../core/start";
import { hasPush, subscribeToPush } from "./subscription";

const testTimeoutMs = 15_000;

/** Asks for the permission and subscribes. Returns what is wrong, if anything. Must be called from a click. */
export async function turnOn(): Promise<string> {
  const t = getStrings(pushStrings);
  await client.notifications.requestPermission();
  if (client.notifications.permission.get() !== "granted") return t.denied;
  if (!hasPush) return t.missing;
  try {
    await subscribeToPush();
    return "";
  } catch (error) {
    return error instanceof ApiError ? `${t.notDone}: ${errorMessage(error)}` : t.noService;
  }
}

/** Sends a push the whole way to this browser, and says how far it came. */
export async function sendTest(): Promise<string> {
  const t = getStrings(pushStrings);
  const problem = await turnOn();
  if (problem) return problem;
  const listening = new AbortController();
  const shown = new Promise<boolean>((resolve) => {
    navigator.serviceWorker.addEventListener("message", ({ data }) => data === testShown && resolve(true), listening);
  });
  try {
    await client.api.post("/users/@me/push/test");
    const hasArrived = await Promise.race([shown, new Promise((resolve) => setTimeout(resolve, testTimeoutMs))]);
    if (!hasArrived) return t.notArrived;
    return client.store.settings.get().status === "dnd" ? t.quiet : t.arrived;
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return (await turnOn()) || t.expired;
    const reason = error instanceof ApiError && error.fields.endpoint?.message;
    return reason ? t.refused(reason) : `${t.notDone}: ${errorMessage(error)}`;
  } finally {
    listening.abort();
  }
}
