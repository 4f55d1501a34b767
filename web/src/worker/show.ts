import { statusIcon } from "../core/notifications/wording";

declare const self: ServiceWorkerGlobalScope;

const pictureTimeoutMs = 1000;

/** Shows a notification, without the pictures that do not come at once. The browser would wait for them, even on a dead connection. */
export async function showNotification(title: string, { icon: path, ...options }: NotificationOptions): Promise<void> {
  const [icon, badge] = await Promise.all([path, statusIcon].map((one) => one && dataUrl(one).catch(() => "")));
  await self.registration.showNotification(title, { ...options, ...(icon && { icon }), ...(badge && { badge }) });
}

async function dataUrl(path: string): Promise<string> {
  const response = await fetch(path, { cache: "force-cache", signal: AbortSignal.timeout(pictureTimeoutMs) });
  if (!response.ok) return "";
  const reader = new FileReader();
  reader.readAsDataURL(await response.blob());
  await new Promise((done) => reader.addEventListener("loadend", done));
  return `${reader.result ?? ""}`;
}
