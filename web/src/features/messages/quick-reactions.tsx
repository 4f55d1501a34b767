import { useState } from "react";
import { messageMenuStrings } from "strings/messageMenu";
import type { Message } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { frequentEmoji, recordEmojiUse } from "../emoji/frequent";
import { EmojiGlyph } from "../emoji/glyph";

interface QuickProps {
  message: Message;
  count: number;
  /** They stand in a menu, which a press closes. */
  onCloseMenu?: () => void;
}

/** The emoji that the person uses most, as reactions in one press. A second press takes the reaction back. */
export function QuickReactions({ message, count, onCloseMenu }: QuickProps) {
  const t = useStrings(messageMenuStrings);
  // The order stays while they show. A custom emoji may not be allowed here, so those are left out.
  const [all] = useState(() => frequentEmoji().filter((emoji) => !emoji.includes(":")));
  return all.slice(0, count).map((emoji) => {
    const isOwn = message.reactions?.some((one) => one.me && one.emoji.name === emoji) ?? false;
    const react = () => {
      onCloseMenu?.();
      if (!isOwn) recordEmojiUse(emoji);
      client.outbox.react(message, emoji, !isOwn);
    };
    // Tab goes straight to the actions; the keyboard has these in the menu.
    return (
      <button
        key={emoji}
        type="button"
        className="tool quick"
        tabIndex={-1}
        {...tooltip(t.reactWith(emoji))}
        {...(onCloseMenu ? { role: "menuitemcheckbox", "aria-checked": isOwn } : { "aria-pressed": isOwn })}
        onClick={react}
      >
        <EmojiGlyph emoji={emoji} />
      </button>
    );
  });
}
