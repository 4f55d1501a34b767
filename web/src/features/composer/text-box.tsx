import {
  type KeyboardEvent,
  type ReactNode,
  type Ref,
  useEffect,
  useId,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from "react";
import { composerStrings } from "strings/composer";
import { searchMembers } from "../../core/member-search";
import type { Id } from "../../core/model/types";
import type { Computed } from "../../core/reactive";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { isTouch } from "../../ui/media";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { EmojiGlyph } from "../emoji/glyph";
import { hasEmojiName, loadEmojiIndex } from "../emoji/load";
import { queryAtCaret, selectedCandidate } from "./autocomplete";
import { enterSends, formatMarkerFor, toggleFormat } from "./keys";
import type { Mentionables } from "./mentionables";
import { type Option, optionsFor } from "./options";
import { fromWire } from "./wire";

export interface TextBoxHandle {
  /** Puts the caret behind the last letter when the field had no focus yet. */
  focus(): void;
  /** Writes at the caret, as if it was typed. */
  insert(text: string): void;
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
  onKey,
  ref,
  label,
  placeholder,
}: TextBoxProps) {
  const area = useRef<HTMLTextAreaElement>(null);
  const [caret, setCaret] = useState(0);
  /** Escape has closed the list for what begins there. */
  const [closedAt, setClosedAt] = useState<number>();
  const [markedKey, setMarked] = useState<string>();
  const id = useId();
  const t = useStrings(composerStrings);

  const typed = useMemo(() => queryAtCaret(value, caret), [value, caret]);
  const isOpen = typed !== undefined && typed.from !== closedAt;
  const sign = isOpen ? typed.trigger : undefined;
  const query = isOpen ? typed.query : "";
  const options = useValue<readonly Option[]>(
    () => (sign ? optionsFor({ trigger: sign, query, from: 0 }, mentionables.get(), channel) : []),
    [sign, query, mentionables, channel],
  );
  const current = options.find(({ key }) => key === markedKey) ?? options[0];
  const memberQuery = sign === "@" ? query : "";
  useEffect(
    () => searchMembers(client.store.channels.peek(channel)?.guild_id, memberQuery, 150),
    [channel, memberQuery],
  );
  const needsEmojiIndex = sign === ":" || hasEmojiName(value);
  useEffect(() => {
    if (needsEmojiIndex) loadEmojiIndex().catch(() => {});
  }, [needsEmojiIndex]);

  useImperativeHandle(ref, () => ({
    focus: () => {
      const field = area.current;
      if (!field || document.activeElement === field) return;
      field.focus({ preventScroll: true });
      field.setSelectionRange(field.value.length, field.value.length);
    },
    insert: (text) => {
      area.current?.focus({ preventScroll: true });
      type(area.current, text);
    },
  }));

  const choose = (option: Option, from: number) => {
    const text = fromWire(option.sent, mentionables.get().names);
    area.current?.setSelectionRange(from, area.current.selectionStart);
    type(area.current, `${text} `);
    setMarked(undefined);
  };

  const key = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    if (event.defaultPrevented) return;
    const { selectionStart, selectionEnd, value: text } = event.currentTarget;
    if (isOpen && !event.ctrlKey && !event.altKey && !event.metaKey && !event.shiftKey) {
      const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
      if (step && options.length > 0) {
        const now = current ? options.indexOf(current) : -1;
        setMarked(options[(now + step + options.length) % options.length]?.key);
        return event.preventDefault();
      }
      if (event.key === "Escape") {
        setClosedAt(typed.from);
        return event.preventDefault();
      }
    }
    if ((event.key === "Enter" || event.key === "Tab") && !event.shiftKey && !event.ctrlKey && !event.metaKey) {
      // The field's current text counts; the list on the screen may be older.
      const now = queryAtCaret(text, selectionStart);
      if (now && now.from !== closedAt) {
        const choices = optionsFor(now, mentionables.get(), channel);
        const option = selectedCandidate({ query: now.query, choices }, { query, marked: current?.key });
        if (option) {
          choose(option, now.from);
          return event.preventDefault();
        }
      }
    }
    onKey?.(event);
    if (event.defaultPrevented) return;
    const mark = formatMarkerFor(event.nativeEvent);
    if (mark && selectionStart !== selectionEnd) {
      const next = toggleFormat(text, selectionStart, selectionEnd, mark);
      event.currentTarget.setSelectionRange(next.start, next.end);
      type(event.currentTarget, next.text);
      event.currentTarget.setSelectionRange(next.start, next.start + next.text.length);
      event.preventDefault();
    } else if (event.key === "Enter" && enterSends(event, text.slice(0, selectionStart), isTouch())) {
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
        aria-controls={isOpen && options.length > 0 ? `${id}list` : undefined}
        aria-activedescendant={isOpen && current ? `${id}${current.key}` : undefined}
        enterKeyHint="enter"
        value={value}
        onChange={(event) => {
          setCaret(event.target.selectionStart);
          setClosedAt(undefined);
          onChange(event.target.value);
        }}
        onSelect={(event) => setCaret(event.currentTarget.selectionStart)}
        onKeyDown={key}
      />
      {isOpen && options.length > 0 && (
        <div className="suggestions" role="listbox" id={`${id}list`} aria-label={t.suggestions}>
          {options.map((option) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the keys of the field choose
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the field
            <div
              key={option.key}
              id={`${id}${option.key}`}
              role="option"
              aria-selected={option === current}
              // The field keeps the focus, and with it the keyboard of a phone.
              onPointerDown={(event) => event.preventDefault()}
              onClick={() => choose(option, typed.from)}
            >
              <OptionIcon option={option} />
              <b dir="auto">{option.title}</b>
              {option.detail && <small dir="auto">{option.detail}</small>}
            </div>
          ))}
        </div>
      )}
    </div>
  );
}

function OptionIcon({ option }: { option: Option }): ReactNode {
  if (option.user) return <Avatar user={option.user} size="little" />;
  return option.emoji ? <EmojiGlyph emoji={option.emoji} /> : null;
}

/** Puts a text in the place of the selection, so that the browser can undo it. */
function type(area: HTMLTextAreaElement | null, text: string): void {
  if (!area || document.execCommand("insertText", false, text)) return;
  area.setRangeText(text, area.selectionStart, area.selectionEnd, "end");
  area.dispatchEvent(new Event("input", { bubbles: true }));
}
