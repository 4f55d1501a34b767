import { composerWords } from "words/composer";
import { words } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { customEmoji, shownEntry } from "../emoji/choices";
import { tone } from "../emoji/frequent";
import { book } from "../emoji/load";
import { type Asked, type Choice, fitting } from "./autocomplete";
import type { Nameable } from "./mentionables";

/** An option in the list above the field. `sent` is how it will be sent. */
export interface Option extends Choice {
  readonly sent: string;
  readonly title: string;
  readonly detail?: string;
  readonly user?: User;
  readonly emoji?: string;
  readonly color?: number;
}

const most = 8;

/** Returns the options that match the name being typed, the best first. To be read in a view, and anew at the moment of choosing. */
export function optionsFor(
  { sign, query }: Asked,
  { people, roles, channels }: Nameable,
  channel: Id,
): readonly Option[] {
  if (sign === "#") {
    return fitting(channels, query, most).map((one) => ({ ...one, sent: `<#${one.key}>`, title: `#${one.names[0]}` }));
  }
  return sign === "@" ? called(query, people, roles, channel) : emoji(query, channel);
}

function called(query: string, people: Nameable["people"], roles: Nameable["roles"], channel: Id): readonly Option[] {
  const say = words(composerWords);
  const options: Option[] = fitting(people, query, most).map(({ key, names, user, shown }) => ({
    key,
    names,
    user: client.store.faceOf(user, client.store.channels.get(channel)?.guild_id),
    sent: `<@${key}>`,
    title: shown,
    detail: `@${user.username}`,
  }));
  options.push(
    ...fitting(roles, query, most).map(({ key, names, color }) => ({
      key,
      names,
      color,
      sent: `<@&${key}>`,
      title: `@${names[0]}`,
      detail: say.role,
    })),
  );
  if (client.store.permissions({ channel }) & Permission.mentionEveryone && query !== "") {
    const all = [
      { key: "everyone", names: ["everyone"], sent: "@everyone", title: "@everyone", detail: say.everyone },
      { key: "here", names: ["here"], sent: "@here", title: "@here", detail: say.here },
    ];
    options.push(...fitting(all, query));
  }
  return options.slice(0, most);
}

function emoji(query: string, channel: Id): readonly Option[] {
  const guild = client.store.channels.get(channel)?.guild_id;
  const own = customEmoji(guild, channel)
    .flatMap((one) => one.emoji)
    .map((one) => ({ ...one, key: one.emoji, names: [one.name] }));
  const found = (book.get()?.search(query, most) ?? []).map((entry) => shownEntry(entry, tone()));
  return [
    ...fitting(own, query, most).map(({ key, names, emoji, short }) => ({
      key,
      names,
      emoji,
      sent: sentOf(emoji),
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

/** How an emoji of the picker stands in a message. */
export function sentOf(emoji: string): string {
  const [, name, id] = /^(.+):(\d+)$/.exec(emoji) ?? [];
  if (!id) return emoji;
  const all = [...client.store.guilds.values()].flatMap(({ emojis }) => emojis);
  return `<${all.find((one) => one.id === id)?.animated ? "a" : ""}:${name}:${id}>`;
}
