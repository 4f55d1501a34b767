// The key `flux.ended` stays until the deletion is done, so that the next page finishes an interrupted one. A logout
// asks before it deletes drafts and unsent messages. Without an answer it goes on after a minute, because the person
// may have left.

import { fetchJson } from "../api/http";
import { Database, storeNames } from "../database/database";
import type { Id } from "../model/types";
import { readExchanges } from "../outbox/draft-sync";
import { isOnlyHere } from "../outbox/draft-text";
import type { Draft } from "../outbox/outbox";
import { browserStorage, tabStorage } from "../storage";
import { endedLoginKey, loginKey, readLogin } from "./stored-login";
import type { Login } from "./token-refresher";
import { unsentDeleted } from "./unsent-deleted";

type KeyedDraft = Draft & { readonly key: Id };

/** A login expires after 30 days without use. The server refuses it like one that was ended, so only its age tells. */
const expiryMs = 29 * 86_400_000;

/** The keys of Web Storage that outlast a login: the device's preferences, and the steps of a login that is under way. */
const keptKeys = new Set([
  ...["look", "palette", "server-colors", "members", "voice", "home", "home-login"].map((key) => `flux-${key}`),
  ...["home-flow", "wanted", "discord-sign-in", "reloaded", "unsent-deleted"].map((key) => `flux-${key}`),
  ...["flux.notices", "flux.speaker", loginKey, endedLoginKey],
]);

/**
 * Deletes what this browser has of an account whose login is over. Drafts and unsent messages stay only if nobody has ended the login:
 * it has expired, or another one has replaced it. If this fails, the next page tries again.
 * @param tabUser whose data this tab may have saved after another tab has deleted it.
 */
export async function forgetAccount(tabUser: Id | undefined): Promise<void> {
  const ended = browserStorage.getJson(endedLoginKey) as Login | undefined;
  const [user, current] = [ended?.user ?? tabUser, readLogin()];
  if (user && user !== current?.user) {
    const keepsUnsent = !ended || current !== undefined || Date.now() - ended.until > expiryMs;
    if (ended) {
      unsentDeleted.set(false);
      clearHttpCache();
    }
    const exchanges = readExchanges(browserStorage, user);
    const isLost = (draft: KeyedDraft) => isOnlyHere(draft, exchanges[draft.key]?.base);
    clearWebStorage();
    await Promise.all([clearDatabase(user, keepsUnsent, isLost), clearWorker()]);
  }
  browserStorage.set(endedLoginKey, undefined);
}

/** Chromium holds this response for seconds, so nothing waits for it. Browsers obey it only in a secure context. */
function clearHttpCache(): void {
  if (isSecureContext) fetchJson(fetch, "/auth/clear-cache", { method: "POST", keepalive: true }).catch(() => {});
}

function clearWebStorage(): void {
  for (const storage of [browserStorage, tabStorage]) {
    // A journal belongs to its database, and goes with that.
    for (const key of storage.keys().filter((one) => !keptKeys.has(one) && !one.startsWith("flux.note "))) {
      storage.set(key, undefined);
      // Browsers tell only the other tabs, and a `persisted` value of this one would be saved again.
      dispatchEvent(new StorageEvent("storage", { key }));
    }
  }
}

async function clearDatabase(user: Id, keepsUnsent: boolean, isLost: (draft: KeyedDraft) => boolean): Promise<void> {
  const name = `flux ${user}`;
  // This empties the journal. A browser that refuses it has stored nothing.
  const database = await openExisting(name).catch(() => undefined);
  const [drafts = [], jobs = []] = await Promise.all([database?.all<KeyedDraft>("drafts"), database?.keys("jobs")]);
  if (keepsUnsent && drafts.length + jobs.length > 0) return database?.clear(["channels", "state"]);
  if (jobs.length > 0 || drafts.some(isLost)) unsentDeleted.set(true);
  for (const key of browserStorage.keys()) if (key.startsWith(`flux.note ${name} `)) browserStorage.set(key, undefined);
  // A frozen tab can hold up the deletion itself.
  await database?.clear(storeNames);
  if (database) indexedDB.deleteDatabase(name);
}

/** Fails if another tab has deleted the database. Made anew, it would stay if this tab closed now. */
async function openExisting(name: string): Promise<Database> {
  await new Promise((done, failed) => {
    const request = indexedDB.open(name);
    request.onupgradeneeded = () => request.transaction?.abort();
    request.onsuccess = () => done(request.result.close());
    request.onerror = () => failed(request.error);
  });
  return Database.open(name);
}

/** The service worker's caches, notifications and pushes. Plain HTTP has none, and some private windows refuse them. */
async function clearWorker(): Promise<void> {
  const names = (await globalThis.caches?.keys().catch(() => [])) ?? [];
  await Promise.all(names.filter((name) => !name.startsWith("shell ")).map((name) => caches.delete(name)));
  const registration = await navigator.serviceWorker?.getRegistration().catch(() => undefined);
  for (const shown of (await registration?.getNotifications?.().catch(() => [])) ?? []) shown.close();
  navigator.clearAppBadge?.().catch(() => {});
  // The server has ended the subscription with the login, so this need not wait for the push service.
  registration?.pushManager
    ?.getSubscription()
    .then((subscription) => subscription?.unsubscribe())
    .catch(() => {});
}
