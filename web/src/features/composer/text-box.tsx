import { type KeyboardEvent, type Ref, useEffect, useId, useImperativeHandle, useRef, useState } from "react";
import type { Id } from "../../core/model/types";
import { firstPaint } from "../../core/page/first-paint";
import type { Computed } from "../../core/reactive";
import { Boundary, lazy } from "../../ui/boundary";
import { isTouch } from "../../ui/media";
import { hasEmojiName, loadEmojiIndex } from "../emoji/load";
import { enterSends, formatMarkerFor, toggleFormat } from "./keys";
import { emojiMarkup, type Mentionables } from "./mentionables";
import type { SuggestionsHandle } from "./suggestions";
import { typedAfter } from "./wire";

const Suggestions = lazy(() => firstPaint.then(() => import("./suggestions")).then((view) => view.Suggestions));

export interface TextBoxHandle {
  /** Puts the caret behind the last letter when the field had no focus yet. */
  focus(): void;
  /** Writes at the caret, as if it was typed. */
  insert(text: string): void;
  /** Writes an emoji of the picker at the caret. */
  insertEmoji(emoji: string): void;
}

interface TextBoxProps {
  channel: Id;
  mentionables: Computed<Mentionables>;
  label: string;
  placeholder?: string;
  value: string;
  onChange(value: string): void;
  /** Enter, while no word is being composed and nothing is chosen from a list. */
  onSend(): void;
  /** Enter makes a line, and only Ctrl+Enter sends. */
  multiline?: boolean;
  /** Other keys, before anything else is done with them; `event.preventDefault()` takes one. */
  onKey?(event: KeyboardEvent<HTMLTextAreaElement>): void;
  ref?: Ref<TextBoxHandle>;
}

/** A field that grows with its text, and suggests people, channels and emoji while they are being named. */
export function TextBox({
  channel,
  mentionables,
  value,
  onChange,
  onSend,
  multiline,
  onKey,
  ref,
  label,
  placeholder,
}: TextBoxProps) {
  const area = useRef<HTMLTextAreaElement>(null);
  const [caret, setCaret] = useState(0);
  const suggestions = useRef<SuggestionsHandle>(null);
  /** The element id of the marked suggestion. */
  const [marked, setMarked] = useState<string>();
  const id = useId();

  const needsEmojiIndex = hasEmojiName(value);
  useEffect(() => {
    if (needsEmojiIndex) loadEmojiIndex().catch(() => {});
  }, [needsEmojiIndex]);

  const insert = (text: string) => {
    area.current?.focus({ preventScroll: true });
    type(area.current, text);
  };
  useImperativeHandle(ref, () => ({
    focus: () => {
      const field = area.current;
      if (!field || document.activeElement === field) return;
      field.focus({ preventScroll: true });
      field.setSelectionRange(field.value.length, field.value.length);
    },
    insert,
    insertEmoji: (emoji) =>
      insert(typedAfter(value.slice(0, area.current?.selectionStart), emojiMarkup(emoji), mentionables.get().names)),
  }));

  const key = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    if (event.defaultPrevented) return;
    const { selectionStart, selectionEnd, value: text } = event.currentTarget;
    if (suggestions.current?.takesKey(event)) return event.preventDefault();
    onKey?.(event);
    if (event.defaultPrevented) return;
    const mark = formatMarkerFor(event.nativeEvent);
    if (mark && selectionStart !== selectionEnd) {
      const next = toggleFormat(text, selectionStart, selectionEnd, mark);
      event.currentTarget.setSelectionRange(next.start, next.end);
      type(event.currentTarget, next.text);
      event.currentTarget.setSelectionRange(next.start, next.start + next.text.length);
      event.preventDefault();
    } else if (event.key === "Enter" && enterSends(event, text.slice(0, selectionStart), multiline || isTouch())) {
      event.preventDefault();
      onSend();
    }
  };

  return (
    <div className="box" data-text={`${value} `}>
      <textarea
        ref={area}
        rows={1}
        dir="auto"
        aria-label={label}
        placeholder={placeholder}
        aria-autocomplete="list"
        aria-controls={marked && id}
        aria-activedescendant={marked}
        enterKeyHint="enter"
        value={value}
        onChange={(event) => {
          setCaret(event.target.selectionStart);
          onChange(event.target.value);
        }}
        onSelect={(event) => setCaret(event.currentTarget.selectionStart)}
        onKeyDown={key}
      />
      <Boundary onError={() => {}}>
        <Suggestions
          ref={suggestions}
          id={id}
          channel={channel}
          mentionables={mentionables}
          text={value}
          caret={caret}
          onMark={setMarked}
          onChoose={(text, from) => {
            area.current?.setSelectionRange(from, area.current.selectionStart);
            type(area.current, text);
          }}
        />
      </Boundary>
    </div>
  );
}

/** Puts a text in the place of the selection, so that the browser can undo it. */
function type(area: HTMLTextAreaElement | null, text: string): void {
  if (!area || document.execCommand("insertText", false, text)) return;
  area.setRangeText(text, area.selectionStart, area.selectionEnd, "end");
  area.dispatchEvent(new Event("input", { bubbles: true }));
}
