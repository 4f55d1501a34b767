import assert from "node:assert/strict";
import test from "node:test";
import { channelPath, parseRoute, type Route, routePath } from "./routes";

test("each place has an address that leads back to it", () => {
  const places: Route[] = [
    { at: "home" },
    { at: "login" },
    { at: "register" },
    { at: "friends" },
    { at: "message-requests" },
    { at: "invite", code: "garden q7/x?" },
    { at: "proof", code: "k7x" },
    { at: "template", code: "k7x" },
    { at: "move" },
    { at: "move", guild: "1" },
    { at: "channel", guild: null },
    { at: "channel", guild: null, channel: "12" },
    { at: "channel", guild: "1", channel: "2", message: "3" },
    { at: "channel", guild: "1", channel: "2", thread: "3" },
    { at: "channel", guild: null, isInbox: true },
    { at: "channel", guild: null, channel: "12", isInbox: true },
    { at: "channel", guild: "1", channel: "2", message: "3", isInbox: true },
    { at: "settings" },
    { at: "settings", page: "bots", item: "7" },
    { at: "guild-settings", guild: "1", page: "roles", item: "5" },
    { at: "person", user: "9" },
    { at: "home-login" },
    { at: "authorize", query: "client_id=https://example.org", isRemote: true },
    { at: "authorize", query: "client_id=4&redirect_uri=https://example.org/?a=%20" },
  ];
  for (const place of places) assert.deepEqual(parseRoute(routePath(place)), place, routePath(place));
});

test("addresses are the ones that people know", () => {
  assert.equal(channelPath({ id: "2", guild_id: "1" }, "3"), "/channels/1/2/3");
  assert.equal(channelPath({ id: "2" }), "/channels/@me/2");
  assert.deepEqual(parseRoute("/channels/1/2/?from=mail#x"), { at: "channel", guild: "1", channel: "2" });
  assert.deepEqual(parseRoute("/oauth2/authorize?client_id=5&scope=bot&permissions=8"), {
    at: "authorize",
    query: "client_id=5&scope=bot&permissions=8",
  });
});

test("what is no address leads nowhere", () => {
  const wrong = ["/x", "/channels", "/channels/you/2", "/channels/1/b", "/channels/1/2/3/4", "/invite", "/invite/a/b"];
  const more = [
    "/oauth2/token",
    "/guilds/1/settings",
    "/channels/1/2/threads",
    "/channels/@me/2/threads/3",
    "/people/%zz",
    "/login/1",
  ];
  for (const address of [...wrong, ...more]) assert.deepEqual(parseRoute(address), { at: "nowhere" }, address);
});
