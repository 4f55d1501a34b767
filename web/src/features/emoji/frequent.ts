import { persisted } from "../../core/persisted";

const defaultEmoji = ["👍", "❤️", "😂", "🎉", "🙏", "👀", "😍", "🔥"];
const maxFrequent = 24;
/** Above this sum all counts are halved, so that old favourites fade. */
const decayThreshold = 200;

type Counts = Readonly<Record<string, number>>;

export function countUse(counts: Counts, emoji: string): Counts {
  const next = { ...counts, [emoji]: (counts[emoji] ?? 0) + 1 };
  const sum = Object.values(next).reduce((all, count) => all + count, 0);
  if (sum <= decayThreshold) return next;
  return Object.fromEntries(
    Object.entries(next).flatMap(([emoji, count]) => (count > 1 ? [[emoji, Math.floor(count / 2)]] : [])),
  );
}

/** The most used first, padded with the defaults. */
export function rankByUse(counts: Counts): readonly string[] {
  const used = Object.entries(counts).sort(([, a], [, b]) => b - a);
  return [...new Set([...used.map(([emoji]) => emoji), ...defaultEmoji])].slice(
    0,
    Math.max(defaultEmoji.length, Math.min(maxFrequent, used.length)),
  );
}

interface Usage {
  readonly counts: Counts;
  /** The skin tone that was chosen, or "". */
  readonly tone: string;
}

const usage = persisted<Usage>("emoji", { counts: {}, tone: "" }, (stored) => {
  const { counts, tone } = (stored ?? {}) as Partial<Usage>;
  return counts && typeof counts === "object" && typeof tone === "string" ? { counts, tone } : undefined;
});

export const frequentEmoji = (): readonly string[] => rankByUse(usage.get().counts);
export const tone = (): string => usage.get().tone;
export const recordEmojiUse = (emoji: string): void =>
  usage.set({ ...usage.get(), counts: countUse(usage.get().counts, emoji) });
export const setTone = (tone: string): void => usage.set({ ...usage.get(), tone });
