import assert from "node:assert/strict";
import test from "node:test";
import { fromListed, inColumns, parseFavorites } from "./gif";

const size = { title: "wave", width: 200, height: 100 };

test("favorites keep only pictures of this server", () => {
  const file = "https://chat.example/attachments/1/2/wave.gif";
  const good = [
    fromListed({ ...size, url: file, proxy_url: file }),
    fromListed({ ...size, url: "https://gifs.example/a.gif", proxy_url: "https://chat.example/external/a/b" }),
  ];
  const urls = ["https://gifs.example/a.gif", "//gifs.example/a.gif", "/attachments/../api/v10/users/@me", 5];
  const bad = [null, 1, {}, { ...good[0], width: 0 }, { ...good[1], preview: "https://gifs.example/a.gif" }];
  assert.deepEqual(parseFavorites([...bad, ...urls.map((url) => ({ ...size, url })), ...good]), good);
  assert.deepEqual(parseFavorites("none"), []);
});

test("columns stay about equally long", () => {
  const gifs = [300, 100, 100, 100, 100].map((height, index) => ({ ...size, height, url: String(index) }));
  assert.deepEqual(
    inColumns(gifs).map((column) => column.map(({ url }) => url).join("")),
    ["04", "123"],
  );
});
