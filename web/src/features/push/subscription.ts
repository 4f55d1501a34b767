import type { BodyOf } from "../../core/api/route-types";
import { isPushOn } from "../../core/notifications/device";
import { client } from "../../core/start";

const path = "/users/@me/push";
/** Holds the id of the person who wants push in this browser. The next person here must not inherit it. */
const optInKey = "flux.push";

export const hasPush = "serviceWorker" in navigator && "PushManager" in globalThis && "Notification" in globalThis;

/** An iPhone or iPad has push only in an app on its Home Screen. An iPad calls itself a Mac. */
export const needsHomeScreen =
  !hasPush &&
  isSecureContext &&
  /iPhone|iPad|Macintosh/.test(navigator.userAgent) &&
  navigator.maxTouchPoints > 0 &&
  !matchMedia("(display-mode: standalone)").matches;

export const registration = async () => navigator.serviceWorker?.getRegistration();

/** Tabs take turns, so that none ends the subscription that another has just made. */
const inTurn = (work: () => Promise<void>): Promise<void> => navigator.locks.request(optInKey, work);

/** Subscribes this browser, or tells the server of an endpoint that has changed. */
export const subscribeToPush = () => inTurn(subscribe);

async function subscribe(): Promise<void> {
  if (!(await registration())) throw new Error("no service worker");
  const [{ pushManager }, known] = await Promise.all([navigator.serviceWorker.ready, client.api.get(path)]);
  // A subscription that the server does not know is dead, or was made for another key.
  if (!known.endpoint) await (await pushManager.getSubscription())?.unsubscribe();
  try {
    const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: known.public_key });
    if (subscription.endpoint !== known.endpoint)
      await client.api.put(path, subscription.toJSON() as BodyOf<"PUT", typeof path>);
  } catch (error) {
    isPushOn.set(false);
    throw error;
  }
  localStorage.setItem(optInKey, client.store.me.get()?.id ?? "");
  isPushOn.set(true);
}

export const unsubscribeFromPush = () =>
  inTurn(async () => {
    await client.api.delete(path);
    await unsubscribeLocally();
  });

/** Ends the browser's subscription. */
export async function unsubscribeLocally(): Promise<void> {
  localStorage.removeItem(optInKey);
  isPushOn.set(false);
  await (await (await registration())?.pushManager.getSubscription())?.unsubscribe();
}

/** Keeps a wanted subscription alive, and finds out whether it is. */
export const renew = () =>
  inTurn(async () => {
    const isWanted = localStorage.getItem(optInKey) === client.store.me.get()?.id;
    if (isWanted && Notification.permission === "granted") return subscribe();
    isPushOn.set(false);
    // A push service may go on accepting pushes after the permission was revoked.
    if (isWanted) await client.api.delete(path);
  });
