import { type KeyboardEvent, type ReactNode, useId } from "react";

interface TabsProps<V extends string> {
  /** The name of the choice that the tabs offer. */
  label: string;
  value: V;
  tabs: readonly { value: V; label: ReactNode; count?: number }[];
  onChange(value: V): void;
  /** The content of the open tab. */
  children: ReactNode;
}

/** A few views of one thing, of which one is open. */
export function Tabs<V extends string>({ label, value, tabs, onChange, children }: TabsProps<V>) {
  const id = useId();
  const step = (event: KeyboardEvent<HTMLDivElement>) => {
    const isTurned = getComputedStyle(event.currentTarget).direction === "rtl";
    const forward = isTurned ? "ArrowLeft" : "ArrowRight";
    const backward = isTurned ? "ArrowRight" : "ArrowLeft";
    const by = event.key === forward ? 1 : event.key === backward ? -1 : 0;
    const now = tabs.findIndex((tab) => tab.value === value);
    const next = tabs[(now + by + tabs.length) % tabs.length];
    if (!by || !next) return;
    event.preventDefault();
    onChange(next.value);
    event.currentTarget.querySelectorAll<HTMLElement>("button")[tabs.indexOf(next)]?.focus();
  };
  return (
    <>
      <div className="tabs" role="tablist" aria-label={label} tabIndex={-1} onKeyDown={step}>
        {tabs.map((tab) => (
          <button
            key={tab.value}
            type="button"
            role="tab"
            id={`${id}${tab.value}`}
            aria-selected={tab.value === value}
            aria-controls={`${id}panel`}
            tabIndex={tab.value === value ? 0 : -1}
            onClick={() => onChange(tab.value)}
          >
            {tab.label}
            {Boolean(tab.count) && <span className="count">{tab.count}</span>}
          </button>
        ))}
      </div>
      <div className="tab-panel" role="tabpanel" id={`${id}panel`} aria-labelledby={`${id}${value}`}>
        {children}
      </div>
    </>
  );
}
