import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import type { Catalogue } from "../src/core/i18n/catalogue";

/** A file's texts by their path. */
function read(file: string): Map<string, string> {
  const flat = (catalogue: Catalogue, path: string): [string, string][] =>
    Object.entries(catalogue).flatMap(([key, value = ""]) =>
      typeof value === "string" ? [[path + key, value]] : flat(value, `${path}${key}.`),
    );
  return new Map(flat(JSON.parse(readFileSync(`locales/${file}`, "utf8")), ""));
}

const plural = /_(zero|one|two|few|many|other)$/;
const marks = (text: string) => [...new Set(text.match(/\{\{.*?\}\}|<\/?b>/g))].sort();
const english = read("en.json");

test("a translation has only English's keys and placeholders, and the plural forms of its language", () => {
  const wrong: string[] = [];
  const files = readdirSync("locales", { recursive: true });
  assert.ok(files.length > 1 && english.size > 1000);
  for (const file of files) {
    const forms: string[] = new Intl.PluralRules(file.replace(".json", "")).resolvedOptions().pluralCategories;
    const texts = read(file);
    for (const [key, text] of texts) {
      if (text === "") continue;
      const [, form] = plural.exec(key) ?? [];
      const source = english.get(key.replace(plural, "_other"));
      // A plural form may say its number in words.
      const needed = (of: string) => String(marks(of).filter((mark) => !form || mark !== "{{count}}"));
      if (source === undefined) wrong.push(`${file}: ${key} is not in English`);
      else if (needed(text) !== needed(source)) wrong.push(`${file}: ${key} has other placeholders`);
      else if (form && !forms.includes(form)) wrong.push(`${file}: ${key} is no plural form there`);
    }
  }
  assert.deepEqual(wrong, []);
});

test("every section of the catalogue is used", () => {
  const files = readdirSync("src", { recursive: true }).filter((file) => /\.tsx?$/.test(file));
  const code = files.map((file) => readFileSync(`src/${file}`, "utf8")).join("\n");
  const sections = new Set([...english.keys()].map((key) => key.split(".")[0]));
  assert.deepEqual(
    [...sections].filter((name) => !code.includes(`from "strings/${name}"`)),
    [],
  );
});
