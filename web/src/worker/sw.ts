import { answeredQuestion } from "../core/call-notifications";
import { saveShare, sharePath } from "../core/shares";
import { keepLoggedIn } from "./api";
import { answer, tellAnswered } from "./calls";
import { decline, markRead, reply } from "./message-actions";
import { receivePush } from "./pushes";
import { resubscribe } from "./resubscribe";

declare const self: ServiceWorkerGlobalScope;
/** Both are filled in by the build: every file of dist/, and a digest of them. */
declare const FILES: readonly string[];
declare const VERSION: string;

/**
 * Opens the page without a network: its files come from here, the API never does (the page keeps what it needs itself). A new version waits
 * until nobody has the old one open, or somebody asks for it.
 */
const shell = `shell ${VERSION}`;
const pictures = "public pictures";
const maxPictures = 300;
const maxPictureBytes = 3 << 20;
const maxShareBytes = 1 << 30;
const hashed = "/assets/";
/** Their addresses change with their content. */
const publicFiles =
  /^\/(avatars|banners|splashes|icons|emojis|stickers|guilds|guild-events|embed|role-icons|app-icons|channel-icons)\//;
const servers =
  /^\/(api|gateway|attachments|downloads|help|soundboard-sounds|metrics|livez|readyz|public|manifest\.webmanifest|licences\.txt|robots\.txt|sitemap\.xml)(\/|$)/;

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));
self.addEventListener("fetch", (event) => {
  const response = respond(event.request);
  if (response) event.respondWith(response);
});
self.addEventListener("message", ({ data, source }) => {
  if (data === "upgrade") self.skipWaiting();
  if (data === "claim") self.clients.claim();
  if (data === answeredQuestion && source) tellAnswered(source as Client);
});
self.addEventListener("notificationclick", (event) => {
  const { action, notification } = event;
  const path = String(notification.data);
  notification.close();
  // Where the system has no field in notifications, Reply opens the conversation.
  const typed = (event as { reply?: string | null }).reply?.trim();
  if (action === "reply" && typed) return event.waitUntil(reply(path, typed));
  if (action === "read") return event.waitUntil(markRead(path));
  if (action === "decline") return event.waitUntil(decline(path));
  if (action === "answer") event.waitUntil(answer(path));
  event.waitUntil(open(path));
});

self.addEventListener("push", (event) =>
  event.waitUntil(receivePush(event).then(() => keepLoggedIn().catch(() => {}))),
);
self.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(resubscribe(self.registration.pushManager)));

async function install(): Promise<void> {
  const cache = await caches.open(shell);
  await Promise.all(
    FILES.map(async (path) => {
      // A file that has the same name has the same content, and need not be loaded again.
      const known = path.startsWith(hashed) ? await caches.match(path) : undefined;
      if (known) await cache.put(path, known);
      else await cache.add(new Request(path, { cache: "no-cache" }));
    }),
  );
}

/** Other pages may still show the version before this one: its files stay until the next. */
async function activate(): Promise<void> {
  const shells = (await caches.keys()).filter((name) => name.startsWith("shell ") && name !== shell);
  await Promise.all(shells.slice(0, -1).map((name) => caches.delete(name)));
  // Up to 0.6, this cache had the pictures of messages too.
  await caches.delete("pictures");
  await self.clients.claim();
}

function respond(request: Request): Promise<Response> | undefined {
  const { origin, pathname } = new URL(request.url);
  if (origin !== self.location.origin) return undefined;
  if (request.method === "POST" && pathname === sharePath) return receiveShare(request);
  if (request.method !== "GET") return undefined;
  if (servers.test(pathname)) return undefined;
  // Like an attachment, a linked picture goes into no cache, because a browser does not hear of every deletion.
  if (pathname.startsWith("/external/"))
    return request.destination === "image" ? fetch(request, { cache: "no-store" }) : undefined;
  const isUpload = publicFiles.test(pathname);
  if (request.mode === "navigate") return isUpload ? undefined : fromShell("/", request);
  if (pathname.startsWith(hashed)) return fromAnywhere(request);
  if (FILES.includes(pathname)) return fromShell(pathname, request);
  return isUpload && request.destination === "image" ? fromPictures(request) : undefined;
}

/** Another app shares to this one. Nothing reaches the server until the person sends it. */
async function receiveShare(request: Request): Promise<Response> {
  const headers = { "Content-Type": request.headers.get("Content-Type") ?? "" };
  const save = (form: Blob) => (form.size <= maxShareBytes ? saveShare(new Response(form, { headers })) : null);
  const address = await request
    .blob()
    .then(save)
    .catch(() => null);
  return Response.redirect(address ?? `${sharePath}/failed`, 303);
}

async function fromShell(path: string, request: Request): Promise<Response> {
  const cache = await caches.open(shell);
  return (await cache.match(path)) ?? fetch(request);
}

async function fromAnywhere(request: Request): Promise<Response> {
  return (await caches.match(request)) ?? fetch(request);
}

async function fromPictures(request: Request): Promise<Response> {
  const cache = await caches.open(pictures);
  const known = await cache.match(request);
  if (known) return known;
  const response = await fetch(request);
  // A busy server sends the original in the place of a copy.
  const isFinal = response.status === 200 && response.headers.get("Cache-Control") !== "no-store";
  if (isFinal && Number(response.headers.get("Content-Length")) <= maxPictureBytes) {
    const copy = response.clone();
    // The picture does not wait for its place.
    void cache
      .put(request, copy)
      .then(() => cache.keys())
      .then((all) => Promise.all(all.slice(0, -maxPictures).map((old) => cache.delete(old))))
      .catch(() => {});
  }
  return response;
}

/** Goes to a place in a page that is open, or opens one. */
async function open(path: string): Promise<void> {
  const [page] = await self.clients.matchAll({ type: "window" });
  if (!page) {
    await self.clients.openWindow(path);
    return;
  }
  page.postMessage({ open: path });
  await page.focus();
}
