/** Texts by key, in i18next's JSON format, version 4: `{{name}}` is a placeholder, and `key_one`, `key_other` … are plural forms. */
export interface Catalogue {
  readonly [key: string]: string | Catalogue | undefined;
}

type Value = string | number | readonly string[];

const placeholder = /\{\{(\w+)\}\}/g;

/**
 * Makes the texts of a language: a string for each plain entry, and a function for each with placeholders or plural forms. It takes the
 * values by name, or a single one as it is. What the translation lacks, or leaves empty, is English.
 */
export function compile(en: Catalogue, translation: Catalogue | undefined, language: string): Record<string, unknown> {
  const own = translation ?? {};
  const texts: Record<string, unknown> = {};
  for (const [key, english] of Object.entries(en)) {
    if (typeof english === "object") {
      texts[key] = compile(english, own[key] as Catalogue | undefined, language);
    } else if (key.endsWith("_other")) {
      const name = key.slice(0, -6);
      // A text that falls back to English follows English rules.
      const [forms, tag] = own[key] ? [own, language] : [en, "en"];
      const rules = new Intl.PluralRules(tag);
      texts[name] = (values: Value) => {
        const form = rules.select(valueFor("count", values) as number);
        return interpolate((forms[`${name}_${form}`] || forms[key]) as string, values, tag);
      };
    } else if (!key.endsWith("_one")) {
      const text = (own[key] || english) as string;
      texts[key] = english?.includes("{{") ? (values: Value) => interpolate(text, values, language) : text;
    }
  }
  return texts;
}

function valueFor(name: string, values: unknown): Value {
  return (values?.constructor === Object ? (values as Record<string, Value>)[name] : values) as Value;
}

function interpolate(text: string, values: unknown, language: string): string {
  return text.replace(placeholder, (_, name) => {
    const value = valueFor(name, values) ?? "";
    return typeof value === "object" ? new Intl.ListFormat(language).format(value) : value.toLocaleString(language);
  });
}

/** The first wanted language that is offered: for its region if possible, else for any. */
export function matchLanguage<L extends string>(wanted: readonly string[], offered: readonly L[]): L | undefined {
  const base = (tag: string) => tag.split("-")[0];
  return wanted
    .map((tag) => offered.find((one) => one === tag) ?? offered.find((one) => base(one) === base(tag)))
    .find(Boolean);
}
