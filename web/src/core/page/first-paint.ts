export let markFirstPaint = (): void => {};

/** Resolves when the first screen is painted. Work that can wait leaves the CPU and the network to that screen. */
export const firstPaint = new Promise<void>((resolve) => {
  markFirstPaint = resolve;
});
