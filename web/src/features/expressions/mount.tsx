import { expressionStrings } from "strings/expression";
import { expressionReasonsStrings } from "strings/expressionReasons";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { contribute } from "../slots/slots";
import { gifOf, isFavorite, toggleFavorite } from "./favorites";

const GifTab = lazy(async () => (await import("./picker")).GifTab);
const StickerTab = lazy(async () => (await import("./picker")).StickerTab);
const StickersPage = lazy(async () => (await import("./stickers-page")).StickersPage);

const icons = {
  stickers:
    "M6 3.5h8A2.5 2.5 0 0 1 16.5 6v5L11 16.5H6A2.5 2.5 0 0 1 3.5 14V6A2.5 2.5 0 0 1 6 3.5zM16.5 11h-3a2.5 2.5 0 0 0-2.5 2.5v3M7.5 8v.01M12.5 8v.01",
} as const;

addErrorMessages(expressionReasonsStrings);
contribute("picker", () => [
  { value: "gifs", label: getStrings(expressionStrings).gifs, View: GifTab },
  { value: "stickers", label: getStrings(expressionStrings).stickers, View: StickerTab },
]);
contribute("message-menu", ({ message }) => {
  const t = getStrings(expressionStrings);
  const gif = gifOf(message);
  return [gif && { label: isFavorite(gif) ? t.unfavorite : t.favorite, icon: "star", run: () => toggleFavorite(gif) }];
});
contribute("guild-settings", ({ guild }) => [
  Boolean(client.store.permissions({ guild }) & (Permission.createEmoji | Permission.manageEmoji)) && {
    id: "stickers",
    label: getStrings(expressionStrings).stickers,
    icon: icons.stickers,
    view: () => <StickersPage guild={guild} />,
  },
]);
