import { graphemes } from "../../core/i18n/graphemes";
import type { Block } from "./tokens";

/** One emoji, its skin tone and what joins it to the next one. */
const emoji =
  /^(?![©®™])(?:\p{Regional_Indicator}{2}|[#*0-9]\ufe0f?\u20e3|[\p{Emoji_Presentation}\p{Extended_Pictographic}][\ufe0f\u{1f3fb}-\u{1f3ff}\u{e0020}-\u{e007f}]*(?:\u200d\p{Extended_Pictographic}[\ufe0f\u{1f3fb}-\u{1f3ff}]*)*)$/u;
const maxJumboEmoji = 27;

/** Whether a text is only a few emoji, which are then shown large. */
export function isEmojiOnly(all: readonly Block[]): boolean {
  const [only, more] = all;
  if (only?.type !== "paragraph" || more) return false;
  let count = 0;
  for (const token of only.inside) {
    if (token.type === "emoji") count += 1;
    else if (token.type !== "text" || token.text.length > maxJumboEmoji * 16 || /[a-z]/i.test(token.text)) return false;
    else {
      for (const segment of graphemes(token.text)) {
        if (emoji.test(segment)) count += 1;
        else if (segment.trim() !== "") return false;
      }
    }
  }
  return count > 0 && count <= maxJumboEmoji;
}
