const path = "/users/@me/push";

function call(method: string, route: string, body?: unknown): Promise<Response> {
  const content = body ? { headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) } : {};
  return fetch(`/api/v10${route}`, { method, ...content });
}

/** Tells the server of the endpoint that has replaced this login's. If that fails, the page does it when it is next opened. */
export async function resubscribe(manager: PushManager): Promise<void> {
  let response = await call("GET", path);
  if (response.status === 401) {
    // The pages take the same lock, because a refresh spends the cookie.
    await navigator.locks.request("flux refresh", () => call("POST", "/auth/refresh", {}));
    response = await call("GET", path);
  }
  if (!response.ok) return;
  const known = (await response.json()) as { public_key: string; endpoint: string | null };
  // The old subscription may have been another person's.
  if (!known.endpoint) return;
  const subscription = await manager.subscribe({ userVisibleOnly: true, applicationServerKey: known.public_key });
  await call("PUT", path, subscription.toJSON());
}
