import type { ReactNode } from "react";
import { newMemberStrings } from "strings/newMember";
import { errorMessage } from "../../core/i18n/error-messages";
import type { QueryResult } from "../../core/query/queries";
import { useStrings } from "../../ui/strings";
import { EmojiGlyph } from "../emoji/glyph";
import type { OptionalEmoji } from "./types";

/** Draws a query's data, or says why there is none. */
export function Loaded<T>({ query, children }: { query: QueryResult<T>; children(data: T): ReactNode }) {
  const t = useStrings(newMemberStrings);
  if (query.data) return children(query.data);
  return query.error ? <p role="alert">{`${t.notLoaded}: ${errorMessage(query.error)}`}</p> : <div aria-busy="true" />;
}

/** The emoji beside a title, which says the same in words. */
export function Decoration({ emoji: { id, name } }: { emoji: OptionalEmoji }) {
  if (!name) return null;
  return (
    <i className="onboarding-emoji" aria-hidden="true">
      <EmojiGlyph emoji={id ? `${name}:${id}` : name} />
    </i>
  );
}
