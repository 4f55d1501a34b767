import type { Attachment } from "../../core/model/types";

export type Kind = "picture" | "video" | "sound" | "file";

const extensions: readonly (readonly [RegExp, Kind])[] = [
  [/\.(?:png|jpe?g|gif|webp|avif|heic)$/i, "picture"],
  [/\.(?:mp4|webm|mov|m4v)$/i, "video"],
  [/\.(?:mp3|ogg|oga|opus|wav|m4a|flac|aac)$/i, "sound"],
];

/** How a file is shown. A picture without a size is a file: nothing can keep its place free until it has loaded. */
export function kindOf({
  filename,
  content_type: type,
  width,
  height,
}: Pick<Attachment, "filename" | "content_type" | "width" | "height">): Kind {
  const kind = type ? byType(type) : (extensions.find(([ending]) => ending.test(filename))?.[1] ?? "file");
  return kind === "picture" && !(width && height) ? "file" : kind;
}

/** Most browsers cannot show HEIC, so only the server's copies of it are shown. */
export const needsCopy = (file: Attachment): boolean => file.content_type === "image/heic";

export function byType(type: string): Kind {
  if (/^image\/(?!svg)/.test(type)) return "picture";
  if (type.startsWith("video/")) return "video";
  return type.startsWith("audio/") ? "sound" : "file";
}

/** A file name with this prefix marks a spoiler, as in Discord. */
const spoilerPrefix = "SPOILER_";

export const isSpoiler = (name: string): boolean => name.startsWith(spoilerPrefix);
/** Bots mark a spoiler by this flag of an attachment. */
export const spoilerFlag = 8;
export const isCovered = ({ filename, flags = 0 }: Attachment): boolean =>
  (flags & spoilerFlag) > 0 || isSpoiler(filename);
export const withSpoilerPrefix = (name: string, covered: boolean): string =>
  (covered ? spoilerPrefix : "") + (isSpoiler(name) ? name.slice(spoilerPrefix.length) : name);

/** Scales a size down to fit `max`, never up. */
export function fitWithin(
  width: number,
  height: number,
  max: { width: number; height: number },
): { width: number; height: number } {
  const share = Math.min(1, max.width / width, max.height / height);
  return { width: Math.max(1, Math.round(width * share)), height: Math.max(1, Math.round(height * share)) };
}
