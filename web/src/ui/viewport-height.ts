/** The minimum height of a keyboard; less is a bar of the browser. */
const keyboard = 120;

/**
 * Makes the page as high as what can be seen of it. iOS lays its keyboard over the page and scrolls the whole of it up; other browsers make the
 * page smaller by themselves (`interactive-widget` in index.html), and nothing is done there.
 */
export function keepSeenHeight(): void {
  const view = window.visualViewport;
  if (!view) return;
  const look = () => {
    // Who has zoomed in sees a part, and wants it so.
    const isCovered = view.scale < 1.01 && window.innerHeight - view.height > keyboard;
    const { style } = document.documentElement;
    if (isCovered) {
      style.setProperty("--seen-height", `${view.height}px`);
      window.scrollTo(0, 0);
    } else style.removeProperty("--seen-height");
  };
  view.addEventListener("resize", look);
}
