import type { Database } from "../database/database";
import type { Job } from "./queue";

/** Where jobs lie until they are done: the database, or memory where there is none. */
export interface Keep {
  all(): Promise<Job[]>;
  /** Keeps a job; with it, at its first time, the bytes of its files by their keys. */
  put(job: Job, files?: ReadonlyMap<string, Blob>): Promise<void>;
  delete(job: Job): Promise<void>;
  file(key: string): Promise<ArrayBuffer | undefined>;
}

/** Files lie apart as plain bytes: not every browser keeps a blob. */
export class DatabaseKeep implements Keep {
  readonly #database: Database;
  readonly #done = new Set<string>();

  constructor(database: Database) {
    this.#database = database;
  }

  all(): Promise<Job[]> {
    return this.#database.all("jobs");
  }

  async put(job: Job, files: ReadonlyMap<string, Blob> = new Map()): Promise<void> {
    const read = [...files].map(async ([key, blob]) => ({ key, bytes: await blob.arrayBuffer() }));
    const kept = (await Promise.all(read)).map((file) => ({ shelf: "files" as const, put: file }));
    // It may have been sent before its files were read.
    if (this.#done.has(job.key)) return;
    await this.#database.write([...kept, { shelf: "jobs", put: job }]);
  }

  async delete(job: Job): Promise<void> {
    this.#done.add(job.key);
    const files = job.deed === "send" ? job.files : [];
    const gone = files.map(({ key }) => ({ shelf: "files" as const, delete: key }));
    await this.#database.write([{ shelf: "jobs", delete: job.key }, ...gone]);
  }

  async file(key: string): Promise<ArrayBuffer | undefined> {
    return (await this.#database.get<{ bytes: ArrayBuffer }>("files", key))?.bytes;
  }
}

export class MemoryKeep implements Keep {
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
