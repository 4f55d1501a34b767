import { commandStrings } from "strings/command";
import { getStrings } from "../../core/i18n/strings";
import { descriptionOf, nameOf } from "./entries";
import { type Choice, type Component, ComponentType, type NamedValue, type Option, OptionType } from "./types";

export type Source = "users" | "roles" | "channels";

/** One field of a form. The options of commands, the fields of modals and the menus of messages all become this. */
export interface Input
  extends Pick<
      Option,
      "autocomplete" | "channel_types" | "min_value" | "max_value" | "min_length" | "max_length" | "file_types"
    >,
    Pick<Component, "required" | "disabled" | "placeholder" | "min_values" | "max_values"> {
  key: string;
  kind: "text" | "paragraph" | "integer" | "number" | "menu" | "boxes" | "switch" | "files";
  label: string;
  hint?: string | undefined;
  choices?: readonly Choice[] | undefined;
  /** A menu also offers these parts of the guild. */
  sources?: readonly Source[] | undefined;
}

/** The content of a field. It is empty until something is typed or chosen. */
export type Value = readonly (string | File)[];
export type Values = ReadonlyMap<string, Value>;

type Shapes = Readonly<Record<number, readonly [Input["kind"], ...Source[]]>>;

const ofOptions: Shapes = {
  [OptionType.integer]: ["integer"],
  [OptionType.number]: ["number"],
  [OptionType.boolean]: ["menu"],
  [OptionType.user]: ["menu", "users"],
  [OptionType.channel]: ["menu", "channels"],
  [OptionType.role]: ["menu", "roles"],
  [OptionType.mentionable]: ["menu", "roles", "users"],
  [OptionType.attachment]: ["files"],
};

const ofComponents: Shapes = {
  [ComponentType.stringMenu]: ["menu"],
  [ComponentType.userMenu]: ["menu", "users"],
  [ComponentType.roleMenu]: ["menu", "roles"],
  [ComponentType.mentionableMenu]: ["menu", "roles", "users"],
  [ComponentType.channelMenu]: ["menu", "channels"],
  [ComponentType.upload]: ["files"],
  [ComponentType.radioGroup]: ["boxes"],
  [ComponentType.checkboxGroup]: ["boxes"],
  [ComponentType.checkbox]: ["switch"],
};

export const choiceOf = (choice: NamedValue): Choice => ({ value: String(choice.value), label: nameOf(choice) });

export function inputOfOption(option: Option): Input {
  const { yes, no } = getStrings(commandStrings);
  const [kind, ...sources] = ofOptions[option.type] ?? ["text" as const];
  const choices =
    option.type === OptionType.boolean
      ? [
          { value: "true", label: yes },
          { value: "false", label: no },
        ]
      : option.choices?.map(choiceOf);
  return {
    ...option,
    key: option.name,
    kind: choices ? "menu" : kind,
    label: nameOf(option),
    hint: descriptionOf(option),
    choices,
    sources,
  };
}

/** The field inside a label or a row. */
export const fieldOf = (outer: Component): Component => outer.component ?? outer.components?.[0] ?? outer;

export function inputOfComponent(outer: Component): Input {
  const field = fieldOf(outer);
  const [kind, ...sources] = ofComponents[field.type] ?? ([field.style === 2 ? "paragraph" : "text"] as const);
  const label = outer.label || field.label || field.placeholder || getStrings(commandStrings).choose;
  return {
    ...field,
    key: field.custom_id ?? "",
    kind,
    label,
    hint: outer.description ?? undefined,
    choices: field.options,
    sources,
  };
}

/** The value that the bot has preset. */
export function defaultValueOf(field: Component): string[] {
  if (field.value || field.default) return [field.value ?? "true"];
  return (
    field.options?.filter((one) => one.default).map(({ value }) => value) ??
    field.default_values?.map(({ id }) => id) ??
    []
  );
}

/** Takes a decimal comma too, except where it may separate thousands. */
const numberOf = (text: string) => (text.trim() ? Number(text.replace(/,(?!\d{3}\b)/, ".")) : Number.NaN);

/** Returns the field's error in the user's language, if any. */
export function validateInput(input: Input, value: Value): string | undefined {
  const t = getStrings(commandStrings);
  const {
    min_values = 1,
    max_values = 1,
    min_length = 0,
    max_length = 6000,
    min_value = -(2 ** 53),
    max_value = 2 ** 53,
  } = input;
  const [first] = value;
  if (first === undefined) return input.required ? t.missing : undefined;
  if (value.length < min_values) return t.fewest(min_values);
  if (value.length > max_values) return t.most(max_values);
  if (typeof first !== "string") return undefined;
  if (input.kind === "integer" || input.kind === "number") {
    const number = numberOf(first);
    if (!(input.kind === "integer" ? Number.isSafeInteger(number) : Number.isFinite(number))) return t[input.kind];
    if (number < min_value) return t.lowest(min_value);
    if (number > max_value) return t.highest(max_value);
  }
  const { length } = [...first];
  if (length < min_length) return t.shortest(min_length);
  return length > max_length ? t.longest(max_length) : undefined;
}

/** All files of a form. The server knows each by its place in this list. */
export const filesOf = (values: Values) => [...values.values()].flat().filter((one) => typeof one !== "string");

function sent(values: Values, key: string): (string | number)[] {
  return (values.get(key) ?? []).map((one) => (typeof one === "string" ? one : filesOf(values).indexOf(one)));
}

/** The filled options, each with a value of its type. */
export function optionsOf(options: readonly Option[], values: Values) {
  return options.flatMap(({ name, type }) =>
    sent(values, name).map((value): { name: string; value: unknown } => {
      if (type === OptionType.integer || type === OptionType.number) return { name, value: numberOf(String(value)) };
      return { name, value: type === OptionType.boolean ? value === "true" : value };
    }),
  );
}

/** A modal's field as it is submitted. */
export function submittedField({ type, custom_id = "" }: Component, values: Values): object {
  const all = sent(values, custom_id);
  if (type === ComponentType.checkbox) return { custom_id, value: all.length > 0 };
  return type === ComponentType.textInput || type === ComponentType.radioGroup
    ? { custom_id, value: all[0] }
    : { custom_id, values: all };
}
