import { expressionPickerStrings } from "strings/expressionPicker";
import type { Id, StickerItem } from "../../core/model/types";
import { client } from "../../core/start";
import { AnimatedImage } from "../../ui/animated-image";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { stickerPath } from "../files/stickers";
import { matches } from "./matches";

interface StickerListProps {
  guild: Id | undefined;
  mayUseOthers: boolean;
  query: string;
  onPick(sticker: StickerItem): void;
}

/** The stickers that one may send, by community. The open community stands first. */
export function StickerList({ guild, mayUseOthers, query, onPick }: StickerListProps) {
  const t = useStrings(expressionPickerStrings);
  const groups = useValue(() => {
    const ids = new Set([...(guild ? [guild] : []), ...(mayUseOthers ? client.store.guildOrder.get() : [])]);
    return [...ids].flatMap((id) => {
      const { name: title, stickers: all = [] } = client.store.guilds.get(id) ?? {};
      const stickers = all.filter(({ name, tags, description }) =>
        matches(`${name} ${tags} ${description ?? ""}`, query),
      );
      return stickers.length > 0 ? { id, title, stickers } : [];
    });
  }, [guild, mayUseOthers, query]);
  if (groups.length === 0) return <p>{query ? t.noStickersFound : t.noStickers}</p>;
  return groups.map((group) => (
    <section key={group.id}>
      <h2 dir="auto">{group.title}</h2>
      <div className="sticker-grid">
        {group.stickers.map(({ id, name, format_type }) => (
          <button
            key={id}
            type="button"
            className="pick"
            title={name}
            onClick={() => onPick({ id, name, format_type })}
          >
            <AnimatedImage src={stickerPath({ id, name, format_type })} alt={name} loading="lazy" draggable={false} />
          </button>
        ))}
      </div>
    </section>
  ));
}
