import { useEffect, useId, useLayoutEffect, useState } from "react";
import { Face } from "../../ui/face";
import { useValue } from "../../ui/value";
import { useWords } from "../../ui/words";
import type { Slots } from "../slots/slots";
import { CommandForm } from "./command-form";
import { dataOf, matching } from "./entries";
import { commandsIn, refreshCommands } from "./interact";
import { performOrSay } from "./perform";
import { InteractionType } from "./types";
import { commandWords } from "./words";

/** Milliseconds for which Enter waits for the list of commands. */
const patience = 5000;

/** The commands that match a text with a leading slash, and then the chosen one's options. A text that matches none is a message. */
export function Picker({ channel, guild, text, setText, field, onSent }: Slots["composer"]) {
  const words = useWords(commandWords);
  const id = useId();
  const { data, loading } = useValue(() => commandsIn(channel), [channel]);
  const entries = useValue(() => matching(data?.application_commands ?? [], text), [data, text]);
  type Found = (typeof entries)[number];
  const [chosen, setChosen] = useState<Found>();
  const [mark, setMark] = useState({ text, index: 0 });
  const [closedAt, setClosedAt] = useState<string>();
  /** Enter came before the list did. Sending at once would show a command's options to everybody. */
  const [heldAt, setHeldAt] = useState<string>();
  const isActive = !chosen && closedAt !== text;
  const marked = mark.text === text ? Math.min(mark.index, entries.length - 1) : 0;
  const current = isActive ? entries[marked] : undefined;
  useEffect(refreshCommands, []);

  const targetOf = ({ command }: Found) => ({ application: command.application_id, channel, guild });
  const finish = () => {
    setText("");
    onSent();
  };
  const choose = (entry: Found) => {
    if (entry.options.length > 0) return setChosen(entry);
    finish();
    performOrSay(targetOf(entry), { type: InteractionType.command, data: dataOf(entry, []) });
  };

  useLayoutEffect(() => {
    const submit = (event: Event) => {
      if (current) choose(current);
      else if (isActive && loading && heldAt !== text) setHeldAt(text);
      else if (!chosen) return;
      event.preventDefault();
    };
    const key = (event: KeyboardEvent) => {
      if (event.shiftKey || event.altKey) return;
      if (event.key === "Enter") return submit(event);
      if (!current) return;
      const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
      if (step) setMark({ text, index: (marked + step + entries.length) % entries.length });
      else if (event.key === "Escape") setClosedAt(text);
      else if (event.key !== "Tab") return;
      else if (current.options.length > 0) choose(current);
      else setText(`/${current.title}`);
      event.preventDefault();
    };
    const listening = new AbortController();
    field.addEventListener("keydown", key, listening);
    field.form?.addEventListener("submit", submit, listening);
    return () => listening.abort();
  });
  useEffect(() => {
    if (heldAt !== text) return;
    const timer = setTimeout(
      () => {
        field.form?.requestSubmit();
        setHeldAt(undefined);
      },
      loading ? patience : 0,
    );
    return () => clearTimeout(timer);
  }, [heldAt, text, loading, field]);
  useEffect(() => {
    if (!current) return;
    document.getElementById(id + marked)?.scrollIntoView({ block: "nearest" });
    field.setAttribute("aria-controls", id);
    field.setAttribute("aria-activedescendant", id + marked);
    return () => {
      field.removeAttribute("aria-controls");
      field.removeAttribute("aria-activedescendant");
    };
  }, [current, marked, id, field]);
  // The form hides the composer's field, which can take the focus back only when the form has gone.
  useEffect(() => chosen && (() => field.focus()), [chosen, field]);

  if (chosen)
    return (
      <CommandForm entry={chosen} target={targetOf(chosen)} onDone={finish} onCancel={() => setChosen(undefined)} />
    );
  if (!current) return null;
  return (
    <div
      className="suggestions command-list"
      role="listbox"
      tabIndex={0}
      id={id}
      aria-label={words.commands}
      onMouseDown={(event) => event.preventDefault()}
    >
      {entries.map((entry, index) => {
        const application = data?.applications.find((one) => one.id === entry.command.application_id);
        return (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the keys of the field choose
          <div
            key={entry.command.id + entry.title}
            id={id + index}
            role="option"
            tabIndex={-1}
            aria-selected={entry === current}
            onClick={() => choose(entry)}
          >
            {application && <Face user={application.bot} size="little" />}
            <b dir="auto">/{entry.title}</b>
            <small dir="auto">{entry.description}</small>
            <small dir="auto">{application?.name}</small>
          </div>
        );
      })}
    </div>
  );
}
