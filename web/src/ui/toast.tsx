import { useLayoutEffect, useRef } from "react";
import { uiStrings } from "strings/ui";
import { errorMessage } from "../core/i18n/error-messages";
import { getStrings } from "../core/i18n/strings";
import { Cell } from "../core/reactive";
import { Icon } from "./icon";
import { useStrings } from "./strings";
import { useValue } from "./value";

interface Toast {
  readonly key: number;
  readonly text: string;
  readonly action: { label: string; run(): unknown; endsOnInput?: boolean } | undefined;
}

const toasts = new Cell<readonly Toast[]>([]);
const maxToasts = 3;
let last = 0;

/** Shows a short message with an optional action. It disappears after 5 seconds, or 12 with an action. */
export function toast(text: string, action?: Toast["action"]): void {
  last += 1;
  const key = last;
  toasts.update((all) => [...all.filter((other) => other.text !== text), { key, text, action }].slice(-maxToasts));
  setTimeout(() => dismiss(key), action ? 12_000 : 5_000);
}

function dismiss(key: number): void {
  toasts.update((all) => all.filter((one) => one.key !== key));
}

export function clearToasts(): void {
  toasts.set([]);
}

/** Counts the actions, and the changes of all form fields. */
let edits = 0;

function withdrawRetries({ type, target }: Event): void {
  if (!(target instanceof Element) || target.closest(".toast")) return;
  // React takes a checkbox's click for its change, so its `input` event comes after the action has begun.
  if (target.matches("[type=checkbox], [type=radio]") === (type === "click")) edits += 1;
  if (toasts.get().some(({ action }) => action?.endsOnInput))
    toasts.update((all) => all.map((one) => (one.action?.endsOnInput ? { ...one, action: undefined } : one)));
}

/**
 * Runs an action and returns whether it succeeded. On failure a toast shows `failed`, the reason and a retry button.
 *
 * A retry repeats the old choices, which the person may have taken back. So the button goes at their next click or edit, and is
 * left out if they have edited a field or begun another action meanwhile. `keepsRetry` is for a retry that holds the only copy of a text.
 */
export async function tryOrToast(
  failed: string,
  run: () => Promise<unknown>,
  { keepsRetry = false } = {},
): Promise<boolean> {
  edits += 1;
  const editsBefore = edits;
  try {
    await run();
    return true;
  } catch (error) {
    const retry = {
      label: getStrings(uiStrings).again,
      run: () => tryOrToast(failed, run, { keepsRetry }),
      endsOnInput: !keepsRetry,
    };
    toast(`${failed}: ${errorMessage(error)}`, keepsRetry || edits === editsBefore ? retry : undefined);
    return false;
  }
}

/** Where toasts show. Dialogs have a place of their own, because the page behind them cannot be pressed. */
export function Toasts() {
  const shown = useValue(() => toasts.get(), []);
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const region = element.current;
    if (!region || shown.length === 0) return;
    // Shown anew, it lies over whatever opened since.
    region.hidePopover();
    region.showPopover();
  }, [shown]);
  useLayoutEffect(() => {
    const listening = new AbortController();
    for (const type of ["click", "input"])
      document.addEventListener(type, withdrawRetries, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, []);
  const isBehindDialog = useValue(() => openDialogs.get() > 0, []);
  return (
    <div ref={element} popover="manual" className="toasts" hidden={isBehindDialog}>
      <ToastList shown={shown} />
    </div>
  );
}

const openDialogs = new Cell(0);

export function DialogToasts() {
  useLayoutEffect(() => {
    openDialogs.update((count) => count + 1);
    return () => openDialogs.update((count) => count - 1);
  }, []);
  const shown = useValue(() => toasts.get(), []);
  return (
    <div className="toasts">
      <ToastList shown={shown} />
    </div>
  );
}

function ToastList({ shown }: { shown: readonly Toast[] }) {
  const all = useStrings(uiStrings);
  return (
    // biome-ignore lint/a11y/useSemanticElements: an output belongs to a form, and holds no blocks
    <div role="status" aria-label={all.notices}>
      {shown.map(({ key, text, action }) => (
        <div className="toast" key={key}>
          <span>{text}</span>
          {action && (
            <button
              type="button"
              onClick={() => {
                dismiss(key);
                action.run();
              }}
            >
              {action.label}
            </button>
          )}
          <button type="button" aria-label={all.close} onClick={() => dismiss(key)}>
            <Icon name="close" />
          </button>
        </div>
      ))}
    </div>
  );
}
