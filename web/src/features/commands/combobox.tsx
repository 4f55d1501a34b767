import { type ComponentProps, type KeyboardEvent, useId, useLayoutEffect, useRef, useState } from "react";
import type { Emoji } from "../../core/model/types";
import { Field } from "../../ui/field";
import { position } from "../../ui/placement";
import { Glyph } from "../emoji/glyph";
import type { Choice } from "./types";

type ComboProps = ComponentProps<typeof Field> & {
  choices: readonly Choice[];
  /** Any text is a value, so Enter takes a choice only after an arrow key has marked it. */
  isFree?: boolean;
  onChoose(choice: Choice): void;
};

/** A field with a list of choices. The list is a popover, so that no dialog or message clips it. */
export function Combo({ choices, isFree, onChoose, onChange, onFocus, onBlur, ...field }: ComboProps) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const [isWanted, setWanted] = useState(false);
  const [step, setStep] = useState<number>();
  const isOpen = isWanted && choices.length > 0;
  const marked = Math.min(step ?? (isFree ? -1 : 0), choices.length - 1);
  useLayoutEffect(() => {
    const [from, popover] = [input.current, list.current];
    if (!from || !popover) return;
    const follow = () => position(popover, from.getBoundingClientRect(), "start");
    popover.style.width = `${from.offsetWidth}px`;
    popover.togglePopover(true);
    follow();
    popover.children[marked]?.scrollIntoView({ block: "nearest" });
    addEventListener("scroll", follow, true);
    return () => removeEventListener("scroll", follow, true);
  });

  const choose = (choice: Choice) => {
    setWanted(false);
    setStep(undefined);
    onChoose(choice);
  };
  const key = (event: KeyboardEvent) => {
    const current = isOpen ? choices[marked] : undefined;
    if (event.key === "Tab" && current && (field.value || step !== undefined)) return choose(current);
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      const next = event.key === "ArrowDown" ? marked + 1 : Math.max(marked, 0) - 1;
      if (isOpen) setStep((next + choices.length) % choices.length);
      setWanted(true);
    } else if (event.key === "Enter" && current) choose(current);
    else if (event.key === "Escape" && isOpen) setWanted(false);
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
        aria-activedescendant={isOpen && marked >= 0 ? id + marked : undefined}
        onKeyDown={key}
        onClick={() => setWanted(true)}
        onFocus={(event) => {
          setWanted(Boolean(isFree));
          onFocus?.(event);
        }}
        onBlur={(event) => {
          setWanted(false);
          onBlur?.(event);
        }}
        onChange={(text) => {
          setWanted(true);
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
              aria-selected={index === marked}
              onClick={() => choose(choice)}
            >
              <Sign emoji={choice.emoji} />
              <b dir="auto">{choice.label}</b>
              {choice.description && <small dir="auto">{choice.description}</small>}
            </div>
          ))}
        </div>
      )}
    </>
  );
}

/** The emoji of a button or a choice. */
export function Sign({ emoji }: { emoji: Emoji | undefined }) {
  return emoji && <Glyph emoji={emoji.id ? `${emoji.name || "emoji"}:${emoji.id}` : emoji.name} />;
}
