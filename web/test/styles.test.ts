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
