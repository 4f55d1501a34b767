// Runs tabs of the web client in Node, for Tests/System/python/driver. Each line of input is a list of calls, which run side by side.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { compileFunction } from "node:vm";

const Socket = createRequire("/usr/share/nodejs/")("./ws");
/** The client as a function of a tab's globals. Unlike contexts, its calls share their compiled code. */
let start;
const tabs = new Map();
const errors = [];
const report = (error) => errors.push(String(error?.stack ?? error));
process.on("uncaughtException", report);

/** The globals that the client's core needs. There is no IndexedDB, as in some private windows. */
class Tab {
  #timers = new Set();
  #sockets = new Set();
  #isClosed = false;
  #trace = [];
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
      crypto: createRequire(import.meta.url)("node:crypto").webcrypto,
      console: { error: report, warn: report },
      location: this.location,
      navigator: { onLine: true, languages: ["en"] },
      document: {
        hidden: false,
        head: { innerHTML: "" },
        hasFocus: () => true,
        addEventListener() {},
        querySelector: () => null,
      },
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
      fetch: (path, request) => this.#fetch(path, request),
      WebSocket: class extends Socket {
        constructor(url) {
          super(url, { origin: tab.location.origin, headers: { Cookie: tab.cookie }, perMessageDeflate: false });
          tab.#sockets.add(this);
          // A close follows.
          this.on("error", () => {});
          this.on("open", () => tab.#note("open", url));
          this.on("message", (data) => tab.#note("<", data));
          this.on("close", (code) => tab.#note("close", code));
        }

        send(data) {
          tab.#note(">", data);
          super.send(data);
        }
      },
    };
    this.window.globalThis = this.window;
    const filename = process.argv[2];
    start ??= compileFunction(readFileSync(filename, "utf8"), Object.keys(this.window), { filename });
    start(...Object.values(this.window));
  }

  async #fetch(path, request = {}) {
    this.#note(request.method ?? "GET", path, request.body);
    const headers = { ...request.headers, Cookie: this.cookie };
    const response = await fetch(this.location.origin + path, { ...request, headers });
    this.#note(response.status, path);
    return response;
  }

  #note(...words) {
    if (this.#trace.push([new Date(), ...words]) > 10_000) this.#trace.splice(0, 5000);
  }

  trace() {
    return this.#trace.map(([time, ...words]) => [time.toISOString().slice(11, 23), ...words].join(" "));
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
