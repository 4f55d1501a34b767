import assert from "node:assert/strict";
import test from "node:test";
import { discordPath } from "./discord-path";

const path = (link: string) => discordPath(new URL(`https://${link}`));

test("a link to Discord has the same place here", () => {
  const places = {
    "discord.com/channels/1/2/3": "/channels/1/2/3",
    "ptb.discordapp.com/channels/@me/2": "/channels/@me/2",
    "discord.com/users/7": "/people/7",
    "discord.gg/k7x": "/invite/k7x",
    "discord.gg/invite/k7x?event=1": "/invite/k7x",
    "www.discord.com/invite/k7x/": "/invite/k7x",
    "discord.com/api/v10/oauth2/authorize?client_id=7&scope=bot": "/oauth2/authorize?client_id=7&scope=bot",
    "cdn.discordapp.com/role-icons/1/ab.png?size=64": "/role-icons/1/ab.png?size=64",
    "media.discordapp.net/attachments/1/2/a%20b.png": "/attachments/1/2/a%20b.png",
  };
  for (const [link, place] of Object.entries(places)) assert.equal(path(link), place);
});

test("other hosts and other pages have none", () => {
  const others = [
    "discord.com.example.org/channels/1/2",
    "discord.com:8443/channels/1/2",
    "discord.com/settings/account",
    "discord.com/invite/..%2Fusers",
    "discord.gg/channels/1/2",
    "cdn.discordapp.com/api/v10/users/@me",
    "cdn.discordapp.com//example.org/avatars/1/a.png",
  ];
  for (const link of others) assert.equal(path(link), undefined, link);
});
