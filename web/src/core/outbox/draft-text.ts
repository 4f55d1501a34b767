import type { DraftText } from "../model/wire";
import type { Draft } from "./outbox";

export const noText: DraftText = { content: "", title: "" };

export const isSameText = (a: DraftText, b: DraftText): boolean => a.content === b.content && a.title === b.title;

/** The server stores neither NUL nor half of a surrogate pair. */
const storable = (text: string) => text.replaceAll("\0", "").replace(/\p{Cs}/gu, "\uFFFD");

/** The part of a draft that follows the account. */
export function textOf({ content, post }: Draft): DraftText {
  return { content: storable(content), title: storable(post?.title ?? "") };
}

/** Whether a draft is lost with its device: it has files, or another text than the account has. */
export function isOnlyHere(draft: Draft, shared: DraftText = noText): boolean {
  return draft.files.length > 0 || !isSameText(textOf(draft), shared);
}

/** The draft with another device's text. If that has sent it, the reply is over too. */
export function withText(draft: Draft, { content, title }: DraftText): Draft {
  if (!content && !title) return { content, files: draft.files };
  return { ...draft, content, ...((title || draft.post) && { post: { title, tags: draft.post?.tags ?? [] } }) };
}

/** Joins what two devices have made of one text. If both have changed it, both versions stay, for their writer to choose. */
export function mergeTexts(base: DraftText, own: DraftText, other: DraftText): DraftText {
  const merge = (key: keyof DraftText, gap: string) => {
    if (own[key] === base[key]) return other[key];
    if (other[key] === base[key] || own[key].includes(other[key])) return own[key];
    return other[key].includes(own[key]) ? other[key] : other[key] + gap + own[key];
  };
  return { content: merge("content", "\n\n"), title: merge("title", " / ") };
}
