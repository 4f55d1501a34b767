// Settings for rollup: joins all that the first page needs into one file. esbuild puts what two parts of the client share into a file of its
// own, which with many parts makes many small files, and these pack badly.
const entry = ".cache/parts/assets/main.js";

export default {
  input: entry,
  // esbuild has dropped what nobody uses.
  treeshake: false,
  output: {
    dir: ".cache/merged",
    entryFileNames: "[name]-[hash].js",
    chunkFileNames: "[name]-[hash].js",
    manualChunks(id, { getModuleInfo, getModuleIds }) {
      first ??= reachable(
        [...getModuleIds()].find((name) => name.endsWith(entry)),
        getModuleInfo,
      );
      return first.has(id) ? "main" : undefined;
    },
  },
};

/** The modules that the page imports before it runs. */
let first;

function reachable(from, getModuleInfo) {
  const found = new Set([from]);
  for (const id of found) for (const next of getModuleInfo(id).importedIds) found.add(next);
  return found;
}
