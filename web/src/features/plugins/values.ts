import type { PluginField } from "../../core/api/routes.generated";

/** The value of a setting in the form. "" is no value, and a mistyped number is a string. */
export type Value = string | number | boolean | readonly Value[] | Values;
export type Values = { readonly [key: string]: Value };

/** A setting as a manifest declares it. A list has either `of`, with that type's options beside it, or `fields`. */
export type Setting = PluginField;

/** The setting that each item of a list without rows follows. */
export function itemSetting({ of = "text", default: _, help: __, ...list }: Setting): Setting {
  return { ...list, type: of, required: true };
}

export const isPicked = (type: Setting["type"] | undefined) =>
  type === "channel" || type === "role" || type === "time_zone" || type === "choice";

export function newItem(list: Setting): Value {
  return list.fields ? formValues(list.fields, {}) : formValue(itemSetting(list), undefined);
}

/** Gives every setting a value of its type. An update of the plugin may have changed the types under an open form. */
export function formValues(settings: readonly Setting[], values: Value): Values {
  return Object.fromEntries(settings.map((one) => [one.key, formValue(one, valueAt(values, one.key))]));
}

function formValue(setting: Setting, stored: Value | undefined): Value {
  const value: unknown = stored ?? setting.default;
  if (setting.type === "switch") return value === true;
  if (setting.type === "secret" && value === true) return value;
  if (setting.type === "number" && typeof value === "number") return value;
  if (setting.type !== "list") return typeof value === "string" ? value : "";
  const items: Value[] = Array.isArray(value) ? value : [];
  // An empty first item shows what there is to fill in.
  if (items.length === 0 && setting.required && !isPicked(setting.of)) return [newItem(setting)];
  return items.map((item) =>
    setting.fields ? formValues(setting.fields, item) : formValue(itemSetting(setting), item),
  );
}

/** Follows a path such as `menus.0.title`, which is how the server names the fields of its errors. */
export function valueAt(values: Value, path: string): Value | undefined {
  const step = (from: Value | undefined, key: string) =>
    from && typeof from === "object" && Object.hasOwn(from, key) ? (from as Values)[key] : undefined;
  return path.split(".").reduce(step, values);
}

export interface Problem {
  path: string;
  setting: Setting;
  kind: "required" | "notNumber" | "tooSmall" | "tooLarge";
}

/** Finds the common mistakes, so that they can be explained in the reader's language. The server checks everything. */
export function findProblems(settings: readonly Setting[], values: Value, prefix = ""): Problem[] {
  return settings.flatMap((one) => problemsOf(one, valueAt(values, one.key) ?? "", prefix + one.key));
}

function problemsOf(setting: Setting, value: Value, path: string): Problem[] {
  const problem = (kind: Problem["kind"]) => [{ path, setting, kind }];
  const isEmpty = Array.isArray(value) ? value.length === 0 : String(value).trim() === "";
  if (isEmpty) return setting.required ? problem("required") : [];
  if (Array.isArray(value)) {
    return value.flatMap((item, index) =>
      setting.fields
        ? findProblems(setting.fields, item, `${path}.${index}.`)
        : problemsOf(itemSetting(setting), item, `${path}.${index}`),
    );
  }
  if (setting.type !== "number") return [];
  if (typeof value !== "number") return problem("notNumber");
  if (value < (setting.min ?? value)) return problem("tooSmall");
  return value > (setting.max ?? value) ? problem("tooLarge") : [];
}

/** Returns a whole number, or else the text, so that nothing typed is lost. Japanese keyboards type full-width digits. */
export function parseNumber(text: string): number | string {
  const digits = text.normalize("NFKC").trim();
  return /^-?\d{1,15}$/.test(digits) ? Number(digits) : digits;
}
