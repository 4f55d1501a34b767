import type { BodyOf } from "../../core/api/route-types";
import { client } from "../../core/start";

const path = "/users/@me/push";
/** Holds the id of the person who wants push in this browser. The next person here must not inherit it. */
const optInKey = "flux.push";

export const hasPush = "serviceWorker" in navigator && "PushManager" in globalThis;

/** The server's key, and the endpoint that it knows for this login. */
export const fetchPushState = () => client.api.get(path);

const registration = () => navigator.serviceWorker.getRegistration();

/** Subscribes this browser, or tells the server of an endpoint that has changed. */
export async function subscribeToPush(): Promise<void> {
  if (!(await registration())) throw new Error("no service worker");
  const [{ pushManager }, known] = await Promise.all([navigator.serviceWorker.ready, fetchPushState()]);
  // A subscription that the server does not know is dead, or was made for another key.
  if (!known.endpoint) await (await pushManager.getSubscription())?.unsubscribe();
  const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: known.public_key });
  if (subscription.endpoint !== known.endpoint)
    await client.api.put(path, subscription.toJSON() as BodyOf<"PUT", typeof path>);
  localStorage.setItem(optInKey, client.store.me.get()?.id ?? "");
}

export async function unsubscribeFromPush(): Promise<void> {
  await client.api.delete(path);
  await unsubscribeLocally();
}

/** Ends the browser's subscription, and closes the user's notifications. */
export async function unsubscribeLocally(): Promise<void> {
  localStorage.removeItem(optInKey);
  await closeNotifications();
  await (await (await registration())?.pushManager.getSubscription())?.unsubscribe();
}

/** Keeps a wanted subscription alive. Tabs take turns, so that none ends the subscription that another has just made. */
export async function renew(): Promise<void> {
  if (Notification.permission !== "granted" || localStorage.getItem(optInKey) !== client.store.me.get()?.id) return;
  await navigator.locks.request(optInKey, subscribeToPush);
}

/** Closes the notifications of one channel, or all. */
export async function closeNotifications(tag = ""): Promise<void> {
  for (const shown of (await (await registration())?.getNotifications({ tag })) ?? []) shown.close();
}
