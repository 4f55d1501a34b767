// Drafts and jobs store the originals of photos, with the choice as `shrinks`. A stored file's `bytes` is an
// `ArrayBuffer`, or a `Blob` if more than 8 MiB were saved at once.

import type { Database } from "../database/database";
import { readStoredFile, storeFiles } from "./file-memory";
import type { Job } from "./queue";

/** The storage of unfinished jobs: IndexedDB, or memory where that is missing. */
export interface JobStorage {
  all(): Promise<Job[]>;
  /** Keeps a job; with it, at its first time, the bytes of its files by their keys. */
  put(job: Job, files?: ReadonlyMap<string, Blob>): Promise<void>;
  delete(job: Job): Promise<void>;
  file(key: string): Promise<ArrayBuffer | undefined>;
}

/** Files are stored separately, so that a change of a job does not write them again. */
export class DatabaseJobStorage implements JobStorage {
  readonly #database: Database;
  readonly #done = new Set<string>();

  constructor(database: Database) {
    this.#database = database;
  }

  all(): Promise<Job[]> {
    return this.#database.all("jobs");
  }

  async put(job: Job, files: ReadonlyMap<string, Blob> = new Map()): Promise<void> {
    await storeFiles([...files], async (puts) => {
      // It may have been sent before its files were read.
      if (!this.#done.has(job.key)) await this.#database.write([...puts, { shelf: "jobs", put: job }]);
    });
  }

  async delete(job: Job): Promise<void> {
    this.#done.add(job.key);
    const files = job.deed === "send" ? job.files : [];
    const deletes = files.map(({ key }) => ({ shelf: "files" as const, delete: key }));
    await this.#database.write([{ shelf: "jobs", delete: job.key }, ...deletes]);
  }

  async file(key: string): Promise<ArrayBuffer | undefined> {
    return readStoredFile(this.#database, key);
  }
}

export class MemoryJobStorage implements JobStorage {
  readonly #jobs = new Map<string, Job>();
  readonly #files = new Map<string, Blob>();

  async all(): Promise<Job[]> {
    return [...this.#jobs.values()];
  }

  async put(job: Job, files: ReadonlyMap<string, Blob> = new Map()): Promise<void> {
    this.#jobs.set(job.key, job);
    for (const [key, blob] of files) this.#files.set(key, blob);
  }

  async delete(job: Job): Promise<void> {
    this.#jobs.delete(job.key);
    if (job.deed === "send") for (const { key } of job.files) this.#files.delete(key);
  }

  async file(key: string): Promise<ArrayBuffer | undefined> {
    return this.#files.get(key)?.arrayBuffer();
  }
}
