/**
 * Keeps keys from every handler of the page while a Japanese, Chinese or Korean word is being composed: Enter then confirms the word, arrows
 * choose another, Escape drops it. Safari ends the composition before it tells of the key, and leaves only the code 229.
 */
export function leaveKeysToInputMethod(): void {
  const hold = (event: KeyboardEvent) => {
    if (event.isComposing || event.keyCode === 229) event.stopPropagation();
  };
  addEventListener("keydown", hold, { capture: true });
}
