/** Returns the address of a WAV file with these samples. */
export function wavUrl(samples: Int16Array<ArrayBuffer>, rate: number): string {
  const size = samples.byteLength;
  const numbers = (...values: number[]) => new Uint32Array(values);
  // Uncompressed, one channel, 16 bits a sample.
  const format = numbers(16, 0x1_0001, rate, 2 * rate, 0x10_0002);
  const parts = ["RIFF", numbers(36 + size), "WAVEfmt ", format, "data", numbers(size), samples];
  return URL.createObjectURL(new Blob(parts, { type: "audio/wav" }));
}
