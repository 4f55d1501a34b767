import { pushWords, statusIcon } from "../core/notifications/wording";
import { recall } from "../core/notifications/worker-state";
import { saveShare } from "../core/shares";
import { request } from "./api";
import { adoptLanguage, setBadge } from "./pushes";

declare const self: ServiceWorkerGlobalScope;

/** Sends what was typed into a notification. If that fails, another notification leads to the text. */
export async function reply(path: string, content: string): Promise<void> {
  // The nonce makes the second try harmless.
  const body = { content, nonce: `${Date.now()}` };
  const send = () => request("POST", `/channels/${path.split("/")[3]}/messages`, body);
  const response = await send().catch(send).catch(Response.error);
  if (response.ok) return markRead(path);
  const address = await saveShare(new Response(new URLSearchParams({ text: content })), "reply").catch(() => path);
  await adoptLanguage();
  await self.registration.showNotification(pushWords().notSent, { body: content, badge: statusIcon, data: address });
}

export async function markRead(path: string): Promise<void> {
  const [channel, message] = path.split("/").slice(3);
  if (!(await request("POST", `/channels/${channel}/messages/${message}/ack`, {})).ok) return;
  // The server answers before it has stored the mark, so the question names the channel.
  const response = await request("GET", `/users/@me/push?badge_without=${channel}`);
  const { app_badge } = (await response.json()) as { app_badge?: number };
  if (app_badge !== undefined) await setBadge(app_badge + ((await recall("remoteBadge")) ?? 0));
}
