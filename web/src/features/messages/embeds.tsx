import { type Embed, isPreview } from "../../core/model/types";
import { Boundary, lazy } from "../../ui/boundary";

const EmbedCard = lazy(() => import("./lazy").then((module) => module.EmbedCard));

/** The cards that bots add to their messages. `features/previews` draws those of links. */
export function Embeds({ embeds }: { embeds: readonly Embed[] }) {
  // biome-ignore lint/suspicious/noArrayIndexKey: the cards of a message have no names and never change places
  const cards = embeds.flatMap((embed, index) => (isPreview(embed) ? [] : <EmbedCard key={index} embed={embed} />));
  return cards.length > 0 && <Boundary>{cards}</Boundary>;
}
