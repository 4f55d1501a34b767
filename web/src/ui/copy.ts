import { copyStrings } from "strings/copy";
import { getStrings } from "../core/i18n/strings";
import { toast } from "./toast";

/** Copies a text and shows a toast. The Clipboard API needs HTTPS or localhost; elsewhere `execCommand` does it. */
export async function copyToClipboard(text: string, done: string): Promise<void> {
  try {
    if (navigator.clipboard) await navigator.clipboard.writeText(text);
    else if (!copyBySelection(text)) throw new Error("no way to the clipboard");
    toast(done);
  } catch {
    toast(`${getStrings(copyStrings).failed}: ${text}`);
  }
}

function copyBySelection(text: string): boolean {
  const field = document.createElement("textarea");
  field.value = text;
  field.className = "hidden";
  const before = document.activeElement;
  // Within a dialog only what belongs to it can be selected.
  (document.querySelector("dialog:modal") ?? document.body).append(field);
  field.select();
  const done = document.execCommand("copy");
  field.remove();
  if (before instanceof HTMLElement) before.focus({ preventScroll: true });
  return done;
}
