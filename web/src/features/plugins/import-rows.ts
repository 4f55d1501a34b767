/** Turns a file's table into what a plugin imports. The first wrong cell throws a `FileProblem`. */
import type { Id } from "../../core/model/types";
import { FileProblem, type Place, readTable, simplified } from "./table";
import { formValues, type Setting, type Value, type Values } from "./values";

/** Further names of columns, by their keys. */
type Names = Readonly<Record<string, readonly string[]>>;

export interface MemberNumber {
  id: Id;
  name: string;
  value: number;
}

export function readMembers(text: string, key: string, names: Names, max: number): MemberNumber[] {
  const rows = readTable(text, [
    { names: ["user_id", "discord_id", "member_id", "id"], required: true },
    { names: [key, ...namesOf(names, key)], required: true },
    { names: ["username", "name"], required: false },
  ]);
  const members = rows.map(({ place, cells: [id = "", value = "", name = ""] }) => ({
    id: readId(id, place),
    name,
    value: readNumber(value, { place, column: key }, 0, max),
  }));
  // Spreadsheets keep 15 digits. A few real ids end in zeros too.
  const rounded = members.filter(({ id }) => /^\d{15}0{2,}$/.test(id));
  const [first] = rounded;
  const row = first && rounded.length > members.length / 2 && rows[members.indexOf(first)];
  if (row) throw new FileProblem("roundedId", { place: row.place, value: first.id });
  return members;
}

/** Pages of a leaderboard overlap when it changes between them, so a member's highest number counts. */
export function withoutRepeats(members: readonly MemberNumber[]): MemberNumber[] {
  const highest = new Map<Id, MemberNumber>();
  for (const one of members) if (one.value > (highest.get(one.id)?.value ?? -1)) highest.set(one.id, one);
  return [...highest.values()];
}

const namesOf = (names: Names, key: string) => (Object.hasOwn(names, key) && names[key]) || [];

function readId(value: string, place: Place): Id {
  if (value === "") throw new FileProblem("empty", { place, column: "id" });
  // `'1` and `="1"` are how people keep a spreadsheet from rounding.
  const id = /^(?:'|="|<@!?)?([1-9]\d{9,18})[">]?$/.exec(value.normalize("NFKC"))?.[1];
  if (id && BigInt(id) < 2n ** 63n) return id;
  const isRounded = /^\d([.,]\d{1,20})?e\+?\d+$/i.test(value);
  throw new FileProblem(isRounded ? "roundedId" : "notId", { place, value });
}

/** The number is whole, so "1.234" and "1,234" can only have a thousands separator. */
const wholeNumber = /^(-?)(\d{1,16}|[1-9]\d{0,2}([ .,'’])(?:\d{2,3}\3){0,4}\d{3})(?:[.,]0{1,2})?$/;

function readNumber(value: string, cell: { place: Place; column: string }, min: number, max: number): number {
  if (value === "") throw new FileProblem("empty", cell);
  const [, sign, digits] = wholeNumber.exec(value.normalize("NFKC")) ?? [];
  const number = Number(`${sign}${digits?.replace(/\D/g, "")}`);
  if (number >= min && number <= max) return number;
  throw new FileProblem("notNumber", { ...cell, value, limit: `${min}–${max}` });
}

/** The file's rows for a list setting. An empty cell gives no value. */
export function readRows(text: string, { fields = [] }: Setting, names: Names): Values[] {
  const isNeeded = (field: Setting, index: number) => index === 0 || (field.required && field.default === undefined);
  const columns = fields.map((field, index) => ({
    names: [field.key, field.label, ...namesOf(names, field.key)],
    required: isNeeded(field, index),
  }));
  const seen = new Map<string, string>();
  return readTable(text, columns).flatMap(({ place, cells }) => {
    const row: Record<string, Value> = {};
    for (const [index, field] of fields.entries()) {
      const text = cells[index];
      if (text) row[field.key] = readCell(text, field, place);
      else if (isNeeded(field, index)) throw new FileProblem("empty", { place, column: field.key });
    }
    const earlier = seen.get(identity(fields, row));
    if (earlier === JSON.stringify(row)) return [];
    if (earlier) throw new FileProblem("repeated", { place, value: cells[0] ?? "" });
    seen.set(identity(fields, row), JSON.stringify(row));
    return [row];
  });
}

const switchChoices = ["true", "false", "yes", "no", "1", "0"].map((value) => ({ value, label: value }));

function readCell(value: string, field: Setting, place: Place): Value {
  const cell = { place, column: field.key };
  const { min = Number.MIN_SAFE_INTEGER, max = Number.MAX_SAFE_INTEGER, max_length: limit = 0 } = field;
  if (field.type === "number") return readNumber(value, cell, min, max);
  if (field.type === "text") {
    if (value.length > 2 * limit || [...value].length > limit) throw new FileProblem("tooLong", { ...cell, limit });
    return value;
  }
  const choices = field.choices ?? switchChoices;
  const choice =
    choices.find((one) => one.value === value) ??
    choices.find((one) => [one.value, one.label].map(simplified).includes(simplified(value)));
  if (!choice)
    throw new FileProblem("notChoice", { ...cell, value, limit: choices.map((one) => one.value).join(", ") });
  return field.choices ? choice.value : ["true", "yes", "1"].includes(choice.value);
}

/** Rows with the same first field are the same row. */
const identity = (fields: readonly Setting[], row: Values) =>
  String(row[fields[0]?.key ?? ""] ?? "")
    .trim()
    .toLowerCase();

export interface RowChange {
  before: Values | undefined;
  after: Values;
}

/** Updates the rows that the list has already, and appends the others. So a repeated import changes nothing. */
export function mergeRows(list: Setting, present: readonly Values[], imported: readonly Values[]) {
  const { fields = [] } = list;
  // A required list starts with a blank row.
  const blank = JSON.stringify(formValues(fields, {}));
  const rows = present.filter((row) => JSON.stringify(row) !== blank);
  const places = new Map(rows.map((row, index) => [identity(fields, row), index] as const).reverse());
  const changes: RowChange[] = [];
  for (const row of imported) {
    const index = places.get(identity(fields, row)) ?? rows.length;
    const before = rows[index];
    const after = formValues(fields, { ...before, ...row });
    if (JSON.stringify(after) !== JSON.stringify(before)) changes.push({ before, after });
    rows[index] = after;
    places.set(identity(fields, row), index);
  }
  return { rows, changes };
}
