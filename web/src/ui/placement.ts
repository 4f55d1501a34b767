/** A popover's side relative to its anchor. */
export type Placement = "above" | "below" | "start" | "end" | "beside";

export interface Rect {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

const gap = 6;
const margin = 8;

/**
 * The left and top of a floating thing of the given size: on the wanted side when there is room, else on the opposite one, and always
 * within the window.
 *
 * - `above`, `below`: in the middle of the box's width.
 * - `start`, `end`: below the box, in line with the edge where writing starts or ends.
 * - `beside`: after the box in the line of writing, in line with its top.
 */
export function computePosition(
  size: { width: number; height: number },
  box: Rect,
  side: Placement,
  space: { width: number; height: number },
  rightToLeft = false,
): { left: number; top: number } {
  const right = box.left + box.width;
  const bottom = box.top + box.height;
  const within = (value: number, length: number, whole: number) =>
    Math.max(margin, Math.min(value, whole - length - margin));
  const either = (first: number, second: number, length: number, whole: number) => {
    const fits = (value: number) => value >= margin && value + length <= whole - margin;
    return within(fits(first) || !fits(second) ? first : second, length, whole);
  };
  const before = box.left - gap - size.width;
  const after = right + gap;
  if (side === "beside") {
    return {
      left: rightToLeft
        ? either(before, after, size.width, space.width)
        : either(after, before, size.width, space.width),
      top: within(box.top, size.height, space.height),
    };
  }
  const over = box.top - gap - size.height;
  const under = bottom + gap;
  const top =
    side === "above" ? either(over, under, size.height, space.height) : either(under, over, size.height, space.height);
  const middle = box.left + (box.width - size.width) / 2;
  const leftEdge = (side === "start") !== rightToLeft;
  const left = side === "above" || side === "below" ? middle : leftEdge ? box.left : right - size.width;
  return { left: within(left, size.width, space.width), top };
}

export function positionElement(element: HTMLElement, box: Rect, side: Placement): void {
  const root = document.documentElement;
  const style = getComputedStyle(root);
  const inset = (edge: string) => Number.parseFloat(style.getPropertyValue(`--safe-${edge}`)) || 0;
  const [left, top] = [inset("left"), inset("top")];
  const height = Number.parseFloat(root.style.getPropertyValue("--seen-height")) || innerHeight;
  const space = { width: root.clientWidth - left - inset("right"), height: height - top - inset("bottom") };
  const size = { width: element.offsetWidth, height: element.offsetHeight };
  const anchor = { left: box.left - left, top: box.top - top, width: box.width, height: box.height };
  const at = computePosition(size, anchor, side, space, root.dir === "rtl");
  element.style.left = `${Math.round(at.left + left)}px`;
  element.style.top = `${Math.round(at.top + top)}px`;
}
