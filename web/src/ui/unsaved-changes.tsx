import { useLayoutEffect, useRef } from "react";
import { editStrings } from "strings/edit";
import { getStrings } from "../core/i18n/strings";
import { ConfirmDialog } from "./dialog";
import { openDialog } from "./dialog-host";
import { setNavigationGuard } from "./router";

/** For each form on screen that has unsaved changes, the function that resets it. */
const changedForms = new Set<() => void>();

const askBeforeUnload = (event: BeforeUnloadEvent) => event.preventDefault();

function updateGuards(): void {
  const isChanged = changedForms.size > 0;
  setNavigationGuard(isChanged ? confirmDiscard : undefined);
  if (isChanged) addEventListener("beforeunload", askBeforeUnload);
  else removeEventListener("beforeunload", askBeforeUnload);
}

/** While a form has changes, every way of leaving its page asks first. */
export function useUnsavedChanges(isChanged: boolean, reset: () => void): void {
  const latest = useRef(reset);
  latest.current = reset;
  useLayoutEffect(() => {
    if (!isChanged) return;
    const form = () => latest.current();
    changedForms.add(form);
    updateGuards();
    return () => {
      changedForms.delete(form);
      updateGuards();
    };
  }, [isChanged]);
}

/** Resets the forms on screen without asking, as when their subject is deleted. */
export function discardChanges(): void {
  for (const reset of changedForms) reset();
  changedForms.clear();
  updateGuards();
}

/** Calls `leave` at once if nothing is unsaved, and otherwise when the person agrees to lose it. */
export function confirmDiscard(leave: () => unknown): void {
  const discard = () => {
    discardChanges();
    leave();
  };
  if (changedForms.size === 0) leave();
  else askToDiscard(discard);
}

/** Returns the `onClose` for a dialog's form: it asks first if `values` are no longer what they were at its opening. */
export function useConfirmedClose(values: unknown, close: () => void): () => void {
  const now = JSON.stringify(values);
  const isChanged = useRef(now).current !== now;
  useUnsavedChanges(isChanged, close);
  return isChanged ? () => askToDiscard(close) : close;
}

let closeQuestion: (() => void) | undefined;

function askToDiscard(discard: () => void): void {
  const t = getStrings(editStrings);
  // Back can be pressed again while the question is open.
  closeQuestion?.();
  openDialog((close) => {
    closeQuestion = close;
    return (
      <ConfirmDialog title={t.discardTitle} confirmLabel={t.discard} danger onConfirm={discard} onClose={close}>
        <p>{t.discardText}</p>
      </ConfirmDialog>
    );
  });
}
