/** Handlers by the name of a gateway event. Each declares the type of its own data. */
export type Handlers = Readonly<Record<string, (d: never) => unknown>>;

const listeners = new Set<Handlers>();

/**
 * Calls the handlers for each later event, after the store has taken it, until the returned function is called. READY means that events
 * may have been missed. The client has events of its own. LOGGED_OUT: forget everything about the person. CHANNEL_PRESSED: they
 * pressed a channel in the list. MENTION_PRESSED: they want to mention this user. SHORTCUT: they pressed the keys for this action.
 */
export function hear(handlers: Handlers): () => void {
  listeners.add(handlers);
  return () => listeners.delete(handlers);
}

/** Passes an event to all listeners. One that throws does not stop the others, or the gateway. */
export function announce(t: string, d?: unknown): void {
  for (const handlers of listeners) {
    try {
      handlers[t]?.(d as never);
    } catch (error) {
      console.error(error);
    }
  }
}
