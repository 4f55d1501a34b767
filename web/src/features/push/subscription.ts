import { client } from "../../core/start";

const path = "/users/@me/push";
/** Holds the id of the person who wants push in this browser. The next person here must not inherit it. */
const wishKey = "flux.push";

export const hasPush = "serviceWorker" in navigator && "PushManager" in globalThis;

/** The server's key, and the endpoint that it knows for this login. */
export const askServer = () => client.api.get<{ public_key: string; endpoint: string | null }>(path);

const registration = () => navigator.serviceWorker.getRegistration();

/** Subscribes this browser, or tells the server of an endpoint that has changed. */
export async function subscribe(): Promise<void> {
  if (!(await registration())) throw new Error("no service worker");
  const [{ pushManager }, known] = await Promise.all([navigator.serviceWorker.ready, askServer()]);
  // A subscription that the server does not know is dead, or was made for another key.
  if (!known.endpoint) await (await pushManager.getSubscription())?.unsubscribe();
  const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: known.public_key });
  if (subscription.endpoint !== known.endpoint) await client.api.put(path, subscription.toJSON());
  localStorage.setItem(wishKey, client.store.me.get()?.id ?? "");
}

export async function unsubscribe(): Promise<void> {
  await client.api.delete(path);
  await forget();
}

/** Ends the browser's side, and takes the person's messages off the screen. */
export async function forget(): Promise<void> {
  localStorage.removeItem(wishKey);
  await closeNotifications();
  await (await (await registration())?.pushManager.getSubscription())?.unsubscribe();
}

/** Keeps a wanted subscription alive. Tabs take turns, so that none ends the subscription that another has just made. */
export async function renew(): Promise<void> {
  if (Notification.permission !== "granted" || localStorage.getItem(wishKey) !== client.store.me.get()?.id) return;
  await navigator.locks.request(wishKey, subscribe);
}

/** Closes the notifications of one channel, or all. */
export async function closeNotifications(tag = ""): Promise<void> {
  for (const shown of (await (await registration())?.getNotifications({ tag })) ?? []) shown.close();
}
