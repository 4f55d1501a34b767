import { remembered } from "../../core/persisted";

/** The default emoji for somebody who has used none yet. */
const usual = ["👍", "❤️", "😂", "🎉", "🙏", "👀", "😍", "🔥"];
const most = 24;
/** Above this sum all counts are halved: what was liked long ago makes room. */
const fullSum = 200;

type Counts = Readonly<Record<string, number>>;

/** One more use of an emoji. */
export function counted(counts: Counts, emoji: string): Counts {
  const next = { ...counts, [emoji]: (counts[emoji] ?? 0) + 1 };
  const sum = Object.values(next).reduce((all, count) => all + count, 0);
  if (sum <= fullSum) return next;
  return Object.fromEntries(
    Object.entries(next).flatMap(([emoji, count]) => (count > 1 ? [[emoji, Math.floor(count / 2)]] : [])),
  );
}

/** The most used first, filled up with the usual ones. */
export function ranked(counts: Counts): readonly string[] {
  const used = Object.entries(counts).sort(([, a], [, b]) => b - a);
  return [...new Set([...used.map(([emoji]) => emoji), ...usual])].slice(
    0,
    Math.max(usual.length, Math.min(most, used.length)),
  );
}

interface Habits {
  readonly counts: Counts;
  /** The skin tone that was chosen, or "". */
  readonly tone: string;
}

const habits = remembered<Habits>("emoji", { counts: {}, tone: "" }, (stored) => {
  const { counts, tone } = (stored ?? {}) as Partial<Habits>;
  return counts && typeof counts === "object" && typeof tone === "string" ? { counts, tone } : undefined;
});

export const often = (): readonly string[] => ranked(habits.get().counts);
export const tone = (): string => habits.get().tone;
export const used = (emoji: string): void =>
  habits.set({ ...habits.get(), counts: counted(habits.get().counts, emoji) });
export const chooseTone = (tone: string): void => habits.set({ ...habits.get(), tone });
