import { type ComponentProps, type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from "react";
import type { Emoji } from "../../core/model/types";
import { Field } from "../../ui/field";
import { positionElement } from "../../ui/placement";
import { EmojiGlyph } from "../emoji/glyph";
import type { Choice } from "./types";

type ComboboxProps = ComponentProps<typeof Field> & {
  choices: readonly Choice[];
  /** Any text is a value, so Enter takes a choice only after an arrow key has marked it. */
  allowsFreeText?: boolean;
  onChoose(choice: Choice): void;
};

/** A field with a list of choices. The list is a popover, so that no dialog or message clips it. */
export function Combobox({ choices, allowsFreeText, onChoose, onChange, onFocus, onBlur, ...field }: ComboboxProps) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const [isExpanded, setExpanded] = useState(false);
  const [step, setStep] = useState<number>();
  const isOpen = isExpanded && choices.length > 0;
  const highlighted = Math.min(step ?? (allowsFreeText ? -1 : 0), choices.length - 1);
  useLayoutEffect(() => {
    const [from, popover] = [input.current, list.current];
    if (!from || !popover) return;
    const follow = () => positionElement(popover, from.getBoundingClientRect(), "start");
    popover.style.width = `${from.offsetWidth}px`;
    popover.togglePopover(true);
    follow();
    popover.children[highlighted]?.scrollIntoView({ block: "nearest" });
    addEventListener("scroll", follow, true);
    return () => removeEventListener("scroll", follow, true);
  });

  const choose = (choice: Choice) => {
    setExpanded(false);
    setStep(undefined);
    onChoose(choice);
  };
  const key = (event: KeyboardEvent) => {
    const current = isOpen ? choices[highlighted] : undefined;
    if (event.key === "Tab" && current && (field.value || step !== undefined)) return choose(current);
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      const next = event.key === "ArrowDown" ? highlighted + 1 : Math.max(highlighted, 0) - 1;
      if (isOpen) setStep((next + choices.length) % choices.length);
      setExpanded(true);
    } else if (event.key === "Enter" && current) choose(current);
    else if (event.key === "Escape" && isOpen) setExpanded(false);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      <Field
        {...field}
        ref={input}
        role="combobox"
        autoComplete="off"
        aria-autocomplete="list"
        aria-expanded={isOpen}
        aria-controls={isOpen ? id : undefined}
        aria-activedescendant={isOpen && highlighted >= 0 ? id + highlighted : undefined}
        onKeyDown={key}
        onClick={() => setExpanded(true)}
        onFocus={(event) => {
          setExpanded(Boolean(allowsFreeText));
          onFocus?.(event);
        }}
        onBlur={(event) => {
          setExpanded(false);
          onBlur?.(event);
        }}
        onChange={(text) => {
          setExpanded(true);
          setStep(undefined);
          onChange?.(text);
        }}
      />
      {isOpen && (
        <div
          ref={list}
          id={id}
          popover="manual"
          role="listbox"
          className="suggestions command-choices"
          aria-label={field.label}
          onMouseDown={(event) => event.preventDefault()}
        >
          {choices.map((choice, index) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the keys of the field choose
            <div
              // biome-ignore lint/suspicious/noArrayIndexKey: a bot may suggest one value twice
              key={index}
              id={id + index}
              role="option"
              tabIndex={-1}
              aria-selected={index === highlighted}
              onClick={() => choose(choice)}
            >
              <OptionEmoji emoji={choice.emoji} />
              <b dir="auto">{choice.label}</b>
              {choice.description && <small dir="auto">{choice.description}</small>}
            </div>
          ))}
        </div>
      )}
    </>
  );
}

export function OptionEmoji({ emoji }: { emoji: Emoji | undefined }) {
  return emoji && <EmojiGlyph emoji={emoji.id ? `${emoji.name || "emoji"}:${emoji.id}` : emoji.name} />;
}
