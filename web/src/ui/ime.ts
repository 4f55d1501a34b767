/**
 * Stops key events during IME composition, where Enter, arrows and Escape belong to the input method. Safari ends the composition before
 * the key event, and leaves only code 229.
 */
export function ignoreKeysWhileComposing(): void {
  const hold = (event: KeyboardEvent) => {
    if (event.isComposing || event.keyCode === 229) event.stopPropagation();
  };
  addEventListener("keydown", hold, { capture: true });
}
