// Settings for rollup: joins all that the first page needs into one file. esbuild puts what two parts of the client share into a file of its
// own, which with many parts makes many small files, and these pack badly.
import { readdirSync, readFileSync } from "node:fs";

const parts = ".cache/parts/assets";
const entry = `${parts}/main.js`;

export default {
  input: entry,
  // esbuild has dropped what nobody uses.
  treeshake: false,
  plugins: [
    { name: "quote-class-fields", transform: quoteClassFields },
    { name: "react-first", transform: (code, id) => (id.endsWith(entry) ? `import "./${reactPart()}";${code}` : null) },
  ],
  output: {
    dir: ".cache/merged",
    entryFileNames: "[name]-[hash].js",
    // Without esbuild's hash: a second one only lengthens every import.
    chunkFileNames: ({ name }) => `${name.replace(/-[A-Z0-9]{8}$/, "")}-[hash].js`,
    manualChunks(id, { getModuleInfo, getModuleIds }) {
      first ??= reachable(
        [...getModuleIds()].find((name) => name.endsWith(entry)),
        getModuleInfo,
      );
      return first.has(id) ? "main" : undefined;
    },
  },
};

/** gzip looks back only 32 kB, so our code compresses better when React does not stand in its middle. */
function reactPart() {
  return readdirSync(parts).find((name) => readFileSync(`${parts}/${name}`).includes("Minified React error"));
}

/** Rollup takes a class field's name for a variable, and renames both when two modules have that variable. Quotes prevent it. */
function quoteClassFields(code) {
  const keys = [];
  const visit = (node) => {
    if (node.type === "PropertyDefinition" && !node.computed && node.key.type === "Identifier") keys.push(node.key);
    for (const child of Object.values(node)) if (child && typeof child === "object") visit(child);
  };
  visit(this.parse(code));
  keys.sort((a, b) => b.start - a.start);
  return keys.reduce((text, { start, end, name }) => `${text.slice(0, start)}"${name}"${text.slice(end)}`, code);
}

/** The modules that the page imports before it runs. */
let first;

function reachable(from, getModuleInfo) {
  const found = new Set([from]);
  for (const id of found) for (const next of getModuleInfo(id).importedIds) found.add(next);
  return found;
}
