import { recall, remember } from "../core/notifications/worker-state";

const dayMs = 86_400_000;
/** The browser ends a worker that waits for long, and then nobody hears of the failure. */
const timeout = () => ({ signal: AbortSignal.timeout(10_000) });

function send(method: string, route: string, body?: unknown): Promise<Response> {
  const content = body ? { headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) } : {};
  return fetch(`/api/v10${route}`, { method, ...content, ...timeout() });
}

/** Sends a request with this browser's login, whose access cookie has usually expired while no page was open. */
export async function request(method: string, route: string, body?: unknown): Promise<Response> {
  const response = await send(method, route, body);
  if (response.status !== 401) return response;
  // The pages take the same lock, because a refresh spends the cookie.
  await navigator.locks.request("flux refresh", timeout(), () => send("POST", "/auth/refresh", {}));
  return send(method, route, body);
}

/** Uses the login once a day, because it would expire for somebody who only reads notifications. */
export async function keepLoggedIn(): Promise<void> {
  if (Math.abs(Date.now() - ((await recall("renewedAt")) ?? 0)) < dayMs) return;
  if ((await request("GET", "/users/@me/push")).ok) await remember("renewedAt", Date.now());
}
