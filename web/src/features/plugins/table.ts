/** Reads tables from CSV files as spreadsheets save them, and from JSON lists of objects. */

export const maxFileBytes = 100_000_000;
export const maxRows = 200_000;
/** What a person can choose from, by the labels of `TextDecoder`. */
export const encodings = [
  { value: "utf-8", label: "UTF-8" },
  { value: "windows-1252", label: "Windows-1252" },
  { value: "utf-16le", label: "UTF-16" },
  { value: "utf-16be", label: "UTF-16 BE" },
];
/** How many rows, such as a title, may stand above the header. */
const maxTitleRows = 20;

/** A line of a CSV file or an entry of a JSON list, from 1. */
export type Place = { line: number } | { entry: number };

type ProblemKind =
  | "tooLarge"
  | "notText"
  | "notJson"
  | "noRows"
  | "tooManyRows"
  | "noHeader"
  | "twoColumns"
  | "quote"
  | "extraCells"
  | "empty"
  | "notId"
  | "roundedId"
  | "notNumber"
  | "tooLong"
  | "notChoice"
  | "repeated";

/** Why a file is refused. `kind` names the text that explains it. */
export class FileProblem extends Error {
  constructor(
    readonly kind: ProblemKind,
    readonly details: { place?: Place; column?: string; value?: string; limit?: string | number } = {},
  ) {
    super(kind);
  }
}

export interface Column {
  /** What a file may call it. If it has several of these, the earliest name counts. */
  names: readonly string[];
  required: boolean;
}

export interface Row {
  place: Place;
  /** One for each wanted column, without white space around it. */
  cells: string[];
}

/** Returns at least one row, or throws a `FileProblem`. */
export function readTable(text: string, columns: readonly Column[]): Row[] {
  const rows: Row[] = [];
  for (const row of /^\s*(\{|\[\s*[[{\]])/.test(text) ? jsonRows(text, columns) : csvRows(text, columns)) {
    if (rows.push(row) > maxRows) throw new FileProblem("tooManyRows", { limit: maxRows });
  }
  if (rows.length === 0) throw new FileProblem("noRows");
  return rows;
}

/** A file's text with line feeds. Throws a `FileProblem` if it is not text in that encoding. */
export function decode(bytes: Uint8Array, encoding: string): string {
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new FileProblem("notText");
  }
  if (text.includes("\0")) throw new FileProblem("notText");
  return text.replace(/\r\n?/g, "\n");
}

/** "User ID", "user_id" and "userId" are the same name. */
export const simplified = (name: string) => name.toLowerCase().replace(/[\s_'\u200b-]/g, "");

/** For each column its index in `header`, or -1. */
function indexes(header: readonly string[], columns: readonly Column[]): number[] {
  const names = header.map(simplified);
  return columns.map((column) => column.names.map((one) => names.indexOf(simplified(one))).find((i) => i >= 0) ?? -1);
}

interface CsvRecord {
  line: number;
  cells: string[];
  /** A quote is not closed, or text follows it. */
  isBroken: boolean;
}

/** The records of RFC 4180, except empty ones. */
function* records(text: string, separator: string): Generator<CsvRecord> {
  let at = 0;
  let line = 1;
  const skipSpaces = () => {
    while (text[at] === " ") at++;
  };
  while (at < text.length) {
    const record: CsvRecord = { line, cells: [], isBroken: false };
    do {
      skipSpaces();
      let quoted: string | undefined;
      if (text[at] === '"') {
        let end = text.indexOf('"', at + 1);
        while (end >= 0 && text[end + 1] === '"') end = text.indexOf('"', end + 2);
        record.isBroken ||= end < 0;
        quoted = text.slice(at + 1, end < 0 ? at : end).replaceAll('""', '"');
        for (const character of quoted) if (character === "\n") line++;
        at = Math.max(at, end) + 1;
        skipSpaces();
      }
      const start = at;
      while (at < text.length && text[at] !== separator && text[at] !== "\n") at++;
      record.isBroken ||= quoted !== undefined && at > start;
      record.cells.push((quoted ?? text.slice(start, at)).trim());
    } while (text[at++] === separator && record.cells.length < maxRows);
    line++;
    if (record.isBroken || record.cells.some(Boolean)) yield record;
  }
}

function* csvRows(text: string, columns: readonly Column[]): Generator<Row> {
  // The separator is the one with which a header appears.
  for (const separator of [",", ";", "\t", "|"]) {
    const rest = records(text, separator);
    for (let count = 0; count <= maxTitleRows; count++) {
      const next = rest.next();
      if (next.done) break;
      const found = indexes(next.value.cells, columns);
      if (columns.every(({ required }, i) => !required || found[i] !== -1))
        return yield* rowsBelow(next.value, found, rest);
    }
  }
  const needed = columns.filter(({ required }) => required).map(({ names }) => names[0]);
  throw new FileProblem("noHeader", { column: needed.join(", ") });
}

function* rowsBelow(header: CsvRecord, found: readonly number[], rest: Iterable<CsvRecord>): Generator<Row> {
  const names = header.cells.map(simplified);
  const twice = found.find((index) => index >= 0 && names.lastIndexOf(names[index] ?? "") !== index);
  if (twice !== undefined)
    throw new FileProblem("twoColumns", { place: { line: header.line }, column: header.cells[twice] ?? "" });
  let width = names.length;
  while (names[width - 1] === "") width--;
  for (const { line, cells, isBroken } of rest) {
    const place = { line };
    if (isBroken) throw new FileProblem("quote", { place });
    if (cells.slice(width).some(Boolean)) throw new FileProblem("extraCells", { place });
    // Files that were joined repeat the header.
    if (found.every((index) => cells[index] === header.cells[index])) continue;
    yield { place, cells: found.map((index) => cells[index] ?? "") };
  }
}

function* jsonRows(text: string, columns: readonly Column[]): Generator<Row> {
  let parsed: unknown;
  try {
    // As numbers, ids would lose their last digits.
    parsed = JSON.parse(text.replace(/("\w{0,20}id"\s*:\s*)(\d+)(?=\s*[,}])/gi, '$1"$2"'));
  } catch (error) {
    throw new FileProblem("notJson", { value: (error as Error).message });
  }
  // MEE6 has pages with a list of `players`, and its exporters make lists of those pages or of their lists.
  const entries = [parsed].flat(3).flatMap((one) => (one as { players?: unknown } | null)?.players ?? one);
  for (const [index, entry] of entries.entries()) {
    const values: unknown[] = Object.values(entry ?? {});
    const cells = indexes(Object.keys(entry ?? {}), columns).map((at) => values[at] ?? "");
    // A fraction must not be taken for a number with a thousands separator.
    const cell = (value: unknown) =>
      typeof value === "string" ? value.trim() : JSON.stringify(value).replace(/^\d+\.\d{3}$/, "$&0");
    yield { place: { entry: index + 1 }, cells: cells.map(cell) };
  }
}
