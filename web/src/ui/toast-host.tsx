import { useLayoutEffect, useRef } from "react";
import { uiStrings } from "strings/ui";
import { Cell } from "../core/reactive";
import { Icon } from "./icon";
import { useStrings } from "./strings";
import { useValue } from "./value";

interface Toast {
  readonly key: number;
  readonly text: string;
  readonly action: { label: string; run(): unknown; endsOnInput?: boolean; isAtTop?: boolean } | undefined;
}

export const toasts = new Cell<readonly Toast[]>([]);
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

const classOf = (shown: readonly Toast[]) => (shown.at(-1)?.action?.isAtTop ? "toasts at-top" : "toasts");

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
  const isBehindDialog = useValue(() => openDialogs.get() > 0, []);
  return (
    <div ref={element} popover="manual" className={classOf(shown)} hidden={isBehindDialog}>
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
    <div className={classOf(shown)}>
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
