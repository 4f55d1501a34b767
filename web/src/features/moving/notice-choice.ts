import { saveSettings } from "../../core/actions";
import type { Id } from "../../core/model/types";
import { parseRoute } from "../../core/routes";
import { client } from "../../core/start";
import { currentPath } from "../../ui/router";
import { importOf, needsReview } from "./imported";

declare module "../../core/model/types" {
  interface Settings {
    readonly hidden_claim_notices?: readonly Id[];
  }
}

const hidden = () => client.store.settings.get().hidden_claim_notices ?? [];

/** The open guild and the one notice that the person gets there. To be read in a view. */
export function dueNotice(): readonly [guild: Id, notice: "review" | "claim"] | undefined {
  const route = parseRoute(currentPath.get());
  const guild = (route.at === "channel" && route.guild) || undefined;
  const state = importOf(guild);
  if (!guild || !state) return undefined;
  if (needsReview(state)) return [guild, "review"];
  return state.has_unclaimed && !state.has_claimed && !hidden().includes(guild) ? [guild, "claim"] : undefined;
}

/** Hides it on all devices. Guilds that the person has left drop out, which bounds the list. */
export function hideClaimNotice(guild: Id): Promise<void> {
  return saveSettings({ hidden_claim_notices: [...hidden().filter((id) => client.store.guilds.peek(id)), guild] });
}
