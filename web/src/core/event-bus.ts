import type { Events } from "./event-map";

export type Handlers = { readonly [Name in keyof Events]?: (d: Events[Name]) => unknown };

const listeners = new Set<Handlers>();

/**
 * Calls the handlers for each later event, after the store has applied it. Returns the unsubscribe function. READY means that events may
 * have been missed.
 */
export function subscribe(handlers: Handlers): () => void {
  listeners.add(handlers);
  return () => listeners.delete(handlers);
}

/** Calls all listeners. One that throws stops neither the others nor the gateway. */
export function emit<Name extends keyof Events>(t: Name, d?: Events[Name]): void {
  for (const handlers of listeners) {
    try {
      handlers[t]?.(d as never);
    } catch (error) {
      console.error(error);
    }
  }
}
