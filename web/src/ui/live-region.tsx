import type { ReactNode } from "react";

/** An ARIA live region. Render it empty first, so that screen readers announce what appears in it. */
export function LiveRegion({ className, children }: { className?: string; children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: an output belongs to a form, and holds no blocks
    <div role="status" className={className}>
      {children}
    </div>
  );
}
