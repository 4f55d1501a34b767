import { outsideCode } from "./wire";

/** Each also counts with a nose, as in `:-)`. */
const emoticons: Readonly<Record<string, string>> = {
  ":)": "🙂",
  ":(": "🙁",
  ":D": "😄",
  ";)": "😉",
  ":P": "😛",
  ":p": "😛",
  ":O": "😮",
  ":o": "😮",
  ":|": "😐",
  ":/": "😕",
  ":*": "😗",
  ":'(": "😢",
  ">:(": "😠",
  "<3": "❤️",
  "</3": "💔",
};

/** Turns `:)` into 🙂 where it is a word of its own, outside of code. */
export function convertEmoticons(text: string): string {
  return outsideCode(text, (piece) =>
    piece.replace(/\S+/g, (word) => {
      const plain = word.replace(/([:;]'?)-/, "$1");
      return (Object.hasOwn(emoticons, plain) && emoticons[plain]) || word;
    }),
  );
}
