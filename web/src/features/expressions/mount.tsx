import { useState } from "react";
import { expressionStrings } from "strings/expression";
import { expressionReasonsStrings } from "strings/expressionReasons";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { Boundary, lazy } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { contribute, mount, type Slots } from "../slots/slots";
import { gifOf, isFavorite, toggleFavorite } from "./favorites";

const Picker = lazy(async () => (await import("./picker")).Picker);
const StickersPage = lazy(async () => (await import("./stickers-page")).StickersPage);

const icons = {
  gifs: "M3.5 4h13a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2h-13a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2zM7.3 8H6a1.4 1.4 0 0 0-1.4 1.4v1.2A1.4 1.4 0 0 0 6 12h1.4v-1.6M10.1 8v4M12.8 12V8h2.7M12.8 10.2h2",
  stickers:
    "M6 3.5h8A2.5 2.5 0 0 1 16.5 6v5L11 16.5H6A2.5 2.5 0 0 1 3.5 14V6A2.5 2.5 0 0 1 6 3.5zM16.5 11h-3a2.5 2.5 0 0 0-2.5 2.5v3M7.5 8v.01M12.5 8v.01",
} as const;

const shortcuts = { gifs: "Ctrl+G", stickers: "Ctrl+S" };

/** Two buttons for one picker. A narrow composer has room for the first only. */
function PickerButtons(props: Slots["composer-tool"]) {
  const t = useStrings(expressionStrings);
  const [open, setOpen] = useState<{ kind: keyof typeof icons; at: Element }>();
  return (
    <>
      {(["gifs", "stickers"] as const).map((kind) => (
        <IconButton
          key={kind}
          className={`open-${kind}`}
          icon={icons[kind]}
          label={t[kind]}
          shortcut={shortcuts[kind]}
          aria-expanded={open?.kind === kind}
          onClick={(event) => setOpen(open?.kind === kind ? undefined : { kind, at: event.currentTarget })}
        />
      ))}
      {open && (
        <Boundary>
          <Picker key={open.kind} {...props} {...open} onClose={() => setOpen(undefined)} />
        </Boundary>
      )}
    </>
  );
}

addErrorMessages(expressionReasonsStrings);
mount("composer-tool", PickerButtons);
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
