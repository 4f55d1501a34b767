import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { listQuery } from "../../core/query/lists";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import type { AppliedGuild, JoinRequest, Onboarding, Screening, WelcomeScreen } from "./types";

const features = {
  screening: "MEMBER_VERIFICATION_GATE_ENABLED",
  approval: "MEMBER_VERIFICATION_MANUAL_APPROVAL",
  onboarding: "GUILD_ONBOARDING",
  welcome: "WELCOME_SCREEN_ENABLED",
} as const;

/** Whether a guild has turned a part on. Read it inside `useValue`. */
export function isOn(guild: Id, part: keyof typeof features): boolean {
  return client.store.guilds.get(guild)?.features.includes(features[part]) ?? false;
}

/** The prefix of the queries for a guild's settings. */
export const settingsKey = (guild: Id) => `new-members/${guild}/`;

function useSettings<T>(guild: Id, path: "member-verification" | "onboarding" | "welcome-screen") {
  return useQuery(
    settingsKey(guild) + path,
    (signal) => client.api.get(`/guilds/${guild}/${path}`, {}, signal) as Promise<T>,
  );
}

export const useScreening = (guild: Id) => useSettings<Screening>(guild, "member-verification");
export const useOnboarding = (guild: Id) => useSettings<Onboarding>(guild, "onboarding");
export const useWelcomeScreen = (guild: Id) => useSettings<WelcomeScreen>(guild, "welcome-screen");

/** Events keep it fresh, so it is not asked for again by time. */
export function appliedGuilds() {
  return listQuery(
    "join_requests",
    (signal) => client.api.get("/users/@me/join-request-guilds", {}, signal) as Promise<AppliedGuild[]>,
    Number.POSITIVE_INFINITY,
  );
}

export function useJoinRequests(
  guild: Id,
  query: { status: "SUBMITTED" | "APPROVED" | "REJECTED"; limit: number; before?: Id; after?: Id },
) {
  return useQuery(
    `join-requests/${guild}/${Object.values(query)}`,
    (signal) =>
      client.api.get(`/guilds/${guild}/requests`, query, signal) as Promise<{
        total: number;
        guild_join_requests: JoinRequest[];
      }>,
  );
}

/** How many applications wait for the person's review. Read it inside `useValue`. */
export function waitingApplications(guild: Id): number {
  if (!isOn(guild, "approval") || !(client.store.permissions({ guild }) & Permission.kickMembers)) return 0;
  const request = (signal: AbortSignal) =>
    client.api.get(`/guilds/${guild}/requests`, { status: "SUBMITTED", limit: 1 }, signal);
  return client.queries.get(`join-requests/${guild}/waiting`, request).data?.total ?? 0;
}
