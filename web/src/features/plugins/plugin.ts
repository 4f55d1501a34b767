import { bundledPluginStrings } from "strings/bundledPlugin";
import type { GuildPlugin, Plugin as Manifest } from "../../core/api/routes.generated";
import { getStrings } from "../../core/i18n/strings";
import type { Id, User } from "../../core/model/types";
import { declareQuery } from "../../core/query/query";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import type { Setting, Values } from "./values";

/** A plugin with its state in one guild. */
export type Plugin = Omit<GuildPlugin, "settings"> & { settings: Values };

export const pluginsPath = (guild: Id, item?: string) =>
  routePath({ at: "guild-settings", guild, page: "plugins", ...(item && { item }) });

const isBotOrMe = ({ guild_id, user }: { guild_id: Id; user: User }, [guild]: [Id, ...unknown[]]) =>
  guild_id === guild && (user.bot || user.id === client.store.me.get()?.id);

const changes = {
  // Roles and channels decide who may manage a plugin. Moving one role sends an event for each role that it passes.
  events: [
    "GUILD_INTEGRATIONS_UPDATE",
    "GUILD_MEMBERS_REFRESH",
    "GUILD_ROLE_CREATE",
    "GUILD_ROLE_UPDATE",
    "GUILD_ROLE_DELETE",
    "CHANNEL_CREATE",
    "CHANNEL_DELETE",
  ],
  eventsIf: { GUILD_MEMBER_REMOVE: isBotOrMe, GUILD_MEMBER_UPDATE: isBotOrMe },
  isThrottled: true,
  writes: ["/guilds/{}/plugins", "/admin/plugins"],
  // No event tells of a new error, of an import's progress or of newly installed code.
  pollAfter: () => 15_000,
  staleAfter: 0,
} as const;
export const pluginsQuery = declareQuery("/guilds/{}/plugins", {
  ...changes,
  pollAfter: (all) => (all?.some((one) => one.pending_imports) ? 2000 : changes.pollAfter()),
});
export const logQuery = declareQuery("/guilds/{}/plugins/{}/log", changes);

/** Turning a plugin on sends the digest of what it may do, so the person agrees only to what they have seen. */
export async function updatePlugin(
  guild: Id,
  { id, consent }: Plugin,
  change: { enabled?: boolean; settings?: Values },
) {
  const saved = await client.api.patch(`/guilds/${guild}/plugins/${id}`, {
    ...change,
    ...(change.enabled && { consent }),
  });
  pluginsQuery(guild).update((all) => all.map((one) => (one.id === id ? saved : one)));
  return saved;
}

const keysByText = new Map(Object.entries(bundledPluginStrings.en).map(([key, text]) => [text, key]));

/** Puts a bundled plugin's texts into the reader's language. They are found by their English, so an outdated translation never shows. */
export function translated<P extends Manifest>(plugin: P): P {
  if (!plugin.bundled) return plugin;
  const texts: Readonly<Record<string, string>> = getStrings(bundledPluginStrings);
  const translate = (text: string) => texts[keysByText.get(text) ?? ""] ?? text;
  const setting = (one: Setting): Setting => ({
    ...one,
    label: translate(one.label),
    ...(one.help && { help: translate(one.help) }),
    ...(one.choices && { choices: one.choices.map(({ value, label }) => ({ value, label: translate(label) })) }),
    ...(one.fields && { fields: one.fields.map(setting) }),
  });
  return {
    ...plugin,
    name: translate(plugin.name),
    description: translate(plugin.description),
    fields: plugin.fields.map(setting),
    imports: plugin.imports?.map((one) => ({ ...one, label: translate(one.label), help: translate(one.help ?? "") })),
  };
}

declare module "../../core/api/responses" {
  interface Responses {
    "GET /guilds/{}/plugins": Plugin[];
    "PATCH /guilds/{}/plugins/{}": Plugin;
  }
}
