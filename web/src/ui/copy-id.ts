import { copyIdStrings } from "strings/copyId";
import { getStrings } from "../core/i18n/strings";
import { copyToClipboard } from "./copy";
import type { MenuItem } from "./menu";

/** The menu item that copies an id, which bots' settings ask for. */
export function copyIdItem(id: string): MenuItem {
  const t = getStrings(copyIdStrings);
  return { label: t.label, icon: "code", rare: true, run: () => copyToClipboard(id, t.copied) };
}
