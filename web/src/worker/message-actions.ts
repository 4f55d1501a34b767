import { pushWords } from "../core/notifications/wording";
import { recall } from "../core/notifications/worker-state";
import { saveShare } from "../core/shares";
import { request } from "./api";
import { adoptLanguage, setBadge } from "./pushes";
import { showNotification } from "./show";

/** Sends what was typed into a notification. If that fails, another notification leads to the text. */
export async function reply(path: string, content: string): Promise<void> {
  const channel = `${path.split("/")[3]}`;
  // The nonce makes the second try harmless.
  const body = { content, nonce: `${Date.now()}` };
  const send = () => request("POST", `/channels/${channel}/messages`, body);
  const response = await send().catch(send).catch(Response.error);
  if (response.ok) return markRead(path);
  const form = new Response(new URLSearchParams({ text: content, channel }));
  const address = await saveShare(form, "reply").catch(() => path);
  await adoptLanguage();
  await showNotification(pushWords().notSent, { body: content, data: address });
}

export async function markRead(path: string): Promise<void> {
  const [channel, message] = path.split("/").slice(3);
  if (!(await request("POST", `/channels/${channel}/messages/${message}/ack`, {})).ok) return;
  const badge = await badgeWithout(`${channel}`);
  if (badge !== undefined) await setBadge(badge + ((await recall("remoteBadge")) ?? 0));
}

/** Stops a ring. As in the page, the call's message stays unread only together with other unread ones. */
export async function decline(path: string): Promise<void> {
  const channel = `${path.split("/")[3]}`;
  if (!(await request("POST", `/channels/${channel}/call/stop-ringing`, {})).ok) return;
  const response = await request("GET", `/channels/${channel}/messages?limit=1`);
  const [last] = response.ok ? ((await response.json()) as { id: string; call?: object }[]) : [];
  if (!last?.call) return;
  // No channel has the id 1.
  const [all, others] = await Promise.all(["1", channel].map(badgeWithout));
  if (others !== undefined && all === others + 1) await markRead(`${path}/${last.id}`);
}

async function badgeWithout(channel: string): Promise<number | undefined> {
  const response = await request("GET", `/users/@me/push?badge_without=${channel}`);
  return ((await response.json()) as { app_badge?: number }).app_badge;
}
