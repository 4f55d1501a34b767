/** Props that give a control an accessible name and a tooltip. `shortcut` is written as "Ctrl+K". */
export function tooltip(label: string, shortcut?: string) {
  return {
    "aria-label": label,
    "aria-keyshortcuts": shortcut?.replace("Ctrl", "Control"),
    "data-tip": label,
    "data-keys": shortcut,
  };
}
