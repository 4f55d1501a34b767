import { table } from "../../core/language/words";

export const composerWords = table({
  write: (name: string) => `Write to ${name}`,
  message: (name: string) => `Message to ${name}`,
  send: "Send",
  addFile: "Add a file",
  emoji: "Emoji",
  suggestions: "Suggestions",
  everyone: "Calls everyone who may read this",
  here: "Calls everyone who is here",
  role: "Calls everyone with this role",
  left: (count: number) => `${count}`,
  leftLabel: (count: number) => (count < 0 ? `${-count} characters too many` : `${count} characters left`),
  tooLong: (count: number) => `This is ${count} characters too long for one message.`,
  asFile: "Send it as a file",
  tooLarge: (name: string, size: string) => `${name} is too large. A file may have ${size}.`,
  folder: (name: string) => `${name} is a folder. Zip it, or upload the files in it.`,
  empty: (name: string) => `${name} is empty.`,
  tooMany: (count: number) => `At most ${count} files go with one message.`,
  drop: "Let go to add the files",
  answering: (name: string) => `Answer to ${name}`,
  noAnswer: "Do not answer",
  notify: "Notify them",
  slow: (seconds: number) => `Slow mode: one message in ${span(seconds, "en")}`,
  slowWait: (seconds: number) => `Slow mode: you can write again in ${span(seconds, "en")}`,
  locked: "This thread is locked.",
  mayNot: "You may read here, but not write.",
  timedOut: (time: string) => `You may not write until ${time}.`,
  blocked: "You have blocked this person. Unblock them to write.",
  noFiles: "You may not add files here.",
});

/** "10 s", "2 min", "1 h" */
export function span(seconds: number, language: string): string {
  const [unit, length] = seconds >= 3600 ? ["hour", 3600] : seconds >= 60 ? ["minute", 60] : ["second", 1];
  const amount = Math.ceil(seconds / (length as number));
  return new Intl.NumberFormat(language, { style: "unit", unit: unit as string, unitDisplay: "long" }).format(amount);
}
