import { copyWords } from "words/copy";
import { words } from "../core/i18n/strings";
import { toast } from "./toast";

/** Puts a text into the clipboard and says so. Browsers give it away on HTTPS and localhost only; elsewhere the old way does it. */
export async function copy(text: string, done: string): Promise<void> {
  try {
    if (navigator.clipboard) await navigator.clipboard.writeText(text);
    else if (!copyBySelection(text)) throw new Error("no way to the clipboard");
    toast(done);
  } catch {
    toast(`${words(copyWords).failed}: ${text}`);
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
