import { emojiStrings } from "strings/emoji";
import type { Id } from "../../core/model/types";
import { Boundary, lazy } from "../../ui/boundary";
import type { Anchor } from "../../ui/popover";
import { useStrings } from "../../ui/strings";

const Popover = lazy(() => import("../../ui/popover").then((view) => view.Popover));
const Picker = lazy(() => import("./picker").then((view) => view.EmojiPicker));

interface EmojiPopoverProps {
  at: Anchor;
  beside?: Element | undefined;
  onPick(emoji: string): void;
  onClose(): void;
  guild?: Id | undefined;
  channel?: Id | undefined;
  plain?: boolean;
}

/** The lazily loaded emoji picker in a popover. */
export function EmojiPopover({ at, beside, onClose, ...picker }: EmojiPopoverProps) {
  const t = useStrings(emojiStrings);
  return (
    <Boundary>
      <Popover label={t.emoji} at={at} beside={beside} side="end" onClose={onClose}>
        <Boundary fallback={<div className="emoji" aria-busy="true" />}>
          <Picker {...picker} onClose={onClose} />
        </Boundary>
      </Popover>
    </Boundary>
  );
}
