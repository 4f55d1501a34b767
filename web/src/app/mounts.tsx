import type { ReactElement } from "react";
import { settled } from "../core/page/first-paint";
import { Derived } from "../core/reactive";
import { client } from "../core/start";
import { lazily } from "../ui/boundary";

/** Lets the features fill their slots, once somebody is logged in and the first screen is drawn. */
export async function mountFeatures(): Promise<void> {
  await settled;
  // A load that failed is tried again when the line changes.
  const line = new Derived(() => client.phase.get() === "in" && client.line.get().state);
  const load = () => line.get() && import("mounts").catch(console.warn);
  line.watch(load);
  load();
}

/** Shows its children when the slots are filled: for screens that would be wrong before. */
export const Mounted = lazily(async () => {
  await import("mounts");
  return ({ children }: { children: ReactElement }) => children;
});
