import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import { mergeRows, readMembers, readRows, withoutRepeats } from "./import-rows";
import { decode, FileProblem, maxRows, readTable } from "./table";
import type { Setting } from "./values";

const utf8 = (text: string) => new TextEncoder().encode(text);
const units = (text: string) => text.split("").map((one) => one.charCodeAt(0));
const utf16 = (text: string) => new Uint8Array(Uint16Array.from(units(text)).buffer);
const members = (file: string | Uint8Array, encoding = "utf-8") =>
  readMembers(decode(typeof file === "string" ? utf8(file) : file, encoding), "xp", { xp: ["experience"] }, 1e9);
const id = "412345678901234567";
const commands = {
  key: "commands",
  type: "list",
  label: "Commands",
  required: true,
  fields: [
    { key: "trigger", type: "text", label: "Command", required: true, max_length: 10 },
    {
      key: "match",
      type: "choice",
      label: "When",
      default: "a",
      choices: ["a", "b"].map((v) => ({ value: v, label: v })),
    },
    { key: "response", type: "text", label: "Response", required: true, max_length: 10 },
  ],
} as Setting;
const rows = (text: string) => readRows(text, commands, {});

function refusal(read: () => unknown): string {
  try {
    read();
  } catch (problem) {
    if (!(problem instanceof FileProblem)) throw problem;
    return [problem.kind, ...Object.values(problem.details.place ?? {})].join(" ");
  }
  return "accepted";
}

test("a leaderboard gives the same numbers however it was saved", () => {
  const csv = `id,username,xp\n${id},Zoë,22519\n`;
  const player = `{"guild_id": "1", "id": "${id}", "detailed_xp": [1, 2, 22519], "username": "Zoë", "xp": 22519}`;
  for (const file of [
    csv,
    `\ufeffsep=;\r\nOur levels\r\n;;\r\nExperience;Name;User ID;\r\n22.519;Zoë;'${id};\r\n`,
    `id\tname\txp\r="${id}"\tZoë\t22\u202f519,00`,
    `id,name,xp\nid,name,xp\n${id}, "Zoë" ,"22,519"`,
    `{"page": 0, "players": [${player}], "role_rewards": []}`,
    `[{"players": [${player}]}, {"players": []}]`,
    `[[${player.replace(`"${id}"`, id)}]]`,
  ])
    assert.deepEqual(members(file), [{ id, name: "Zoë", value: 22519 }], String(file));
  for (const [file, encoding] of [
    [Uint8Array.from(units(csv)), "windows-1252"],
    [utf16(`\ufeff${csv}`), "utf-16le"],
    [Uint8Array.from(units(csv).flatMap((unit) => [0, unit])), "utf-16be"],
  ] as const) {
    assert.equal(
      refusal(() => members(file)),
      "notText",
    );
    assert.deepEqual(members(file, encoding), [{ id, name: "Zoë", value: 22519 }], encoding);
  }
  assert.deepEqual(withoutRepeats(members(`id,xp\n${id},1\n${id},9\n${id},5`)), [{ id, name: "", value: 9 }]);
});

test("a wrong leaderboard is refused with its line and the cause", () => {
  for (const [row, expected] of [
    ["4.12346E+17,5", "roundedId 2"],
    ["412345678901234000,5", "roundedId 2"],
    ["Total,5", "notId 2"],
    ["9999999999999999999,5", "notId 2"],
    [`${id},22,519`, "extraCells 2"],
    [`${id},22.5k`, "notNumber 2"],
    [`${id},1.5`, "notNumber 2"],
    [`${id},-1`, "notNumber 2"],
    [`${id},1000000001`, "notNumber 2"],
    [`${id},1000000000`, "accepted"],
    [`\n${id}`, "empty 3"],
    [`${id},"5`, "quote 2"],
    ["", "noRows"],
  ])
    assert.equal(
      refusal(() => members(`id,xp\n${row}`)),
      expected,
      row,
    );
  for (const [file, expected] of [
    [`${id},5`, "noHeader"],
    [`id,xp,XP\n${id},1,2`, "twoColumns 1"],
    ["PK\x03\x04\0", "notText"],
    ['{"players": [', "notJson"],
    [`[{"id": "${id}", "xp": 1}, {"id": "${id}", "xp": 1.234}]`, "notNumber 2"],
  ] as const)
    assert.equal(
      refusal(() => members(file)),
      expected,
      file,
    );
});

test("a table may have as many rows as its limit, and no more", () => {
  const read = (count: number) => readTable(`a\n${"1\n".repeat(count)}`, [{ names: ["a"], required: true }]);
  assert.equal(read(maxRows).length, maxRows);
  assert.equal(
    refusal(() => read(maxRows + 1)),
    "tooManyRows",
  );
});

test("imported rows update and extend a list once", () => {
  const file = rows('Command,response\n!A,"x\ny"\n!new,z\n!new,z');
  const present = [
    { trigger: "!a", match: "b", response: "old" },
    { trigger: "!kept", match: "a", response: "k" },
  ];
  const merged = mergeRows(commands, present, file);
  assert.deepEqual(merged.rows, [
    { trigger: "!A", match: "b", response: "x\ny" },
    present[1],
    { trigger: "!new", match: "a", response: "z" },
  ]);
  assert.equal(merged.changes.length, 2);
  assert.deepEqual(mergeRows(commands, merged.rows, file), { rows: merged.rows, changes: [] });
  for (const [row, expected] of [
    ['a,"1\n2",\nA,3,', "repeated 4"],
    ["a,12345678901,", "tooLong 2"],
    ["a,1,c", "notChoice 2"],
  ])
    assert.equal(
      refusal(() => rows(`trigger,response,match\n${row}`)),
      expected,
      row,
    );
});

test("any table survives being saved, and a damaged one is read or refused", () => {
  const columns = ["a", "b"].map((name) => ({ names: [name], required: true }));
  for (let seed = 1; seed <= 300; seed++) {
    const next = random(seed);
    const pick = <T>(from: readonly T[]) => from[next(from.length)] as T;
    const cell = () => Array.from({ length: next(6) }, () => pick([...'x1,;|\t"\n é語👍{'])).join("");
    const table = Array.from({ length: 1 + next(5) }, () => [`${cell()}x`, cell()]);
    const [separator, end] = [pick([",", ";", "\t", "|"]), pick(["\n", "\r\n", "\r"])];
    const quoted = (text: string) =>
      next(2) || text.includes(separator) || /["\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
    const text = [["a", "b"], ...table].map((row) => row.map(quoted).join(separator)).join("\n");
    const [encode, encoding] = pick([[utf8, "utf-8"] as const, [utf16, "utf-16le"] as const]);
    const bytes = encode(pick(["", "\ufeff"]) + text.replaceAll("\n", end));
    const expected = table.map((row) => row.map((one) => one.trim()));
    assert.deepEqual(
      readTable(decode(bytes, encoding), columns).map(({ cells }) => cells),
      expected,
      `seed ${seed}`,
    );
    for (const whole of [bytes, encode(JSON.stringify({ players: table.map(([a, b]) => ({ a, b })) }))]) {
      whole[next(whole.length)] = next(256);
      // This throws on any error but a `FileProblem`.
      refusal(() => readTable(decode(whole.subarray(0, whole.length - next(3)), encoding), columns));
    }
  }
});
