import assert from "node:assert/strict";
import test from "node:test";
import { findProblems, formValues, parseNumber, type Setting } from "./values";

const setting = (key: string, type: Setting["type"], more: Partial<Setting> = {}) => ({
  key,
  type,
  label: key,
  required: false,
  ...more,
});
const title = setting("title", "text", { default: "Roles" });
const menus = setting("menus", "list", {
  required: true,
  fields: [title, setting("roles", "list", { of: "role", required: true })],
});

test("a plugin's form starts with the defaults, and a required list with one row", () => {
  assert.deepEqual(formValues([menus, setting("on", "switch"), setting("constructor", "text", { default: "a" })], {}), {
    menus: [{ title: "Roles", roles: [] }],
    on: false,
    constructor: "a",
  });
  assert.deepEqual(formValues([title], { title: "" }), { title: "" });
});

test("values of a plugin's former version do not break its form", () => {
  assert.deepEqual(formValues([title, menus], { title: ["a"], menus: ["b"], gone: 1 }), {
    title: "",
    menus: [{ title: "Roles", roles: [] }],
  });
});

test("mistakes in a plugin's form are found by their path", () => {
  const sizes = setting("sizes", "list", { of: "number", min: 0, max: 9 });
  const values = { menus: [{ roles: ["1"] }, { roles: [] }], sizes: ["0", "-1", "１０", "1.5", " "].map(parseNumber) };
  assert.deepEqual(
    findProblems([menus, sizes], values).map(({ path, kind }) => `${path} ${kind}`),
    ["menus.1.roles required", "sizes.1 tooSmall", "sizes.2 tooLarge", "sizes.3 notNumber", "sizes.4 required"],
  );
});
