import assert from "node:assert/strict";
import test from "node:test";
import { Permission } from "../model/permissions";
import type { Channel, Member, Message, Role, User } from "../model/types";
import type { GuildCreate, Ready } from "../model/wire";
import { applyFake } from "../test/events";
import { MemoryStore } from "./memory-store";
import { snapshot } from "./snapshot";
import { fetchUnreadThreads } from "./unread-threads";

const person = (id: string, username: string): User => ({ id, username, global_name: null, avatar: null });
const me = { ...person("1", "me"), email: null, locale: "en", bio: "" };
const ada = person("2", "ada");
const role = (id: string, permissions: bigint, more: Partial<Role> = {}): Role => ({
  ...{ id, name: id, permissions: String(permissions), color: 0, position: 1 },
  ...{ hoist: false, managed: false, mentionable: false, ...more },
});
const member = (user: User, roles: string[] = []): Member => ({
  ...{ user, roles, nick: null, joined_at: "2026-01-01T00:00:00.000000+00:00" },
});
const channel = (id: string, more: Partial<Channel> = {}): Channel => ({
  ...{ id, type: 0, guild_id: "5", name: id, position: 0, permission_overwrites: [], last_seq: 0, epoch: 1, ...more },
});
const seen = Permission.viewChannel | Permission.sendMessages;

const guild = {
  ...{ id: "5", name: "Club", icon: null, banner: null, description: null, owner_id: "2", system_channel_id: null },
  ...{ features: [], emojis: [], presences: [], voice_states: [], member_count: 2 },
  roles: [role("5", seen), role("7", 0n, { color: 255, position: 3 }), role("8", 0n, { color: 9, position: 2 })],
  members: [member(me, ["7", "8"]), member(ada)],
  channels: [
    channel("20", { type: 4, position: 1 }),
    channel("10", { position: 2, parent_id: "20" }),
    channel("11", { position: 1, parent_id: "20" }),
    channel("12", { type: 2, parent_id: "20" }),
    channel("13", { position: 9 }),
    channel("14", { permission_overwrites: [{ id: "5", type: 0, allow: "0", deny: String(Permission.viewChannel) }] }),
  ],
} satisfies GuildCreate;

const ready: Ready = {
  resume_gateway_url: "wss://chat.example/",
  ...{ user: me, guilds: [guild], users: [ada], presences: [], user_settings: {}, relationships: [] },
  private_channels: [{ id: "30", type: 1, recipients: [ada], last_message_id: "300", last_seq: 1, epoch: 1 }],
  read_state: { entries: [{ id: "30", last_message_id: "300", mention_count: 0 }] },
  user_guild_settings: { entries: [] },
};

let lastId = 2n * 10n ** 18n;
function message(channel_id: string, more: Partial<Message> = {}): Message {
  lastId += 1n;
  const lists = { mentions: [], mention_roles: [], attachments: [], embeds: [] };
  const plain = { content: "", timestamp: "", edited_timestamp: null, pinned: false, mention_everyone: false };
  return { id: String(lastId), channel_id, author: ada, type: 0, flags: 0, ...lists, ...plain, ...more };
}

function setup(): MemoryStore {
  const store = new MemoryStore();
  applyFake(store, "READY", ready);
  return store;
}

test("channels stand as the list shows them, and hidden ones do not", () => {
  const store = setup();
  const ids = () => store.channelsOf("5").map(({ id }) => id);
  assert.deepEqual(ids(), ["13", "20", "11", "10", "12"]);
  applyFake(store, "CHANNEL_DELETE", channel("13"));
  applyFake(store, "CHANNEL_CREATE", channel("15", { position: 0 }));
  assert.deepEqual(ids(), ["15", "20", "11", "10", "12"]);
  applyFake(store, "GUILD_ROLE_UPDATE", { guild_id: "5", role: role("5", 0n) });
  assert.deepEqual(ids(), []);
});

test("names and colours come from the guild, then from everywhere", () => {
  const store = setup();
  assert.deepEqual([store.nameOf("1", "5"), store.colorOf("1", "5")], ["me", 255]);
  applyFake(store, "GUILD_ROLE_DELETE", { guild_id: "5", role_id: "7" });
  applyFake(store, "GUILD_MEMBER_UPDATE", { guild_id: "5", ...member(me, ["8"]), nick: "Mimi" });
  assert.deepEqual([store.nameOf("1", "5"), store.nameOf("1"), store.colorOf("1", "5")], ["Mimi", "me", 9]);
});

test("every count has its message", () => {
  const store = setup();
  const guildCalls = () => store.unread({ guild: "5" });
  assert.deepEqual([guildCalls(), store.unread("direct")], Array(2).fill({ unread: false, mentions: 0 }));

  const first = message("10", { mentions: [me] });
  applyFake(store, "MESSAGE_CREATE", first);
  applyFake(store, "MESSAGE_CREATE", message("14", { mentions: [me] }));
  assert.deepEqual(guildCalls(), { unread: true, mentions: 1 }, "what cannot be seen does not count");
  applyFake(store, "MENTIONS_UPDATE", { channel_id: "10", message_id: "0", mention_count: 0 });
  assert.equal(guildCalls().mentions, 0);

  applyFake(store, "MESSAGE_CREATE", message("30"));
  assert.deepEqual(store.unread("direct"), { unread: true, mentions: 1 });
  assert.equal(store.unread("direct"), store.unread({ channel: "30" }), "equal ones are one object");
  applyFake(store, "MESSAGE_CREATE", message("30", { author: me }));
  assert.deepEqual(store.unread("direct"), { unread: false, mentions: 0 }, "who writes has read");

  store.guildSettings.put("5", { guild_id: "5", muted: true });
  applyFake(store, "MESSAGE_CREATE", message("11"));
  assert.equal(guildCalls().unread, false);
  applyFake(store, "MESSAGE_CREATE", message("11", { mention_everyone: true }));
  assert.deepEqual(guildCalls(), { unread: false, mentions: 1 });
  applyFake(store, "GUILD_DELETE", { id: "5" });
  assert.deepEqual(guildCalls(), { unread: false, mentions: 0 });
});

test("an unwatched channel is unread by its announcement, and has the server's count of mentions", () => {
  const store = setup();
  const state = () => store.unread({ channel: "10" });
  const [older, mention] = [message("10"), message("10", { mentions: [me] })];
  applyFake(store, "CHANNEL_UNREAD", { channel_id: "10", last_message_id: older.id });
  assert.deepEqual(state(), { unread: true, mentions: 0 });
  applyFake(store, "MESSAGE_CREATE", mention);
  applyFake(store, "CHANNEL_UNREAD", { channel_id: "10", last_message_id: older.id });
  assert.equal(store.lastMessage("10"), mention.id);
  // The server has subtracted the deleted one already, and counts an older mention.
  applyFake(store, "MENTIONS_UPDATE", { channel_id: "10", message_id: null, mention_count: 1 });
  applyFake(store, "MESSAGE_DELETE", { id: mention.id, channel_id: "10" });
  assert.deepEqual(state(), { unread: true, mentions: 1 });
});

test("deleted messages leave a channel read, and hide no later one", () => {
  const store = setup();
  const isUnread = () => store.unread({ channel: "30" }).unread;
  const [gone, later] = [message("30"), message("30")];
  const tail = { channel_id: "30", last_message_id: "0", deleted_up_to: gone.id };
  applyFake(store, "MESSAGE_CREATE", gone);
  applyFake(store, "CHANNEL_UNREAD", tail);
  applyFake(store, "MENTIONS_UPDATE", { channel_id: "30", message_id: "0", mention_count: 0 });
  assert.deepEqual([isUnread(), store.readStates.get("30")], [false, undefined]);
  applyFake(store, "CHANNEL_UNREAD", { channel_id: "30", last_message_id: later.id });
  applyFake(store, "CHANNEL_UNREAD", tail);
  assert.equal(isUnread(), true);
});

test("a restored message makes an unwatched channel unread again", () => {
  const store = setup();
  const { id } = message("30");
  const states = [{ last_message_id: id }, { last_message_id: "0", deleted_up_to: id }, { last_message_id: id }].map(
    (fields) => {
      applyFake(store, "CHANNEL_UNREAD", { channel_id: "30", ...fields });
      return store.unread({ channel: "30" }).unread;
    },
  );
  assert.deepEqual(states, [true, false, true]);
});

test("a mark goes back only by hand, and the end of one's poll moves none", () => {
  const store = setup();
  applyFake(store, "MESSAGE_ACK", { channel_id: "30", message_id: "200" });
  applyFake(store, "MESSAGE_CREATE", message("30", { author: me, type: 46 }));
  assert.equal(store.readUpTo("30"), "300");
  applyFake(store, "MESSAGE_ACK", { channel_id: "30", message_id: "200", manual: true });
  assert.equal(store.readUpTo("30"), "200");
});

test("what was written before one joined does not wait", () => {
  const store = setup();
  const old = channel("16", { last_message_id: "1000" });
  applyFake(store, "CHANNEL_CREATE", old);
  assert.equal(store.unread({ channel: "16" }).unread, false);
});

test("a guild that cannot be reached keeps its name, and comes back whole", () => {
  const store = setup();
  applyFake(store, "GUILD_DELETE", { id: "5", unavailable: true });
  assert.deepEqual([store.guilds.get("5")?.name, store.guilds.get("5")?.unavailable], ["Club", true]);
  applyFake(store, "GUILD_CREATE", { ...guild, unavailable: false });
  assert.equal(store.guilds.get("5")?.unavailable, undefined);
  applyFake(store, "READY", { ...ready, guilds: [{ id: "5", unavailable: true }] });
  assert.equal(store.guilds.get("5")?.unavailable, true);
});

test("what is kept for the next start brings the same about", () => {
  const store = setup();
  applyFake(store, "MESSAGE_CREATE", message("10", { mentions: [me], seq: 4, epoch: 2 }));
  const again = new MemoryStore();
  applyFake(again, "READY", JSON.parse(JSON.stringify(snapshot(store))));
  assert.deepEqual(snapshot(again), snapshot(store));
  assert.equal(again.origin.get(), "https://chat.example");
  assert.deepEqual(again.unread({ guild: "5" }), { unread: true, mentions: 1 });
  assert.deepEqual(again.heads.get("10")?.seq, 4);
});

const details = { archived: false, locked: false, auto_archive_duration: 60, archive_timestamp: "" };
const thread = (id: string, more: Partial<Channel> = {}) =>
  channel(id, { type: 11, parent_id: "10", message_count: 0, thread_metadata: details, ...more });

test("a thread calls only those who joined it, survives a snapshot, and goes with its channel", () => {
  const store = setup();
  applyFake(store, "THREAD_CREATE", thread("40"));
  applyFake(store, "MESSAGE_CREATE", message("40"));
  assert.equal(store.unread({ guild: "5" }).unread, false);
  applyFake(store, "THREAD_MEMBERS_UPDATE", { id: "40", added_members: [{ user_id: "1" }] });
  applyFake(store, "THREAD_UPDATE", { id: "40", name: "ropes" });
  const next = new MemoryStore();
  applyFake(next, "READY", snapshot(store));
  assert.deepEqual([next.unread({ guild: "5" }).unread, next.threadSizes.get("40")], [true, 1]);
  assert.equal(next.channelsOf("5").length, setup().channelsOf("5").length);
  applyFake(next, "THREAD_LIST_SYNC", {
    guild_id: "5",
    channel_ids: ["10"],
    threads: [thread("41")],
    members: [{ id: "41" }],
  });
  assert.deepEqual(
    next.followedThreads("10").map(({ id }) => id),
    ["41"],
  );
  applyFake(next, "CHANNEL_DELETE", channel("10"));
  assert.equal(next.channels.get("41"), undefined);
});

test("a moved post leaves its forum, and makes it unread again when it returns", () => {
  const store = setup();
  const id = message("10").id;
  const post = thread(id, { parent_id: "30", applied_tags: ["7"] });
  applyFake(store, "CHANNEL_CREATE", channel("30", { type: 15, last_message_id: id }));
  applyFake(store, "THREAD_CREATE", post);
  applyFake(store, "THREAD_UPDATE", thread(id));
  applyFake(store, "CHANNEL_UNREAD", { channel_id: "30", last_message_id: "0", deleted_up_to: id });
  assert.deepEqual([store.threadsOf("30"), store.threadsOf("10")], [[], [thread(id)]]);
  assert.equal(store.unread({ channel: "30" }).unread, false);
  applyFake(store, "THREAD_UPDATE", post);
  assert.equal(store.unread({ channel: "30" }).unread, true);
  applyFake(store, "CHANNEL_DELETE", channel("10"));
  assert.deepEqual(store.threadsOf("30"), [post]);
});

test("an archived thread is unread only after a mark", () => {
  const store = setup();
  const isUnread = () => store.unread({ channel: "40" }).unread;
  const [read, last] = [message("40").id, message("40").id];
  const thread_metadata = { ...details, archived: true };
  applyFake(store, "THREAD_CREATE", thread("40", { last_message_id: last, thread_metadata }));
  assert.equal(isUnread(), false);
  applyFake(store, "MESSAGE_ACK", { channel_id: "40", message_id: read });
  assert.equal(isUnread(), true);
  applyFake(store, "CHANNEL_UNREAD", { channel_id: "40", last_message_id: read, deleted_up_to: last });
  assert.equal(isUnread(), false);
});

test("a followed thread stays through archiving and a snapshot, until it is read", () => {
  const store = setup();
  const mention = message("40", { mentions: [me] });
  const thread_metadata = { ...details, archived: true };
  applyFake(store, "THREAD_CREATE", thread("40", { member: { flags: 0 } }));
  applyFake(store, "MESSAGE_CREATE", mention);
  applyFake(store, "THREAD_UPDATE", thread("40", { thread_metadata }));
  // It was only fetched, so its mark is not known.
  applyFake(
    store,
    "THREAD_CREATE",
    thread("41", { member: { flags: 0 }, last_message_id: mention.id, thread_metadata }),
  );
  const next = new MemoryStore();
  applyFake(next, "READY", snapshot(store));
  for (const one of [store, next]) {
    const shown = () => [one.followedThreads("10").map(({ id }) => id), one.mentionCount()];
    assert.deepEqual(shown(), [["40"], 1]);
    applyFake(one, "MESSAGE_ACK", { channel_id: "40", message_id: mention.id });
    assert.deepEqual(shown(), [[], 0]);
  }
});

test("another's archived private thread goes with the permission to manage threads", () => {
  const store = setup();
  applyFake(store, "THREAD_CREATE", thread("40", { type: 12, thread_metadata: { ...details, archived: true } }));
  for (const held of [Permission.manageThreads, 0n]) {
    applyFake(store, "GUILD_ROLE_UPDATE", { guild_id: "5", role: role("7", held) });
    assert.equal(Boolean(store.channels.get("40")), Boolean(held));
  }
});

test("an archived ticket goes with a change of roles if its member only followed it as staff", () => {
  const store = setup();
  const archived = { type: 12, thread_metadata: { ...details, archived: true } };
  applyFake(store, "THREAD_CREATE", thread("40", { ...archived, member: { flags: 0 } }));
  applyFake(store, "THREAD_CREATE", thread("41", { ...archived, member: { flags: 1 << 16 } }));
  applyFake(store, "GUILD_ROLE_UPDATE", { guild_id: "5", role: role("7", 0n) });
  assert.ok(store.channels.get("40") && !store.channels.get("41"));
});

test("an unread archived ticket outlasts a change of roles only if the server still shows it", async () => {
  for (const isStaff of [true, false]) {
    const store = setup();
    const mention = message("41", { mentions: [me] });
    const ticket = thread("41", { type: 12, member: { flags: 1 << 16 } });
    const archived = { ...ticket, last_message_id: mention.id, thread_metadata: { ...details, archived: true } };
    fetchUnreadThreads(
      { get: () => (isStaff ? Promise.resolve(archived) : Promise.reject({ status: 403 })) } as never,
      store,
    );
    applyFake(store, "THREAD_CREATE", ticket);
    applyFake(store, "MESSAGE_CREATE", mention);
    applyFake(store, "THREAD_UPDATE", archived);
    applyFake(store, "GUILD_ROLE_UPDATE", { guild_id: "5", role: role("7", 0n) });
    assert.equal(store.channels.get("41"), undefined);
    await new Promise((done) => setTimeout(done));
    assert.deepEqual([store.followedThreads("10").length, store.mentionCount()], isStaff ? [1, 1] : [0, 0]);
    assert.equal(Boolean(store.readStates.peek("41")), isStaff);
  }
});

test("a guild or a call that is sent again loses those who have left", () => {
  const store = setup();
  applyFake(store, "GUILD_CREATE", { ...guild, members: [member(me)] });
  assert.equal(store.members("5").get(ada.id), undefined);
  for (const user_id of ["1", "2"]) {
    applyFake(store, "CALL_CREATE", { channel_id: "30", ringing: [], voice_states: [{ channel_id: "30", user_id }] });
  }
  assert.equal(store.voiceStates.size, 1);
});

test("a DM's retracted message is not its last", () => {
  const store = setup();
  const sent = message("30");
  applyFake(store, "MESSAGE_CREATE", sent);
  applyFake(store, "MESSAGE_DELETE", { channel_id: "30", id: sent.id });
  assert.equal(store.lastMessage("30"), "300");
});

test("a DM's late update keeps its latest pin", () => {
  const store = setup();
  applyFake(store, "CHANNEL_PINS_UPDATE", { channel_id: "30", last_pin_timestamp: "2027-01-05T10:00:00+00:00" });
  applyFake(store, "CHANNEL_UPDATE", { id: "30", type: 1, recipients: [], last_pin_timestamp: null });
  assert.equal(store.channels.get("30")?.last_pin_timestamp, "2027-01-05T10:00:00+00:00");
});

test("a DM's late message brings no old name back", () => {
  const store = setup();
  applyFake(store, "CHANNEL_UPDATE", { id: "30", type: 1, recipients: [person("2", "new")] });
  applyFake(store, "MESSAGE_CREATE", message("30"));
  assert.equal(store.nameOf("2"), "new");
});

test("a thread has its channel's permissions, and its own for sending", () => {
  const store = setup();
  const maySend = () => Boolean(store.permissions({ channel: "40" }) & Permission.sendMessages);
  applyFake(store, "THREAD_CREATE", thread("40"));
  assert.equal(maySend(), false);
  applyFake(store, "GUILD_ROLE_UPDATE", { guild_id: "5", role: role("7", Permission.sendInThreads) });
  assert.equal(maySend(), true);
  applyFake(store, "THREAD_UPDATE", thread("40", { thread_metadata: { ...details, locked: true } }));
  assert.equal(maySend(), false);
  applyFake(store, "THREAD_CREATE", thread("41", { parent_id: "14" }));
  assert.equal(store.permissions({ channel: "41" }), 0n);
});

test("a category's mute reaches its threads until it ends, and a live table is saved and emptied", () => {
  const store = setup();
  const mute = (end_time: string) =>
    applyFake(store, "USER_GUILD_SETTINGS_UPDATE", {
      guild_id: "5",
      channel_overrides: [{ channel_id: "20", muted: true, mute_config: { end_time } }],
    });
  mute("2001-01-01T00:00:00Z");
  assert.equal(store.isMuted(thread("40")), false);
  mute("2999-01-01T00:00:00Z");
  applyFake(store, "READY", snapshot(store));
  assert.deepEqual([store.isMuted(thread("40")), store.isMuted(channel("13"))], [true, false]);
  applyFake(store, "READY", ready);
  assert.equal(store.guildSettings.size, 0);
});

test("rows of the member list set presences, but not those of friends", () => {
  const store = setup();
  const update = { guild_id: "5", member_count: 2, members: [member(ada)] };
  const dnd = { user: ada, status: "dnd", activities: [] };
  applyFake(store, "MEMBER_LIST_UPDATE", { ...update, presences: [dnd] });
  assert.equal(store.presences.peek("2")?.status, "dnd");
  applyFake(store, "MEMBER_LIST_UPDATE", { ...update, presences: [] });
  assert.equal(store.presences.peek("2"), undefined);
  applyFake(store, "RELATIONSHIP_ADD", { id: "2", type: 1, user: ada });
  applyFake(store, "PRESENCE_UPDATE", dnd);
  applyFake(store, "MEMBER_LIST_UPDATE", { ...update, presences: [] });
  assert.equal(store.presences.peek("2")?.status, "dnd");
});

test("rows of a large guild bring its members, but do not outdate one's own", () => {
  const store = setup();
  applyFake(store, "GUILD_CREATE", { ...guild, large: true });
  const members = [member(me), { ...member(ada), nick: "Warden" }];
  applyFake(store, "MEMBER_LIST_UPDATE", { guild_id: "5", member_count: 900, members, presences: [] });
  assert.equal(store.nameOf("2", "5"), "Warden");
  assert.deepEqual(store.members("5").peek("1")?.roles, ["7", "8"]);
  assert.equal(store.guilds.peek("5")?.member_count, 900);
});
