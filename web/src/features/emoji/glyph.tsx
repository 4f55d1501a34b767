import { CustomEmoji } from "../markdown/custom-emoji";

/** An emoji: a character, or the picture of one that a community has made (`name:id`). */
export function EmojiGlyph({ emoji }: { emoji: string }) {
  const [, name = "", id] = /^(.+):(\d+)$/.exec(emoji) ?? [];
  if (!id) return <span className="glyph">{emoji}</span>;
  return <CustomEmoji className="glyph" id={id} name={name} />;
}
