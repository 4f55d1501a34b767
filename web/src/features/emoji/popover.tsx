import { emojiWords } from "words/emoji";
import type { Id } from "../../core/model/types";
import { lazily, Part } from "../../ui/boundary";
import type { Anchor } from "../../ui/popover";
import { useWords } from "../../ui/strings";

const Float = lazily(() => import("../../ui/popover").then((view) => view.Float));
const Picker = lazily(() => import("./picker").then((view) => view.EmojiPicker));

interface EmojiFloatProps {
  at: Anchor;
  beside?: Element | undefined;
  onPick(emoji: string): void;
  onClose(): void;
  guild?: Id | undefined;
  channel?: Id | undefined;
  plain?: boolean;
}

/** The emoji picker over the page, loaded when it is first wanted. */
export function EmojiFloat({ at, beside, onClose, ...picker }: EmojiFloatProps) {
  const words = useWords(emojiWords);
  return (
    <Part>
      <Float label={words.emoji} at={at} beside={beside} side="end" onClose={onClose}>
        <Part waiting={<div className="emoji" aria-busy="true" />}>
          <Picker {...picker} onClose={onClose} />
        </Part>
      </Float>
    </Part>
  );
}
