import { bundledPluginStrings } from "strings/bundledPlugin";
import type { GuildPlugin, Plugin as Manifest } from "../../core/api/routes.generated";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import type { Setting, Values } from "./values";

/** A plugin with its state in one guild. */
export type Plugin = Omit<GuildPlugin, "settings"> & { settings: Values };

export const pluginsPath = (guild: Id, item?: string) =>
  routePath({ at: "guild-settings", guild, page: "plugins", ...(item && { item }) });

const listKey = (guild: Id) => `plugins/${guild}/list`;

/** Read it inside `useValue`. */
export const pluginsOf = (guild: Id) =>
  client.queries.get(
    listKey(guild),
    (signal) => client.api.get(`/guilds/${guild}/plugins`, {}, signal) as Promise<Plugin[]>,
    0,
  );

/** Turning a plugin on sends the digest of what it may do, so the person agrees only to what they have seen. */
export async function updatePlugin(
  guild: Id,
  { id, consent }: Plugin,
  change: { enabled?: boolean; settings?: Values },
) {
  try {
    const body = { ...change, ...(change.enabled && { consent }) };
    const saved = await client.api.patch(`/guilds/${guild}/plugins/${id}`, body);
    client.queries.set(
      listKey(guild),
      pluginsOf(guild).data?.map((one) => (one.id === id ? saved : one)),
    );
  } finally {
    client.queries.invalidate(`plugins/${guild}`);
  }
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
