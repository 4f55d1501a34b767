import assert from "node:assert/strict";
import test from "node:test";
import { isAnimated } from "./animated";

const bytes = (text: string) => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
const chunk = (name: string, content: string) => `\0\0\0${String.fromCharCode(content.length)}${name}${content}CRC!`;
const png = (...chunks: string[]) => bytes(`\x89PNG\r\n\x1a\n${chunk("IHDR", "thirteen byte")}${chunks.join("")}`);

test("a PNG moves if it announces several frames before its data", () => {
  const [frames, data] = [chunk("acTL", "\0\0\0\x02\0\0\0\0"), chunk("IDAT", "")];
  assert.equal(isAnimated(png(frames, data)), true);
  assert.equal(isAnimated(png(data, frames)), false);
  assert.equal(isAnimated(png(chunk("tEXt", "acTL"), data)), false);
  assert.equal(isAnimated(png(frames).subarray(0, 42)), false);
});

test("a WebP moves by its flag, and a GIF may always", () => {
  assert.equal(isAnimated(bytes("RIFF....WEBPVP8X....\x12")), true);
  assert.equal(isAnimated(bytes("RIFF....WEBPVP8X....\x10")), false);
  assert.equal(isAnimated(bytes("GIF89a")), true);
  assert.equal(isAnimated(bytes("")), false);
});
