/** Says that the first screen is drawn. */
export let settle = (): void => {};

/** Ends when the first screen is drawn. Work that can wait does so, and leaves the processor and the network to that screen. */
export const settled = new Promise<void>((done) => {
  settle = done;
});
