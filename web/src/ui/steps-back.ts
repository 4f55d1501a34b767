/**
 * How far to go back in the history to get from one path to another. `before` lists the earlier entries, the nearest first.
 * If `to` is not among them, this skips the pages below it, and the entry that is reached has to be replaced.
 */
export function stepsBack(before: readonly string[], from: string, to: string): number {
  let steps = before.indexOf(to) + 1;
  const isSkipped = steps ? (path = "") => path === to : (path = "") => path === from || path.startsWith(`${to}/`);
  while (isSkipped(before[steps])) steps += 1;
  return steps;
}
