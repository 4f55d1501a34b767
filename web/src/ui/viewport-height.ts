/** A smaller loss of height is a browser bar, not a keyboard. */
const minKeyboardHeight = 120;

/**
 * Sizes the page to the visual viewport on iOS, which lays its keyboard over the page. Other browsers resize the page themselves
 * (`interactive-widget` in index.html).
 */
export function syncViewportHeight(): void {
  const view = window.visualViewport;
  if (!view) return;
  const update = () => {
    // Who has zoomed in sees a part, and wants it so.
    const isCovered = view.scale < 1.01 && window.innerHeight - view.height > minKeyboardHeight;
    const { style } = document.documentElement;
    style.setProperty("--seen-height", isCovered ? `${view.height}px` : "");
    style.setProperty("--safe-bottom", isCovered ? "0px" : "");
    if (!isCovered) return;
    document.activeElement?.scrollIntoView({ block: "nearest" });
    window.scrollTo(0, 0);
  };
  view.addEventListener("resize", update);
}
