import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";

test("the page loads every stylesheet", () => {
  const style = readFileSync("src/app/style.css", "utf8");
  const files = readdirSync("src", { recursive: true }).filter(
    (file) => file.endsWith(".css") && !file.startsWith("features/"),
  );
  const missing = files.filter((file) => file !== "app/style.css" && !style.includes(file.replace(/^app/, ".")));
  assert.deepEqual(missing, []);
});

// Chromium would restyle all that is within them for every typed letter.
test("no :has() asks about the whole page", () => {
  const files = readdirSync("src", { recursive: true }).filter((file) => file.endsWith(".css"));
  const wide = /(^|\s)(:root|html|body|\.app|\.page|\.side)(?![\w-])\S*:has\(/;
  assert.deepEqual(
    files.filter((file) => wide.test(readFileSync(`src/${file}`, "utf8"))),
    [],
  );
});
