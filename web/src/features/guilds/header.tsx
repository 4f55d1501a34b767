import { railStrings } from "strings/rail";
import type { Id } from "../../core/model/types";
import { hideOverlay, overlay, showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The community's name above its channels, and what one can do with it. `isPage`: nothing else is on the screen. */
export function GuildHeader({ guild, isPage }: { guild: Id; isPage: boolean }) {
  const t = useStrings(railStrings);
  const name = useValue(() => client.store.guilds.get(guild)?.name, [guild]);
  const isOpen = useValue(() => overlay.get()?.type === "guild-menu", []);
  const Heading = isPage ? "h1" : "h2";
  return (
    <header>
      <Heading dir="auto">{name}</Heading>
      <IconButton
        icon="down"
        label={t.menu}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={(event) =>
          isOpen ? hideOverlay() : showOverlay({ type: "guild-menu", id: guild, at: event.currentTarget, side: "end" })
        }
      />
    </header>
  );
}
