import type { IconName } from "./icon";

export interface MenuItem {
  /** Tells items apart whose labels may be equal. */
  id?: string;
  label: string;
  icon?: IconName;
  /** As people read it: "Ctrl+E". The menu shows it; whoever owns the thing listens for it. */
  shortcut?: string;
  danger?: boolean;
  /** For a choice that is on or off. */
  checked?: boolean;
  disabled?: boolean;
  /** Few people need it, so it stands under "More". */
  rare?: boolean;
  run(press: { readonly shiftKey: boolean }): void;
}

/** Items, and lines between groups of them; what is false is left out. */
export type MenuItems = readonly (MenuItem | "separator" | false | null | undefined)[];

/** Drops falsy items, and leading, trailing and repeated separators. */
export function compactItems(items: MenuItems): (MenuItem | "separator")[] {
  const kept: (MenuItem | "separator")[] = [];
  for (const item of items) {
    if (item && (item !== "separator" || (kept.length > 0 && kept.at(-1) !== "separator"))) kept.push(item);
  }
  if (kept.at(-1) === "separator") kept.pop();
  return kept;
}

/** Marks these items as rare. */
export const rare = (...items: MenuItems): MenuItems =>
  items.map((item) => item && item !== "separator" && { ...item, rare: true });

/** Splits a menu into its first page and the rare items. `more` leads to those, and stands above the dangerous items at the end. */
export function foldRare(items: MenuItems, more: MenuItem): { common: MenuItems; folded: MenuItems } {
  const all = compactItems(items);
  const folded = compactItems(all.filter((item) => item === "separator" || item.rare));
  const common = compactItems(all.filter((item) => item === "separator" || !item.rare));
  if (folded.length === 0) return { common, folded };
  const end = common.findLastIndex((item) => item !== "separator" && !item.danger) + 1;
  return { common: compactItems(common.toSpliced(end, 0, more, "separator")), folded };
}
