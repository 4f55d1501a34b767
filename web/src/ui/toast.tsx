import { useLayoutEffect, useRef } from "react";
import { uiWords } from "words/ui";
import { reason } from "../core/i18n/error-messages";
import { words } from "../core/i18n/strings";
import { Cell } from "../core/reactive";
import { Icon } from "./icon";
import { useWords } from "./strings";
import { useValue } from "./value";

interface Toast {
  readonly key: number;
  readonly text: string;
  readonly action: { label: string; run(): unknown } | undefined;
}

const toasts = new Cell<readonly Toast[]>([]);
/** At most so many at once; the oldest goes first. */
const most = 3;
let last = 0;

/** Says in a line what has happened, with one thing that can be done about it. It goes after some seconds, later when it can be pressed. */
export function toast(text: string, action?: { label: string; run(): unknown }): void {
  last += 1;
  const key = last;
  toasts.update((all) => [...all.filter((other) => other.text !== text), { key, text, action }].slice(-most));
  setTimeout(() => dismiss(key), action ? 12_000 : 5_000);
}

function dismiss(key: number): void {
  toasts.update((all) => all.filter((one) => one.key !== key));
}

/**
 * Runs what a person asked for. If it fails, a toast says what did not work and why, and offers another try. Answers whether it worked.
 * `failed` is a sentence without its end: "Could not create the channel".
 */
export async function attempt(failed: string, run: () => Promise<unknown>): Promise<boolean> {
  try {
    await run();
    return true;
  } catch (error) {
    toast(`${failed}: ${reason(error)}`, { label: words(uiWords).again, run: () => attempt(failed, run) });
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
  return (
    <div ref={element} popover="manual" className="toasts">
      <ToastList shown={shown} />
    </div>
  );
}

export function ToastsHere() {
  const shown = useValue(() => toasts.get(), []);
  return (
    <div className="toasts">
      <ToastList shown={shown} />
    </div>
  );
}

function ToastList({ shown }: { shown: readonly Toast[] }) {
  const all = useWords(uiWords);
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
