/** Attributes that name a control: for screen readers, and in a tip under the pointer. `shortcut` as people read it: "Ctrl+K". */
export function tip(label: string, shortcut?: string) {
  return {
    "aria-label": label,
    "aria-keyshortcuts": shortcut?.replace("Ctrl", "Control"),
    "data-tip": label,
    "data-keys": shortcut,
  };
}
