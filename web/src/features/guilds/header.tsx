import { railWords } from "words/rail";
import type { Id } from "../../core/model/types";
import { hide, overlay, show } from "../../core/overlays";
import { client } from "../../core/start";
import { Tool } from "../../ui/button";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The community's name above its channels, and what one can do with it. `isPage`: nothing else is on the screen. */
export function GuildHeader({ guild, isPage }: { guild: Id; isPage: boolean }) {
  const words = useWords(railWords);
  const name = useValue(() => client.store.guilds.get(guild)?.name, [guild]);
  const isOpen = useValue(() => overlay.get()?.what === "guild-menu", []);
  const Heading = isPage ? "h1" : "h2";
  return (
    <header>
      <Heading dir="auto">{name}</Heading>
      <Tool
        icon="down"
        label={words.menu}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={(event) =>
          isOpen ? hide() : show({ what: "guild-menu", id: guild, at: event.currentTarget, side: "end" })
        }
      />
    </header>
  );
}
