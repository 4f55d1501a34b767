import type { ReactElement } from "react";
import { firstPaint } from "../core/page/first-paint";
import { Computed } from "../core/reactive";
import { client } from "../core/start";
import { loadEditors } from "../features/messages/load-editors";
import { lazy } from "../ui/boundary";
import { loadMoreIcons } from "../ui/icon";

/** Lets the features fill their slots, once somebody is logged in and the first screen is drawn. */
export async function mountFeatures(): Promise<void> {
  await loadEditors().catch(console.warn);
  await firstPaint;
  loadMoreIcons();
  // A failed load is retried when the connection changes.
  const connection = new Computed(() => client.phase.get() === "in" && client.connection.get().state);
  const load = () => connection.get() && import("mounts").catch(console.warn);
  connection.subscribe(load);
  load();
}

/** Shows its children when the slots are filled: for screens that would be wrong before. */
export const Mounted = lazy(async () => {
  await import("mounts");
  return ({ children }: { children: ReactElement }) => children;
});
