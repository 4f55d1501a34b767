import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";

/** The features that display a message, each of which may use those before it. The first three are for every feature. */
const ofMessages = [
  "markdown",
  "emoji",
  "files",
  "composer",
  "messages",
  "pins",
  "threads",
  "forums",
  "scheduled",
  "direct",
  "message-requests",
];
const forAll = [
  ...ofMessages.slice(0, 3),
  "access-preview",
  "avatars",
  "category-sync",
  "log-out",
  "members",
  "message-card",
  "restore-note",
  "slots",
];
/** The parts of core/ that ui/ may use: the reactive values, the person's language, and the query cache. */
const forUi = /^core\/(reactive|i18n|query)\b/;

/** Whether a file may import another, or a library; both files as paths below src/. */
function mayImport(from: string, to: string): boolean {
  const [place, room = ""] = from.split("/");
  if (/^(react|react-dom)\b/.test(to)) return place !== "core" && place !== "worker";
  if (to.startsWith("strings/")) return place !== "worker";
  if (to === "emoji-names") return room === "emoji";
  if (to === "qrcode-generator") return room === "settings";
  if (/^(test\/|node:)/.test(to)) return from.endsWith(".test.ts");
  const [target, other = ""] = to.split("/");
  if (place === "app") return true;
  if (target === "core") return place !== "ui" || forUi.test(to);
  if (target === "ui") return place === "ui" || place === "features";
  if (target !== "features") return target === place;
  const isBefore = ofMessages.includes(room) && ofMessages.indexOf(other) < ofMessages.indexOf(room);
  return place === "features" && (other === room || forAll.includes(other) || (isBefore && ofMessages.includes(other)));
}

/** The path that an import names, from the file that has it. */
function resolve(from: string, path: string): string {
  const parts = from.split("/").slice(0, -1);
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== ".") parts.push(part);
  }
  return parts.join("/");
}

test("imports go one way", () => {
  const wrong: string[] = [];
  const files = readdirSync("src", { recursive: true }).filter((name) => /\.tsx?$/.test(name));
  assert.ok(files.length > 50);
  for (const file of files) {
    for (const [, path = ""] of readFileSync(`src/${file}`, "utf8").matchAll(/\b(?:from |import[ (])"([^"]+)"/g)) {
      const to = path.startsWith(".") ? resolve(file, path) : path;
      if (!mayImport(file, to)) wrong.push(`${file} imports ${path}`);
    }
  }
  assert.deepEqual(wrong, []);
});

test("a wrong direction is seen", () => {
  const pairs: [string, string, boolean][] = [
    ["features/pins/view.tsx", "features/messages/row", true],
    ["features/messages/row.tsx", "features/pins/view", false],
    ["features/guilds/rail.tsx", "features/emoji/picker", true],
    ["features/guilds/rail.tsx", "features/friends/list", false],
    ["core/client.ts", "ui/value", false],
    ["ui/value.ts", "core/reactive", true],
    ["ui/value.ts", "core/start", false],
    ["worker/sw.ts", "core/model/ids", true],
    ["features/start/start.tsx", "app/main", false],
    ["core/client.ts", "react", false],
    ["core/client.ts", "node:fs", false],
    ["core/client.test.ts", "test/random", true],
  ];
  for (const [from, to, may] of pairs) assert.equal(mayImport(from, to), may, `${from} → ${to}`);
});
