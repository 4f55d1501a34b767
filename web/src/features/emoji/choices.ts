import { language } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import type { EmojiIndex, Entry } from "./emoji-index";
import { searchTerms, withTone } from "./forms";
import { usableEmoji } from "./usable";

/** An emoji as the picker shows it. `emoji`: the character, or `name:id` for one that a community has made. */
export interface EmojiOption {
  readonly emoji: string;
  readonly name: string;
  /** How it is written between colons. */
  readonly short: string;
  /** Of a community's own: its id, for the picture. */
  readonly id?: Id;
}

/** Emoji have names in English and German only. */
const nameOf = (entry: Entry) => (language.get() === "de" ? entry.de : entry.en);

export function toOption(entry: Entry, tone: string): EmojiOption {
  return { emoji: withTone(entry, tone), name: nameOf(entry), short: entry.short[0] ?? "" };
}

/** The emoji that communities have made and one may use there, the community's own first. To be read in a view. */
export function customEmoji(
  guild: Id | undefined,
  channel?: Id,
): readonly { guild: Id; name: string; emoji: readonly EmojiOption[] }[] {
  const { store } = client;
  const mayUseOthers =
    !guild || (store.permissions(channel ? { channel } : { guild }) & Permission.useOtherEmoji) !== 0n;
  const order = store.guildOrder.get();
  const guilds = mayUseOthers ? [...new Set([...(guild ? [guild] : []), ...order])] : guild ? [guild] : [];
  return guilds.flatMap((id) => {
    const found = store.guilds.get(id);
    const emoji = usableEmoji(id).map(({ name, id }) => ({ emoji: `${name}:${id}`, name, short: name, id }));
    return found && emoji.length > 0 ? [{ guild: id, name: found.name, emoji }] : [];
  });
}

/** Returns the emoji that match a search. The communities' own come first, as they are fewer and more relevant. */
export function search(
  query: string,
  index: EmojiIndex,
  custom: readonly EmojiOption[],
  tone: string,
): readonly EmojiOption[] {
  const asked = searchTerms(query).join("");
  const own = custom.filter(({ name }) => asked && searchTerms(name).join("").includes(asked));
  return [...own, ...index.search(query).map((entry) => toOption(entry, tone))];
}

/** An emoji that was used before: a character, or one of a community that is still there. */
export function optionForRecent(
  emoji: string,
  index: EmojiIndex | undefined,
  custom: readonly EmojiOption[],
): EmojiOption | undefined {
  if (/:\d+$/.test(emoji)) return custom.find((own) => own.emoji === emoji);
  const entry = index?.of(emoji);
  return { emoji, name: entry ? nameOf(entry) : emoji, short: entry?.short[0] ?? "" };
}
