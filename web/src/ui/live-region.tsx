import type { ReactNode } from "react";

/** Where something is said that screen readers read out when it comes. It stands there before, empty. */
export function Said({ className, children }: { className?: string; children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: an output belongs to a form, and holds no blocks
    <div role="status" className={className}>
      {children}
    </div>
  );
}
