import { serverNow } from "../../core/clock";
import type { Id, Member } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { parseRoute } from "../../core/routes";
import { client } from "../../core/start";
import { currentPath } from "../../ui/router";
import { isOn } from "./queries";

export type Step = "onboarding" | "rules" | "welcome";

/** Bits of a member's flags. */
const [completedOnboarding, startedOnboarding] = [1 << 1, 1 << 3];
/** The welcome screen opens by itself for so long after joining. */
const newForMs = 86_400_000;
/** The steps that the person has closed since the page was loaded. */
const closed = new Cell<readonly string[]>([]);

export function ownMember(guild: Id | undefined): Member | undefined {
  return guild ? client.store.members(guild).get(client.store.me.get()?.id ?? "") : undefined;
}

export function isOnboarding(guild: Id): boolean {
  const flags = ownMember(guild)?.flags ?? 0;
  return isOn(guild, "onboarding") && (flags & (startedOnboarding | completedOnboarding)) === startedOnboarding;
}

const keyOf = (guild: Id, step: Step) => `${guild} ${ownMember(guild)?.joined_at} ${step}`;

export function closeStep(guild: Id, step: Step): void {
  closed.update((all) => [...all, keyOf(guild, step)]);
}

export function openGuild(): Id | undefined {
  const route = parseRoute(currentPath.get());
  return (route.at === "channel" && route.guild) || undefined;
}

/** What a new member has yet to see of a guild, in Discord's order. Read it inside `useValue`. */
export function nextStep(guild: Id | undefined): Step | undefined {
  const { store } = client;
  const member = ownMember(guild);
  if (!guild || !member) return undefined;
  const due: Record<Step, unknown> = {
    onboarding: isOnboarding(guild),
    rules: member.pending,
    welcome:
      isOn(guild, "welcome") &&
      store.guilds.get(guild)?.owner_id !== member.user.id &&
      serverNow() - Date.parse(member.joined_at) < newForMs &&
      store.guildSettings.get(guild)?.welcomed_for !== member.joined_at,
  };
  return (Object.keys(due) as Step[]).find((step) => due[step] && !closed.get().includes(keyOf(guild, step)));
}
