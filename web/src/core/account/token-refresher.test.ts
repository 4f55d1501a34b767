import assert from "node:assert/strict";
import test from "node:test";
import { ApiError } from "../api/api";
import { flushPromises } from "../test/channel";
import { type AuthResponse, type Login, TokenRefresher } from "./token-refresher";

const user = { id: "1", username: "ada", global_name: null, avatar: null, email: null, locale: "en", bio: "" };

/** Tabs of one browser: they share what is known of the login, and a lock. */
function tabs(count: number, refresh: () => Promise<AuthResponse>) {
  const state = { now: 1_000_000, login: { user: "1", until: 0 } as Login | undefined, asked: 0 };
  let lock: Promise<unknown> = Promise.resolve();
  const keepers = Array.from(
    { length: count },
    () =>
      new TokenRefresher({
        now: () => state.now,
        refresh: () => {
          state.asked += 1;
          return refresh();
        },
        read: () => state.login,
        write: (login) => {
          state.login = login;
        },
        withLock(task) {
          const run = lock.then(task);
          lock = run.catch(() => {});
          return run;
        },
      }),
  );
  return { state, keepers };
}

test("the cookie is renewed once for all tabs, before it ends", async () => {
  const { state, keepers } = tabs(2, async () => ({ user, expires_in: 900 }));
  await Promise.all(keepers.flatMap((keeper) => [keeper.ensureFresh(), keeper.ensureFresh()]));
  assert.deepEqual([state.asked, state.login?.until], [1, 1_900_000]);
  state.now += 839_000;
  await keepers[0]?.ensureFresh();
  assert.equal(state.asked, 1);
  state.now += 2000;
  await keepers[1]?.ensureFresh();
  assert.equal(state.asked, 2);
  keepers[0]?.invalidate();
  await keepers[0]?.ensureFresh();
  assert.equal(state.asked, 3);
});

test("another tab's renewal counts; the end of the login is told; a lost line is none", async () => {
  const answers = [409, 401, 0];
  const { state, keepers } = tabs(1, async () => {
    throw new ApiError(answers.shift() ?? 0, 0, "");
  });
  await keepers[0]?.ensureFresh();
  assert.ok((state.login?.until ?? 0) > state.now);
  for (const status of [401, 0]) {
    keepers[0]?.invalidate();
    const failure = keepers[0]?.ensureFresh() ?? Promise.resolve();
    await assert.rejects(failure, (error: ApiError) => error.status === status);
    await flushPromises();
  }
});
