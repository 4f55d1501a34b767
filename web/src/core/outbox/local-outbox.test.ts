import assert from "node:assert/strict";
import test from "node:test";
import { ApiError, unreadableFile } from "../api/api";
import type { Message } from "../model/types";
import { settled } from "../test/channel";
import type { Courier, Outcome } from "./job-sender";
import { MemoryKeep } from "./job-storage";
import { LocalOutbox, type News } from "./local-outbox";
import { due, type Job } from "./queue";

/** The way to a server that the test makes slow, deaf or unfriendly. It stores a nonce once, as the real one does. */
class Road {
  readonly stored: string[] = [];
  readonly tried: string[] = [];
  /** The faults for the next jobs: an error before they arrive, or "silent": they arrive, and the answer is lost. */
  trouble: (Error | "silent" | "slow")[] = [];
  go = () => {};
  known = new Map<string, string>();

  async deliver(job: Job, _: readonly Blob[], told: (bytes: number) => void, signal: AbortSignal): Promise<Outcome> {
    const text = job.deed === "send" || job.deed === "edit" ? job.content : job.deed;
    this.tried.push(text);
    const trouble = this.trouble.shift();
    if (trouble instanceof Error) throw trouble;
    if (trouble === "slow") {
      told(1);
      await new Promise<void>((done, failed) => {
        this.go = done;
        signal.addEventListener("abort", () => failed(signal.reason));
      });
    }
    if (!this.known.has(job.key)) this.stored.push(text);
    this.known.set(job.key, text);
    if (trouble === "silent") throw new ApiError(0, 0, "no answer");
    return { t: "MESSAGE_CREATE", d: { id: String(this.stored.length), nonce: job.key } };
  }

  async find(job: Job): Promise<Message | undefined> {
    return this.known.has(job.key) ? ({ nonce: job.key } as Message) : undefined;
  }
}

/** One or more tabs over one database, with one lock, as a browser has them. */
function browser(tabs = 1) {
  const keep = new MemoryKeep();
  const road = new Road();
  const state = { open: true };
  let lock = Promise.resolve();
  const all: LocalOutbox[] = [];
  const outcomes: Outcome[][] = [];
  for (let index = 0; index < tabs; index += 1) {
    outcomes.push([]);
    all.push(
      new LocalOutbox({
        courier: road as unknown as Courier,
        isOpen: () => state.open,
        head: () => ({ epoch: 1, seq: 0 }),
        fileLimit: () => 100,
        settled: (outcome) => outcomes[index]?.push(outcome),
        alone(task) {
          const run = lock.then(task);
          lock = run.catch(() => {});
          return run;
        },
        tell: (news: News) => {
          for (const other of all) if (other !== all[index]) setTimeout(() => other.heard(news), 0);
        },
      }),
    );
  }
  const write = (content: string, tab = 0) => all[tab]?.send("1", { content, files: [] });
  return { keep, road, state, all, outcomes, write, first: all[0] as LocalOutbox };
}

async function rest(): Promise<void> {
  for (let turn = 0; turn < 10; turn += 1) await settled();
}

test("what is written offline goes out once each, in order, from two tabs", async () => {
  const { keep, road, state, all, outcomes, write } = browser(2);
  state.open = false;
  for (const tab of all) await tab.open(keep);
  write("a");
  await rest();
  write("b", 1);
  await rest();
  write("c");
  await rest();
  assert.deepEqual(
    all.map((tab) => tab.pending("1").map(({ content, state: now }) => [content, now])),
    Array(2).fill([
      ["a", "waits"],
      ["b", "waits"],
      ["c", "waits"],
    ]),
  );
  state.open = true;
  for (const tab of all) tab.run();
  await rest();
  assert.deepEqual(
    [road.tried, road.stored],
    [
      ["a", "b", "c"],
      ["a", "b", "c"],
    ],
  );
  assert.deepEqual(
    all.map((tab) => tab.pending("1").length),
    [0, 0],
  );
  assert.deepEqual(
    outcomes.map((list) => list.length),
    [3, 3],
  );
  assert.deepEqual(await keep.all(), []);
});

test("what was written before the disk was ready goes out once, and is kept until then", async () => {
  const { keep, road, state, first, write } = browser();
  state.open = false;
  write("early");
  await rest();
  await first.open(keep);
  await rest();
  assert.deepEqual([first.pending("1").length, (await keep.all()).length], [1, 1]);
  state.open = true;
  first.run();
  await rest();
  assert.deepEqual([road.stored, first.pending("1"), await keep.all()], [["early"], [], []]);
});

test("a lost answer is asked for again under the same nonce, and nothing overtakes it", async () => {
  const { keep, road, first, write } = browser();
  await first.open(keep);
  road.trouble = ["silent"];
  write("a");
  write("b");
  await rest();
  assert.deepEqual([road.tried, first.pending("1").length], [["a"], 2]);
  await new Promise((done) => setTimeout(done, 1100));
  await rest();
  assert.deepEqual([road.tried, road.stored, first.pending("1")], [["a", "a", "b"], ["a", "b"], []]);
});

test("what failed for want of a line goes out as soon as there is one", async () => {
  const { keep, road, first, write } = browser();
  await first.open(keep);
  road.trouble = [new ApiError(0, 0, "no answer")];
  write("a");
  await rest();
  assert.deepEqual(road.stored, []);
  first.connected();
  await rest();
  assert.deepEqual(road.stored, ["a"]);
});

test("an old message is looked for before it is sent again", async () => {
  const { keep, road, first } = browser();
  const job = { channel: "1", place: { epoch: 1, seq: 0 }, deed: "send", reply: null, files: [] } as const;
  const long = Date.now() - 600_000;
  road.known.set("there", "there");
  await keep.put({ ...job, key: "there", content: "there", writtenAt: long });
  await keep.put({ ...job, key: "lost", content: "lost", writtenAt: long + 1 });
  await first.open(keep);
  await rest();
  assert.deepEqual([road.tried, await keep.all()], [["lost"], []]);
});

test("a refusal stays with its reason and lets others pass; it goes out when asked again, or is given back", async () => {
  const { keep, road, first, write } = browser();
  await first.open(keep);
  road.trouble = [new ApiError(403, 50013, "no right"), new ApiError(403, 50013, "no right")];
  write("a");
  write("b");
  write("c");
  await rest();
  const [a, b] = first.pending("1");
  assert.deepEqual([a?.state, a?.error?.message, road.stored], ["failed", "no right", ["c"]]);
  first.retry(a?.key ?? "");
  assert.equal(first.takeBack(b?.key ?? "")?.content, "b");
  await rest();
  assert.deepEqual([road.stored, first.pending("1"), await keep.all()], [["c", "a"], [], []]);
});

test("slow mode is waited for", async () => {
  const { keep, road, first, write } = browser();
  await first.open(keep);
  road.trouble = [new ApiError(429, 0, "slowly", {}, 0.3)];
  write("a");
  await rest();
  const [waiting] = first.pending("1");
  assert.equal(waiting?.state, "waits");
  assert.ok((waiting?.until ?? 0) > Date.now());
  await new Promise((done) => setTimeout(done, 400));
  assert.deepEqual(road.stored, ["a"]);
});

test("a message that the gateway shows already does not show twice, and is not given up before it is stored", async () => {
  const { keep, road, first, write } = browser();
  await first.open(keep);
  road.trouble = ["slow"];
  write("a");
  await rest();
  const key = first.pending("1")[0]?.key ?? "";
  first.echoed(key);
  assert.deepEqual([first.pending("1"), (await keep.all()).length], [[], 1]);
  assert.equal(first.takeBack(key), undefined);
  road.go();
  await rest();
  assert.deepEqual(await keep.all(), []);
});

test("a file that is too large is refused before a byte of it goes anywhere; one under way can be stopped", async () => {
  const { keep, road, first } = browser();
  await first.open(keep);
  const file = (size: number) => Object.assign(new Blob(["x".repeat(size)]), { name: "x.txt" }) as File;
  first.send("1", { content: "large", files: [{ file: file(101) }] });
  await rest();
  const [large] = first.pending("1");
  assert.deepEqual([large?.state, (large?.error as ApiError).status, road.tried], ["failed", 413, []]);
  road.trouble = ["slow"];
  first.send("1", { content: "small", files: [{ file: file(10) }] });
  await rest();
  const small = first.pending("1")[1];
  assert.deepEqual([small?.state, small?.files[0]?.progress], ["sending", 0.1]);
  assert.equal(first.takeBack(small?.key ?? "")?.files[0]?.blob?.size, 10);
  await rest();
  assert.deepEqual([road.stored, first.pending("1").length], [[], 1]);
});

test("edits, deletions and reactions show at once; what a refused edit said is kept", async () => {
  const { keep, road, first } = browser();
  await first.open(keep);
  const message = { id: "5", channel_id: "1", content: "old" } as Message;
  const shown = () => first.overlay("1", [message]);
  road.trouble = ["slow"];
  first.edit(message, "new");
  first.react(message, "👍", true);
  assert.deepEqual([shown()[0]?.content, shown()[0]?.reactions?.[0]?.count], ["new", 1]);
  first.remove(message);
  assert.deepEqual(shown(), []);
  await rest();
  road.go();
  await rest();
  assert.deepEqual(road.stored, ["new", "react", "remove"]);
  road.trouble = [new ApiError(403, 50005, "not yours")];
  first.edit(message, "mine");
  await rest();
  assert.deepEqual([shown()[0]?.content, first.complaint("5")?.text], ["old", "mine"]);
  first.again("5");
  await rest();
  assert.deepEqual([road.stored.at(-1), first.complaint("5")], ["mine", null]);
});

test("text passes a slow upload, and nothing else changes places", () => {
  const job = (key: string) =>
    ({ key, channel: "1", deed: "send", files: key.startsWith("file") ? [{}] : [] }) as unknown as Job;
  const next = (keys: string, busy: string[], slow: string[]) =>
    due(keys.split(" ").map(job), new Set(busy), new Set(slow), 0).map(({ key }) => key);
  const uploads = ["1 files"];
  assert.deepEqual(next("file text", [], []), ["file"]);
  assert.deepEqual(next("file text", uploads, []), []);
  assert.deepEqual(next("file file2 text text2", uploads, uploads), ["text"]);
  assert.deepEqual(next("text file", [], uploads), ["text"]);
  assert.deepEqual(next("text file", ["1"], uploads), []);
});

const upload = (blob = new Blob(["bytes"])) => ({
  content: "clip",
  files: [{ file: Object.assign(blob, { name: "clip" }) as File }],
});

test("an upload that takes long, or keeps failing, holds up no text", async () => {
  for (const trouble of ["slow" as const, new ApiError(0, 0, "no answer")]) {
    const { keep, road, first, write } = browser();
    await first.open(keep);
    road.trouble = [trouble];
    first.send("1", upload());
    write("a");
    while (road.stored.length === 0) await settled();
    assert.deepEqual(road.stored, ["a"]);
    road.go();
    while (first.pending("1").length > 0) await settled();
    assert.deepEqual(road.stored, ["a", "clip"]);
  }
});

test("a file that cannot be read fails with its reason, and lets others pass", async () => {
  const { keep, road, first, write } = browser();
  await first.open(keep);
  const arrayBuffer = () => Promise.reject(new Error("NotFoundError"));
  first.send("1", upload(Object.assign(new Blob(["folder"]), { arrayBuffer, slice: () => ({ arrayBuffer }) })));
  write("a");
  await rest();
  const [failed] = first.pending("1");
  assert.deepEqual([failed?.state, (failed?.error as ApiError).code, road.tried], ["failed", unreadableFile, ["a"]]);
});
