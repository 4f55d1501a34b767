import { retentionNoticeStrings } from "strings/retentionNotice";
import type { Retention } from "../model/types";
import { getStrings } from "./strings";
import { formatDuration } from "./times";

/** A policy in sentences. */
export function describeRetention(retention: Retention | undefined): string {
  const t = getStrings(retentionNoticeStrings);
  const { message_seconds: messages, file_seconds: files, keep_pinned: keepsPinned } = retention ?? {};
  if (!messages && !files) return t.kept;
  return [
    messages && t.messages(formatDuration(messages)),
    files && t.files(formatDuration(files)),
    keepsPinned ? t.pinsStay : t.pinsGo,
  ]
    .filter(Boolean)
    .join(" ");
}
