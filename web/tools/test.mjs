// Runs the tests that need no browser. They share one process, because a process for each file takes longer than the tests.
import { existsSync, readdirSync } from "node:fs";
import esbuild from "esbuild";

const tests = ["src", "manual", "test"]
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((path) => `./${folder}/${path}`))
  .filter((path) => path.endsWith(".test.ts"))
  .map((path) => `import "${path.replaceAll("\\", "/")}";\n`);
await esbuild.build({
  stdin: { contents: tests.sort().join(""), resolveDir: "." },
  bundle: true,
  platform: "node",
  format: "esm",
  target: "node18",
  alias: existsSync("node_modules/emoji-names") ? {} : { "emoji-names": "./tools/unnamed-emoji.js" },
  // Debian 12's Node has no global `crypto`.
  banner: { js: 'globalThis.crypto ??= (await import("node:crypto")).webcrypto;' },
  outfile: ".cache/tests.mjs",
});
await import("../.cache/tests.mjs");
