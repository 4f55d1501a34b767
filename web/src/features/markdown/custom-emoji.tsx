import type { Id } from "../../core/model/types";
import { AnimatedImage } from "../../ui/animated-image";

/** A community's emoji, or `:name:` if it has no picture, as after an import without media. */
export function CustomEmoji({ id, name, ...rest }: { id: Id; name: string; className: string; title?: string }) {
  const url = `/emojis/${id}.webp?size=96`;
  const text = `:${name}:`;
  const fallback = <span className="emoji-name">{text}</span>;
  return <AnimatedImage {...rest} src={url} alt={text} draggable={false} fallback={fallback} />;
}
