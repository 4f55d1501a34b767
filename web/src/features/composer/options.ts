import { composerStrings } from "strings/composer";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { customEmoji, toOption } from "../emoji/choices";
import { tone } from "../emoji/frequent";
import { emojiIndex } from "../emoji/load";
import { type AutocompleteQuery, bestMatches, type Candidate } from "./autocomplete";
import { emojiMarkup, type Mentionables } from "./mentionables";

/** An option in the list above the field. `sent` is how it will be sent. */
export interface Option extends Candidate {
  readonly sent: string;
  readonly title: string;
  readonly detail?: string;
  readonly user?: User;
  readonly emoji?: string;
  readonly color?: number;
}

const most = 8;

/** Returns the options that match the name being typed, best first. Read it inside `useValue`, and again when one is chosen. */
export function optionsFor({ trigger, query }: AutocompleteQuery, known: Mentionables, channel: Id): readonly Option[] {
  if (trigger === "#") {
    return bestMatches(known.channels, query, most).map((one) => ({
      ...one,
      sent: `<#${one.key}>`,
      title: `#${one.names[0]}`,
      detail: client.store.channels.get(one.channel.parent_id ?? "")?.name ?? "",
    }));
  }
  return trigger === "@" ? mentionOptions(query, known.people, known.roles, channel) : emoji(query, channel);
}

function mentionOptions(
  query: string,
  people: Mentionables["people"],
  roles: Mentionables["roles"],
  channel: Id,
): readonly Option[] {
  const t = getStrings(composerStrings);
  const options: Option[] = bestMatches(recentFirst(people, channel), query, most).map(
    ({ key, names, user, shown }) => ({
      key,
      names,
      user: client.store.displayUser(user, client.store.channels.get(channel)?.guild_id),
      sent: `<@${key}>`,
      title: shown,
      detail: `@${user.username}`,
    }),
  );
  options.push(
    ...bestMatches(roles, query, most).map(({ key, names, color }) => ({
      key,
      names,
      color,
      sent: `<@&${key}>`,
      title: `@${names[0]}`,
      detail: t.role,
    })),
  );
  if (client.store.permissions({ channel }) & Permission.mentionEveryone && query !== "") {
    const all = [
      { key: "everyone", names: ["everyone"], sent: "@everyone", title: "@everyone", detail: t.everyone },
      { key: "here", names: ["here"], sent: "@here", title: "@here", detail: t.here },
    ];
    options.push(...bestMatches(all, query));
  }
  return options.slice(0, most);
}

/** Those who wrote last in the channel come first. */
function recentFirst(people: Mentionables["people"], channel: Id): Mentionables["people"] {
  const wroteAt = new Map(client.histories.get(channel)?.messages.map(({ author }, index) => [author.id, index]));
  wroteAt.delete(client.store.me.get()?.id ?? "");
  return [...people].sort((a, b) => (wroteAt.get(b.key) ?? -1) - (wroteAt.get(a.key) ?? -1));
}

function emoji(query: string, channel: Id): readonly Option[] {
  const guild = client.store.channels.get(channel)?.guild_id;
  const own = customEmoji(guild, channel)
    .flatMap((one) => one.emoji)
    .map((one) => ({ ...one, key: one.emoji, names: [one.name] }));
  const found = (emojiIndex.get()?.search(query, most) ?? []).map((entry) => toOption(entry, tone()));
  return [
    ...bestMatches(own, query, most).map(({ key, names, emoji, short }) => ({
      key,
      names,
      emoji,
      sent: emojiMarkup(emoji),
      title: `:${short}:`,
    })),
    ...found.map(({ emoji, name, short }) => ({
      key: emoji,
      names: [name],
      emoji,
      sent: emoji,
      title: `:${short}:`,
      detail: name,
    })),
  ].slice(0, most);
}
