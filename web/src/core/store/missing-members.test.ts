import assert from "node:assert/strict";
import test from "node:test";
import type { Id } from "../model/types";
import { applyFake } from "../test/events";
import { MemoryStore } from "./memory-store";
import { MissingMembers } from "./missing-members";

test("after a change to many members, those of a watched guild are requested again, a batch at a time", async (t) => {
  t.mock.method(globalThis, "setTimeout", (run: () => void) => queueMicrotask(run));
  const store = new MemoryStore();
  const member = (id: Id, roles: Id[]) => ({ user: { id, username: id }, roles });
  const members = Array.from({ length: 150 }, (_, index) => member(`${100 + index}`, []));
  for (const id of ["5", "6"]) {
    applyFake(store, "GUILD_CREATE", {
      id,
      large: true,
      channels: [],
      roles: [],
      members,
      presences: [],
      voice_states: [],
    });
  }
  const asked: [Id, number][] = [];
  const missing = new MissingMembers(store, async (guild_id, users) => {
    if (asked.push([guild_id, users.length]) === 1) throw new Error("offline");
    const [members, not_found] = [users.filter((id) => id !== "100"), users.filter((id) => id === "100")];
    applyFake(store, "GUILD_MEMBERS_CHUNK", { guild_id, members: members.map((id) => member(id, ["7"])), not_found });
  });
  missing.need("5", []);
  await Promise.all(["5", "5", "6"].map((guild) => missing.refresh(guild)));
  assert.deepEqual(asked.map(String), ["5,100", "5,100", "5,50"]);
  assert.deepEqual(
    [...store.members("5").values()].map(({ roles }) => roles),
    Array(149).fill(["7"]),
  );
});
