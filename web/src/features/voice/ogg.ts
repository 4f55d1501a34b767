/** Opus in Ogg (RFC 7845 and RFC 3533). `AudioEncoder` gives packets, but no container. */
export const opusRate = 48_000;
/** Each packet holds 20 ms. */
export const packetSamples = 960;
/** The delay of libopus, which players skip. */
const preSkip = 312;

const ascii = (text: string) => [...text].map((letter) => letter.charCodeAt(0));
const little = (value: number, size: number) =>
  Array.from({ length: size }, (_, at) => Math.floor(value / 256 ** at) % 256);

function checksum(bytes: readonly number[]): number {
  let sum = 0;
  for (const byte of bytes) {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit += 1) sum = sum < 0 ? (sum << 1) ^ 0x04c11db7 : sum << 1;
  }
  return sum >>> 0;
}

/** A file with one packet on each page. */
export function oggOpus(packets: readonly Uint8Array[], channels: number): Uint8Array<ArrayBuffer> {
  const head = [...ascii("OpusHead"), 1, channels, ...little(preSkip, 2), ...little(opusRate, 4), 0, 0, 0];
  const bodies = [head, [...ascii("OpusTags"), ...little(0, 8)], ...packets];
  const pages = bodies.flatMap((body, index) => {
    const flags = index === 0 ? 2 : index === bodies.length - 1 ? 4 : 0;
    const position = Math.max(0, index - 1) * packetSamples;
    const lacing = [...Array<number>(Math.floor(body.length / 255)).fill(255), body.length % 255];
    const start = [...ascii("OggS"), 0, flags, ...little(position, 8), ...little(1, 4), ...little(index, 4)];
    const page = (sum: number) => [...start, ...little(sum, 4), lacing.length, ...lacing, ...body];
    return page(checksum(page(0)));
  });
  return Uint8Array.from(pages);
}
