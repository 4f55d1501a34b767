import assert from "node:assert/strict";
import test, { type TestContext } from "node:test";
import type { DraftText } from "../model/wire";
import { Cell } from "../reactive";
import { Table } from "../store/table";
import { noopDraftStorage } from "./draft-storage";
import { DraftSync } from "./draft-sync";
import { isSameText, noText } from "./draft-text";
import { LocalDrafts } from "./local-drafts";

/** An account with the server's rule, and two devices. */
async function setup(t: TestContext) {
  let now = 0;
  const timers = new Set<{ run(): void; at: number }>();
  t.mock.method(globalThis, "setTimeout", (run: () => void, delay: number) => {
    const timer = { run, at: now + delay };
    timers.add(timer);
    return timer;
  });
  t.mock.method(globalThis, "clearTimeout", (timer: never) => timers.delete(timer));
  const shared = new Table<DraftText>();
  const account = { requests: 0, losesAnswers: false, text: () => shared.peek("10")?.content };
  const device = async () => {
    const drafts = new LocalDrafts();
    const isOnline = new Cell(true);
    let saved = "{}";
    await drafts.open(noopDraftStorage);
    new DraftSync({
      drafts,
      shared,
      storage: {
        getJson: () => JSON.parse(saved),
        set(_, text = "{}") {
          saved = text;
          return true;
        },
      },
      user: () => (isOnline.get() ? "1" : undefined),
      async put(channel, { previous, ...text }) {
        account.requests += 1;
        if (text.content.length > 100) throw { status: 400 };
        if (isSameText(shared.peek(channel) ?? noText, previous) && !isSameText(text, previous)) {
          if (text.content) shared.put(channel, text);
          else shared.delete(channel);
        }
        if (account.losesAnswers) throw { status: 0 };
        return shared.peek(channel) ?? noText;
      },
      withLock: (task) => task(),
    });
    const type = (content: string) => drafts.set("10", { content, files: [] });
    return { drafts, isOnline, type, text: () => drafts.get("10").content };
  };
  const pass = async (seconds: number) => {
    for (let step = 0; step < seconds; step += 1) {
      now += 1000;
      for (const timer of [...timers]) if (timer.at <= now && timers.delete(timer)) timer.run();
      for (let turn = 0; turn < 100; turn += 1) await Promise.resolve();
    }
  };
  const [desk, phone] = [await device(), await device()];
  await pass(1);
  return { account, desk, phone, pass };
}

test("a draft reaches the other device after a pause, and leaves it when it is sent", async (t) => {
  const { account, desk, phone, pass } = await setup(t);
  for (let length = 1; length <= 20; length += 1) {
    desk.type("a".repeat(length));
    await pass(1);
  }
  assert.equal(account.requests, 0);
  await pass(60);
  assert.deepEqual([phone.text(), account.requests], ["a".repeat(20), 2]);
  phone.type("");
  await pass(1);
  assert.deepEqual([desk.drafts.size, account.text()], [0, undefined]);
});

for (const [offline, online, wanted] of [
  ["ropes too", "ropes or", "ropes or\n\nropes too"],
  ["ropes too", "", "ropes too"],
  ["", "ropes or", "ropes or"],
  ["ropes", "", ""],
] as const) {
  test(`"${offline}" without a connection and "${online}" elsewhere become ${JSON.stringify(wanted)}`, async (t) => {
    const { account, desk, phone, pass } = await setup(t);
    desk.type("ropes");
    await pass(10);
    phone.isOnline.set(false);
    phone.type(offline);
    desk.type(online);
    await pass(10);
    phone.isOnline.set(true);
    await pass(10);
    assert.deepEqual([desk.text(), phone.text(), account.text() ?? ""], [wanted, wanted, wanted]);
  });
}

test("a text whose answer was lost does not come back as another device's", async (t) => {
  const { account, desk, phone, pass } = await setup(t);
  account.losesAnswers = true;
  desk.type("first");
  await pass(10);
  desk.type("second");
  account.losesAnswers = false;
  await pass(60);
  assert.deepEqual([desk.text(), phone.text()], ["second", "second"]);
});

test("a refused text stays on its device, and a logout leaves the account's drafts", async (t) => {
  const { account, desk, pass } = await setup(t);
  desk.type("short");
  await pass(10);
  const requests = account.requests;
  desk.type("a".repeat(101));
  await pass(120);
  assert.deepEqual([desk.text().length, account.requests], [101, requests + 1]);
  desk.drafts.close();
  await pass(10);
  assert.equal(account.text(), "short");
});
