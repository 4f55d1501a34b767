/** Returns each row's top, followed by the total height. */
export function rowOffsets(heights: readonly number[]): number[] {
  const all = [0];
  let top = 0;
  for (const height of heights) {
    top += height;
    all.push(top);
  }
  return all;
}

/** Returns the half-open range of rows between two offsets. */
export function visibleRange(offsets: readonly number[], from: number, to: number): [number, number] {
  const count = offsets.length - 1;
  const behind = (height: number) => {
    let low = 0;
    let high = count;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((offsets[middle + 1] ?? 0) <= height) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  return [behind(from), Math.min(count, behind(to) + 1)];
}
