import { useState } from "react";
import { messageMenuWords } from "words/messageMenu";
import type { Message } from "../../core/model/types";
import { client } from "../../core/start";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { often, used } from "../emoji/frequent";
import { Glyph } from "../emoji/glyph";

interface QuickProps {
  message: Message;
  count: number;
  /** They stand in a menu, which a press closes. */
  onCloseMenu?: () => void;
}

/** The emoji that the person uses most, as reactions in one press. A second press takes the reaction back. */
export function QuickReactions({ message, count, onCloseMenu }: QuickProps) {
  const words = useWords(messageMenuWords);
  // The order stays while they show. A custom emoji may not be allowed here, so those are left out.
  const [all] = useState(() => often().filter((emoji) => !emoji.includes(":")));
  return all.slice(0, count).map((emoji) => {
    const isOwn = message.reactions?.some((one) => one.me && one.emoji.name === emoji) ?? false;
    const react = () => {
      onCloseMenu?.();
      if (!isOwn) used(emoji);
      client.outbox.react(message, emoji, !isOwn);
    };
    // Tab goes straight to the actions; the keyboard has these in the menu.
    return (
      <button
        key={emoji}
        type="button"
        className="tool quick"
        tabIndex={-1}
        {...tip(words.reactWith(emoji))}
        {...(onCloseMenu ? { role: "menuitemcheckbox", "aria-checked": isOwn } : { "aria-pressed": isOwn })}
        onClick={react}
      >
        <Glyph emoji={emoji} />
      </button>
    );
  });
}
