const margin = 12;

const innerTop = (element: Element) => element.getBoundingClientRect().top + element.clientTop;

/** A ref for a list of suggestions. It opens on the side of its field that has more room, and is no higher than that room. */
export function fitList(list: HTMLElement | null): (() => void) | undefined {
  const field = list?.offsetParent;
  if (!list || !field) return undefined;
  const clipping: Element[] = [];
  for (let parent = field.parentElement; parent; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflowY !== "visible") clipping.push(parent);
  }
  const fit = () => {
    const { top, bottom } = field.getBoundingClientRect();
    const above = top - Math.max(0, ...clipping.map(innerTop));
    const below = Math.min(innerHeight, ...clipping.map((parent) => innerTop(parent) + parent.clientHeight)) - bottom;
    list.toggleAttribute("data-below", below > above);
    list.style.setProperty("--room", `${Math.max(above, below) - margin}px`);
  };
  fit();
  const observer = new ResizeObserver(fit);
  for (const element of [field, ...clipping]) observer.observe(element);
  return () => observer.disconnect();
}
