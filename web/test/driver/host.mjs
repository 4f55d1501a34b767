// Runs tabs of the web client in Node, for Tests/System/python/driver. Each line of input is a list of calls, which run side by side.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { Script } from "node:vm";

const Socket = createRequire("/usr/share/nodejs/")("./ws");
const script = new Script(readFileSync(process.argv[2], "utf8"), { filename: process.argv[2] });
const tabs = new Map();
const errors = [];
const report = (error) => errors.push(String(error?.stack ?? error));
process.on("uncaughtException", report);

/** The globals that the client's core needs. There is no IndexedDB, as in some private windows. */
class Tab {
  #timers = new Set();
  #sockets = new Set();
  #isClosed = false;
  location = {};

  lead(url, token) {
    this.location.origin = url;
    this.cookie = `flux_access=${token}`;
  }

  load(login) {
    const tab = this;
    const stored = new Map([["flux.login", login]]);
    const clear = (timer) => this.#timers.delete(timer) && clearTimeout(timer);
    this.window = {
      ...{
        URL,
        URLSearchParams,
        AbortController,
        AbortSignal,
        FormData,
        Blob,
        TextEncoder,
        performance,
        queueMicrotask,
      },
      crypto: createRequire(import.meta.url)("node:crypto").webcrypto,
      console: { error: report, warn: report },
      location: this.location,
      navigator: { onLine: true, languages: ["en"] },
      document: { hidden: false, hasFocus: () => true, addEventListener() {}, querySelector: () => null },
      addEventListener() {},
      localStorage: {
        getItem: (key) => stored.get(key) ?? null,
        setItem: (key, value) => stored.set(key, value),
        removeItem: (key) => stored.delete(key),
      },
      BroadcastChannel: class {
        postMessage() {}
        close() {}
      },
      setTimeout: (run, ms) => this.#start(setTimeout, run, ms),
      setInterval: (run, ms) => this.#start(setInterval, run, ms),
      clearTimeout: clear,
      clearInterval: clear,
      fetch: (path, request) =>
        fetch(this.location.origin + path, { ...request, headers: { ...request?.headers, Cookie: this.cookie } }),
      WebSocket: class extends Socket {
        constructor(url) {
          super(url, { origin: tab.location.origin, headers: { Cookie: tab.cookie }, perMessageDeflate: false });
          tab.#sockets.add(this);
          // A close follows.
          this.on("error", () => {});
        }
      },
    };
    script.runInNewContext(this.window);
  }

  #start(set, run, ms) {
    if (this.#isClosed) return undefined;
    const timer = set(run, ms);
    this.#timers.add(timer);
    return timer;
  }

  ask(name, ...values) {
    return this.window.page[name](...values);
  }

  cut() {
    for (const socket of this.#sockets) socket.terminate();
    this.#sockets.clear();
  }

  close() {
    this.#isClosed = true;
    for (const timer of this.#timers) clearTimeout(timer);
    for (const socket of this.#sockets) socket.close(1001);
  }
}

function call([id, method, ...values]) {
  const tab = tabs.get(id) ?? new Tab();
  if (method === "close") tabs.delete(id);
  else tabs.set(id, tab);
  return tab[method](...values);
}

for await (const line of createInterface({ input: process.stdin })) {
  const results = await Promise.all(JSON.parse(line).map(async (one) => call(one))).catch(report);
  console.log(JSON.stringify({ results, errors: errors.splice(0) }));
}
process.exit();
