import assert from "node:assert/strict";
import test from "node:test";
import { compactItems, foldRare, type MenuItem, type MenuItems, rare } from "./menu-items";

const item = (label: string, danger = false): MenuItem => ({ label, danger, run() {} });
const labels = (items: MenuItems) =>
  compactItems(items)
    .map((one) => (one === "separator" ? "|" : one.label))
    .join(" ");

function pages(...items: MenuItems): string[] {
  const { common, folded } = foldRare(items, item("More"));
  return [labels(common), labels(folded)];
}

test("rare items leave the first page, and More stands above the dangerous ones", () => {
  const [reply, remove] = [item("Reply"), item("Delete", true)];
  assert.deepEqual(pages(reply, ...rare(item("Date")), "separator", ...rare(item("ID"), false), "separator", remove), [
    "Reply More | Delete",
    "Date | ID",
  ]);
  assert.deepEqual(pages(reply, ...rare(item("ID"))), ["Reply More", "ID"]);
  assert.deepEqual(pages(reply, ...rare(false), "separator", remove), ["Reply | Delete", ""]);
});
