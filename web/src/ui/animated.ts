/** Whether a picture file may move: any GIF, and a WebP or PNG whose header says so. */
export function isAnimated(bytes: Uint8Array): boolean {
  const text = (start: number) => String.fromCharCode(...bytes.subarray(start, start + 4));
  if (text(0) === "GIF8") return true;
  if (text(8) === "WEBP") return text(12) === "VP8X" && ((bytes[20] ?? 0) & 2) !== 0;
  if (text(0) !== "\x89PNG") return false;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (let chunk = 8; chunk + 12 <= bytes.length && text(chunk + 4) !== "IDAT"; chunk += 12 + view.getUint32(chunk)) {
    if (text(chunk + 4) === "acTL") return view.getUint32(chunk + 8) > 1;
  }
  return false;
}
