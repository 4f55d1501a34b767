import { expressionStrings } from "strings/expression";
import { saveSettings } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import type { Message } from "../../core/model/types";
import { client } from "../../core/start";
import { toast, tryOrToast } from "../../ui/toast";
import { isCovered } from "../files/kind";
import { fromListed, type Gif, parseFavorites } from "./gif";

/** They share the 64 KiB of a person's settings, at about 350 bytes each. */
const limit = 100;

/** Newest first. To be read in a view. */
export const favorites = (): Gif[] => parseFavorites(client.store.settings.get().favorite_gifs);

export const isFavorite = ({ url }: Gif): boolean => favorites().some((gif) => gif.url === url);

export function toggleFavorite(gif: Gif): void {
  const t = getStrings(expressionStrings);
  const others = favorites().filter(({ url }) => url !== gif.url);
  const next = isFavorite(gif) ? others : [gif, ...others];
  if (next.length > limit && next !== others) toast(t.tooManyFavorites(limit));
  else void tryOrToast(t.favoritesNotSaved, () => saveSettings({ favorite_gifs: next }));
}

/** A message's first GIF: an attachment, or the preview of a link. */
export function gifOf({ attachments, embeds }: Message): Gif | undefined {
  const pictures = [
    ...attachments.filter((file) => !isCovered(file)),
    ...embeds.flatMap(({ image, thumbnail }) => image ?? thumbnail ?? []),
  ];
  for (const { url, proxy_url, width, height } of pictures) {
    const [, name] = /([^/]*)\.gif(?:\?|$)/i.exec(url) ?? [];
    const title = attachments.find((file) => file.url === url)?.filename.slice(0, -4) ?? name;
    if (name && title && proxy_url && width && height) return fromListed({ title, url, proxy_url, width, height });
  }
  return undefined;
}
