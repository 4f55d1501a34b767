import assert from "node:assert/strict";
import test from "node:test";
import { search } from "./search";

const entries = [
  { location: "voice.html", title: "Voice", text: "Open port 7402. Set voice.listen (UDP). A report bans nobody." },
  { location: "voice.html#ports", title: "Ports", text: "Open port 7402. Set voice.listen (UDP)." },
  { location: "voice.html#abuse", title: "Abuse", text: "A report bans nobody, and opens nothing." },
  { location: "api/ports.html", title: "API", text: "Open port 7402." },
  { location: "api/ports.html#ports", title: "Ports", text: "Open port 7402." },
];
const found = (query: string) => search(entries, query).map(({ location }) => location);

test("the manual's search finds sections by the starts of all words, and the guides before the API", () => {
  assert.deepEqual(found("PORT"), ["voice.html#ports", "api/ports.html#ports"]);
  assert.deepEqual(found("banned reports"), ["voice.html#abuse"]);
  assert.deepEqual(found("port nobody"), []);
  assert.deepEqual(found('  ""'), []);
});

test("the manual's search takes what is typed as text, and marks it", () => {
  const [hit] = search(entries, "voice.listen (udp");
  assert.deepEqual(hit?.excerpt, ["Open port 7402. Set ", "voice.listen (UDP", ")."]);
  for (const query of [".*", "[", "\\", "p.rt", "ü😀"]) assert.deepEqual(found(query), [], query);
});
