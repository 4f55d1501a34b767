import type { KeyboardEvent } from "react";
import { commandStrings } from "strings/command";
import { Button, IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { dataOf, type Entry } from "./entries";
import { AutocompleteField, InputField, useForm } from "./form";
import { filesOf, inputOfOption, optionsOf } from "./inputs";
import { interact } from "./interact";
import { perform } from "./perform";
import { InteractionType, type Target } from "./types";

interface CommandFormProps {
  /** Its `rest` fills the first field that takes text. */
  entry: Entry & { rest: string };
  target: Target;
  onDone(): void;
  onCancel(): void;
}

/** A command's options. It stands inside the composer's form, so it takes Enter itself. */
export function CommandForm({ entry, target, onDone, onCancel }: CommandFormProps) {
  const t = useStrings(commandStrings);
  const inputs = entry.options.map(inputOfOption);
  const typed = inputs.find(({ kind }) => kind !== "menu" && kind !== "files");
  const form = useForm(
    inputs,
    new Map(typed && entry.rest ? [[typed.key, [entry.rest]]] : []),
    target,
    async (values) => {
      const data = dataOf(entry, optionsOf(entry.options, values));
      const problem = await perform(target, { type: InteractionType.command, data }, filesOf(values));
      if (!problem) onDone();
      return problem;
    },
  );
  const suggest = (name: string, value: string) => {
    const others = optionsOf(entry.options, form.values).filter((one) => one.name !== name);
    return interact(target, {
      type: InteractionType.autocomplete,
      data: dataOf(entry, [...others, { name, value, focused: true }]),
    });
  };
  const key = (event: KeyboardEvent) => {
    if (event.key === "Escape") onCancel();
    else if (event.key === "Enter" && event.target instanceof HTMLInputElement && event.target.type !== "file")
      form.submit();
    else return;
    event.preventDefault();
  };
  return (
    <section className="command-form" aria-label={`/${entry.title}`} onKeyDown={key}>
      <header>
        <b dir="auto">/{entry.title}</b>
        <small dir="auto">{entry.description}</small>
        <IconButton icon="close" label={t.cancel} shortcut="Esc" onClick={onCancel} />
      </header>
      <div className="command-fields" ref={form.element}>
        {inputs.map((input) =>
          input.autocomplete ? (
            <AutocompleteField key={input.key} {...form.propsOf(input)} suggest={(text) => suggest(input.key, text)} />
          ) : (
            <InputField key={input.key} {...form.propsOf(input)} />
          ),
        )}
      </div>
      <div className="answers">
        {form.problem && (
          <p className="command-problem" role="alert">
            {form.problem}
          </p>
        )}
        <Button busy={form.busy} onClick={form.submit}>
          {t.run}
        </Button>
      </div>
    </section>
  );
}
