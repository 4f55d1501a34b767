/** Handlers by the name of a gateway event. Each declares the type of its own data. */
export type Handlers = Readonly<Record<string, (d: never) => unknown>>;

const listeners = new Set<Handlers>();

/**
 * Calls the handlers for each later event, after the store has applied it. Returns the unsubscribe function. READY means that events may
 * have been missed. The client emits these of its own: LOGGED_OUT, CHANNEL_PRESSED (a channel), MENTION_PRESSED (a user id), SHORTCUT (an
 * action), JUMP_PRESSED (the `channel_id` and `id` of a message in an open channel), CHANNEL_WATCHED (the id of a channel whose earlier
 * events were missed) and WATCH_RESUMED (nothing was watched until now).
 */
export function subscribe(handlers: Handlers): () => void {
  listeners.add(handlers);
  return () => listeners.delete(handlers);
}

/** Calls all listeners. One that throws stops neither the others nor the gateway. */
export function emit(t: string, d?: unknown): void {
  for (const handlers of listeners) {
    try {
      handlers[t]?.(d as never);
    } catch (error) {
      console.error(error);
    }
  }
}
