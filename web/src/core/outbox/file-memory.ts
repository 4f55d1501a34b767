import type { Change } from "../database/database";

let last: Promise<unknown> = Promise.resolve();

/** Runs tasks that hold whole files or decoded photos in memory one after the other, because a phone ends a page that takes too much. */
export function oneAtATime<T>(task: () => Promise<T>): Promise<T> {
  const result = last.then(task);
  last = result.catch(() => {});
  return result;
}

/** Frees bytes without waiting for the garbage collector, where the browser can. */
export function free(bytes: ArrayBuffer): void {
  (bytes as { transfer?(length: number): unknown }).transfer?.(0);
}

/** Makes a file of stored bytes, and frees those. */
export function fileOf(bytes: ArrayBuffer, name: string, type: string): File {
  const file = new File([bytes], name, { type });
  free(bytes);
  return file;
}

/** Reads files by their keys, and gives `write` the changes that store them. Without files it waits for nothing. */
export function storeFiles(files: readonly [string, Blob][], write: (puts: Change[]) => Promise<void>): Promise<void> {
  if (files.length === 0) return write([]);
  return oneAtATime(async () => {
    const read: { key: string; bytes: ArrayBuffer }[] = [];
    for (const [key, file] of files) read.push({ key, bytes: await file.arrayBuffer() });
    await write(read.map((put) => ({ shelf: "files", put })));
    for (const { bytes } of read) free(bytes);
  });
}
