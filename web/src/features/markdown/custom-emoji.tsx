import { useState } from "react";
import type { Id } from "../../core/model/types";
import { AnimatedImage } from "../../ui/animated-image";

/** A community's emoji, or `:name:` if it has no picture, as after an import without media. */
export function CustomEmoji({ id, name, ...rest }: { id: Id; name: string; className: string; title?: string }) {
  const [missing, setMissing] = useState<Id>();
  const text = `:${name}:`;
  if (missing === id) return <span className="emoji-name">{text}</span>;
  return (
    <AnimatedImage
      {...rest}
      src={`/emojis/${id}.webp?size=96`}
      alt={text}
      draggable={false}
      onError={() => setMissing(id)}
    />
  );
}
