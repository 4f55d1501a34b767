import { callTag, callWords } from "../core/call-notifications";
import { showNotification } from "./show";

declare const self: ServiceWorkerGlobalScope;

/** How long a pressed Answer waits for a page. */
const answerMs = 30_000;
/** Hands the answered call to the first page that asks. An address could not say it, because any link could then open the microphone. */
let handOver: ((page: Pick<Client, "postMessage">) => void) | undefined;

/** Shows a ring, or replaces it by its end (docs/api/push.md). */
export async function showCall(title: string, icon: string, channel: string, state: string): Promise<void> {
  const t = callWords();
  const { registration } = self;
  const tag = callTag(channel);
  const options = { icon, tag, data: `/channels/@me/${channel}` };
  if (state === "ringing") {
    const actions = [
      { action: "answer", title: t.answer },
      { action: "decline", title: t.decline },
    ];
    const ring = { ...options, body: t.incoming, actions, renotify: true, requireInteraction: true };
    return showNotification(title, ring);
  }
  if (state === "missed") return showNotification(title, { ...options, body: t.missed, silent: true });
  // Browsers want each push to leave something on screen, so the notification stays unless the person has dealt with it here.
  const pages = await self.clients.matchAll({ type: "window" });
  const isDone =
    pages.some((page) => page.visibilityState === "visible") ||
    (await registration.getNotifications({ tag })).length === 0;
  await showNotification(title, { ...options, body: t.stopped, silent: true });
  if (isDone) for (const shown of await registration.getNotifications({ tag })) shown.close();
}

/** Waits for a page to join the call. The promise keeps the worker alive meanwhile. */
export function answer(path: string): Promise<void> {
  const channel = path.split("/")[3];
  const until = Date.now() + answerMs;
  return new Promise<void>((done) => {
    setTimeout(done, answerMs);
    handOver = (page) => {
      if (Date.now() < until) page.postMessage({ answered: channel });
      done();
    };
  });
}

/** A page asks whether it should join a call. */
export function tellAnswered(page: Pick<Client, "postMessage">): void {
  handOver?.(page);
  handOver = undefined;
}
