import { ApiError, unreadableFile } from "../api/api";
import { isSameEmoji } from "../history/block";
import type { Place } from "../history/log";
import type { Emoji, Id, Message } from "../model/types";
import { Cell, together } from "../reactive";
import { overlay } from "./apply-pending";
import type { Courier, Outcome } from "./job-sender";
import { type Keep, MemoryKeep } from "./job-storage";
import type { Complaint, Draft, Outbox, Pending } from "./outbox";
import { afterFailure, type Deed, due, errorOf, inOrder, isDoubtful, type Job, laneOf, newKey, wakeAt } from "./queue";

export interface OutboxWorld {
  readonly courier: Courier;
  /** Whether there is a line to the server. */
  isOpen(): boolean;
  /** Where a channel's log stands. */
  head(channel: Id): Place;
  /** The most bytes that a file may have. */
  fileLimit(): number;
  /** A job is done, and this came of it. */
  settled(outcome: Outcome): void;
  /** Runs the task when no other tab runs one. */
  alone(task: () => Promise<void>): Promise<void>;
  /** Tells the other tabs that the queue has changed. */
  tell(news: News): void;
}

/** A message between tabs. `done`: the job with this key has finished with this outcome. */
export interface News {
  readonly done?: { readonly key: string; readonly outcome: Outcome };
}

interface Work {
  readonly control: AbortController;
  readonly sent: Cell<number>;
}

const longestPause = 30_000;
/** So long later messages wait for an upload: a small file and the words about it keep their order. */
const headStart = 1000;

/** The queue of what this browser has for the server, and the one who works it off. */
export class LocalOutbox implements Outbox {
  readonly #world: OutboxWorld;
  #keep: Keep = new MemoryKeep();
  readonly #jobs = new Cell<readonly Job[]>([]);
  readonly #working = new Cell<ReadonlyMap<string, Work>>(new Map());
  /** Messages that the gateway has shown already, though nobody has said yet that they are stored. */
  readonly #echoed = new Cell<ReadonlySet<string>>(new Set());
  /** The jobs that the database will hold in a moment; null for those that will be gone. */
  readonly #unwritten = new Map<string, Job | null>();
  readonly #blobs = new Map<string, Blob>();
  /** Lanes in which something went wrong that passes, with how often, and until when they rest. */
  readonly #pauses = new Map<string, { times: number; until: number }>();
  /** Lanes whose upload has used up its head start. */
  readonly #slow = new Set<string>();
  #turn: Promise<void> | undefined;
  #stir = () => {};
  #timer: ReturnType<typeof setTimeout> | undefined;
  #lastWritten = 0;

  constructor(world: OutboxWorld) {
    this.#world = world;
  }

  pending(channel: Id): readonly Pending[] {
    const echoed = this.#echoed.get();
    return this.#jobs
      .get()
      .flatMap((job) =>
        job.deed === "send" && job.channel === channel && !echoed.has(job.key) ? [this.#pendingOf(job)] : [],
      );
  }

  /** The channel's messages with what was done to them here. */
  overlay(channel: Id, messages: readonly Message[]): readonly Message[] {
    const jobs = this.#jobs.get().filter((job) => job.channel === channel);
    return overlay(messages, jobs);
  }

  send(channel: Id, draft: Draft, silent = false): void {
    const files = draft.files.map(({ file, description }) => {
      const key = newKey();
      this.#blobs.set(key, file);
      return { key, name: file.name, size: file.size, type: file.type, ...(description && { description }) };
    });
    this.#add(channel, {
      deed: "send",
      content: draft.content,
      reply: draft.reply ?? null,
      files,
      ...(silent && { silent }),
    });
  }

  forward(channel: Id, message: Message): void {
    this.#add(channel, { deed: "send", content: "", reply: null, files: [], forward: message });
  }

  edit(message: Message, content: string): void {
    this.#add(message.channel_id, { deed: "edit", message: message.id, content });
  }

  remove(message: Message): void {
    this.#add(message.channel_id, { deed: "remove", message: message.id });
  }

  react(message: Message, emoji: string, add: boolean): void {
    const [, name = "", id = ""] = emoji.match(/^(.+):(\d+)$/) ?? [];
    const chosen: Emoji = id ? { id, name } : { id: null, name: emoji };
    const known = message.reactions?.find((reaction) => isSameEmoji(reaction.emoji, chosen))?.emoji;
    this.#add(message.channel_id, { deed: "react", message: message.id, emoji: known ?? chosen, add });
  }

  retry(key: string): void {
    const job = this.#find(key);
    if (!job) return;
    const { refusal, notBefore, ...anew } = job;
    this.#pauses.delete(laneOf(job));
    this.#put(this.#checked(anew as Job));
  }

  takeBack(key: string): Pending | undefined {
    const job = this.#find(key);
    if (job?.deed !== "send") return undefined;
    const work = this.#working.get().get(key);
    const size = job.files.reduce((sum, file) => sum + file.size, 0);
    // Once all is on its way the message may be stored, whatever we do.
    if (work && (size === 0 || work.sent.get() >= size)) return undefined;
    const pending = this.#pendingOf(job);
    work?.control.abort();
    this.#drop(job);
    return pending;
  }

  complaint(message: Id): Complaint | null {
    for (const job of this.#jobs.get()) {
      if (job.deed === "send" || job.message !== message || !job.refusal) continue;
      const error = errorOf(job.refusal);
      return job.deed === "edit" ? { error, deed: job.deed, text: job.content } : { error, deed: job.deed };
    }
    return null;
  }

  again(message: Id): void {
    for (const job of this.#refusedOf(message)) this.retry(job.key);
  }

  forget(message: Id): void {
    for (const job of this.#refusedOf(message)) this.#drop(job);
  }

  /** The gateway shows a message of one's own: it stands in the channel now. It is not stored before that was answered. */
  echoed(nonce: string): void {
    if (this.#find(nonce)) this.#echoed.update((keys) => new Set([...keys, nonce]));
  }

  /** Another tab has news. */
  async heard({ done }: News): Promise<void> {
    if (done) {
      together(() => {
        this.#world.settled(done.outcome);
        this.#jobs.update((jobs) => jobs.filter(({ key }) => key !== done.key));
      });
    }
    await this.#read();
    this.run();
  }

  /** Goes on with what somebody who has logged in has left. */
  async open(keep: Keep): Promise<void> {
    this.#keep = keep;
    // Somebody may have been faster than the disk.
    for (const job of this.#jobs.get()) this.#writeDown(job, true);
    await this.#read();
    this.run();
  }

  /** They have logged out; what was not sent waits for them. */
  close(): void {
    for (const { control } of this.#working.get().values()) control.abort();
    clearTimeout(this.#timer);
    this.#keep = new MemoryKeep();
    this.#unwritten.clear();
    this.#blobs.clear();
    this.#pauses.clear();
    this.#slow.clear();
    this.#jobs.set([]);
  }

  /** There is a line again: what failed for want of one need not wait any longer. */
  connected(): void {
    this.#pauses.clear();
    this.run();
  }

  /** Works off what is due, unless there is no line or another tab does it already. */
  run(): void {
    this.#stir();
    if (this.#turn || !this.#world.isOpen()) return;
    if (this.#due().length === 0) {
      this.#plan();
      return;
    }
    this.#turn = this.#world
      .alone(async () => {
        await this.#read();
        await this.#workOff();
      })
      .then(
        () => {
          this.#turn = undefined;
          // Something may have come while the turn was given up.
          this.run();
        },
        () => {
          this.#turn = undefined;
          this.#timer = setTimeout(() => this.run(), 1000);
        },
      );
  }

  #find(key: string): Job | undefined {
    return this.#jobs.get().find((job) => job.key === key);
  }

  #refusedOf(message: Id): Job[] {
    return this.#jobs.get().filter((job) => job.deed !== "send" && job.message === message && job.refusal);
  }

  #add(channel: Id, deed: Deed): void {
    this.#lastWritten = Math.max(Date.now(), this.#lastWritten + 1);
    const job: Job = {
      key: newKey(),
      channel,
      writtenAt: this.#lastWritten,
      place: this.#world.head(channel),
      ...deed,
    };
    this.#put(this.#checked(job));
  }

  /** A file that the server would not take is refused here, before a byte of it is kept or sent. */
  #checked(job: Job): Job {
    if (job.deed !== "send" || job.files.every(({ size }) => size <= this.#world.fileLimit())) return job;
    return { ...job, refusal: { status: 413, code: 40005, message: "Request entity too large", fields: {} } };
  }

  /** Shows a job as it is now, and writes it down. */
  #put(job: Job): void {
    const isNew = !this.#find(job.key);
    this.#jobs.update((jobs) => inOrder([...jobs.filter(({ key }) => key !== job.key), job]));
    this.#writeDown(job, isNew);
  }

  /** `isNew`: the bytes of its files are to be written, too. */
  #writeDown(job: Job, isNew: boolean): void {
    const files = new Map<string, Blob>();
    if (isNew && job.deed === "send" && !job.refusal) {
      for (const { key } of job.files) files.set(key, this.#blobs.get(key) as Blob);
    }
    void this.#write(job.key, job, () => this.#keep.put(job, files));
  }

  #drop(job: Job): void {
    this.#jobs.update((jobs) => jobs.filter(({ key }) => key !== job.key));
    if (job.deed === "send") for (const { key } of job.files) this.#blobs.delete(key);
    void this.#write(job.key, null, () => this.#keep.delete(job));
  }

  async #write(key: string, job: Job | null, write: () => Promise<void>): Promise<void> {
    this.#unwritten.set(key, job);
    try {
      await write();
      if (this.#unwritten.get(key) === job) this.#unwritten.delete(key);
    } catch {
      // The disk is full, or the database is gone: it lives as long as this page.
    }
    this.#world.tell({});
    this.run();
  }

  async #read(): Promise<void> {
    const kept = new Map<string, Job>();
    try {
      for (const job of await this.#keep.all()) kept.set(job.key, job);
    } catch {
      return; // The jobs known here carry on.
    }
    for (const [key, job] of this.#unwritten) {
      if (job) kept.set(key, job);
      else kept.delete(key);
    }
    this.#jobs.set(inOrder(kept.values()));
    void this.#bringFiles();
  }

  /** Files that were added before a reload, or in another tab: to be shown, and to be taken back. */
  async #bringFiles(): Promise<void> {
    for (const job of this.#jobs.get()) {
      if (job.deed !== "send" || job.files.every(({ key }) => this.#blobs.has(key))) continue;
      try {
        const files = await this.#filesOf(job);
        for (const [index, { key }] of job.files.entries()) this.#blobs.set(key, files[index] as File);
        this.#jobs.update((jobs) => [...jobs]);
      } catch {
        // It is told when the message is to be sent.
      }
    }
  }

  #due(): Job[] {
    const now = Date.now();
    const keys = this.#working.get();
    const busy = new Set(this.#jobs.get().flatMap((job) => (keys.has(job.key) ? [laneOf(job)] : [])));
    for (const [lane, { until }] of this.#pauses) if (until > now) busy.add(lane);
    return due(this.#jobs.get(), busy, this.#slow, now);
  }

  /** One job a lane at a time, until nothing is due. */
  async #workOff(): Promise<void> {
    const under = new Set<Promise<void>>();
    for (;;) {
      if (this.#world.isOpen()) {
        for (const job of this.#due()) {
          const work = this.#work(job).finally(() => under.delete(work));
          under.add(work);
        }
      }
      if (under.size === 0) return;
      // A job that waits for its time must not wait for a long upload as well.
      this.#plan();
      const news = new Promise<void>((stir) => {
        this.#stir = stir;
      });
      await Promise.race([news, ...under]);
    }
  }

  async #work(job: Job): Promise<void> {
    const work: Work = { control: new AbortController(), sent: new Cell(0) };
    const { signal } = work.control;
    this.#working.update((working) => new Map([...working, [job.key, work]]));
    const { courier } = this.#world;
    const late = setTimeout(() => this.#letPass(job), headStart);
    try {
      const found = isDoubtful(job, Date.now()) ? await courier.find(job) : undefined;
      const files = job.deed === "send" && !found ? await this.#filesOf(job) : [];
      const outcome = found
        ? { t: "MESSAGE_CREATE", d: found }
        : await courier.deliver(job, files, (bytes) => work.sent.set(bytes), signal);
      this.#pauses.delete(laneOf(job));
      this.#slow.delete(laneOf(job));
      together(() => {
        this.#world.settled(outcome);
        this.#stop(job);
        this.#drop(job);
      });
      this.#world.tell({ done: { key: job.key, outcome } });
    } catch (error) {
      this.#stop(job);
      if (!signal.aborted) this.#failed(job, error);
    }
    clearTimeout(late);
  }

  #letPass(job: Job): void {
    if (laneOf(job) === job.channel) return;
    this.#slow.add(laneOf(job));
    this.#stir();
  }

  #stop(job: Job): void {
    this.#working.update((working) => new Map([...working].filter(([key]) => key !== job.key)));
    this.#echoed.update((keys) => (keys.has(job.key) ? new Set([...keys].filter((key) => key !== job.key)) : keys));
  }

  #failed(job: Job, error: unknown): void {
    const next = afterFailure(job, error, Date.now());
    if (next === "done") {
      this.#drop(job);
    } else if (next) {
      this.#put(next);
    } else {
      const times = (this.#pauses.get(laneOf(job))?.times ?? 0) + 1;
      this.#pauses.set(laneOf(job), { times, until: Date.now() + Math.min(longestPause, 500 * 2 ** times) });
      this.#letPass(job);
    }
  }

  #filesOf(job: Job & { deed: "send" }): Promise<Blob[]> {
    return Promise.all(
      job.files.map(async ({ key, name, type }) => {
        const blob = this.#blobs.get(key);
        // A folder, or a file that has changed since it was chosen, would fail like a lost connection, again and again.
        if (
          blob &&
          (await blob
            .slice(0, 1)
            .arrayBuffer()
            .catch(() => false))
        )
          return blob;
        const bytes = await this.#keep.file(key).catch(() => undefined);
        if (!bytes) throw new ApiError(-1, unreadableFile, "The file cannot be read.");
        return new File([bytes], name, { type });
      }),
    );
  }

  /** Comes back when something is due that has to wait. */
  #plan(): void {
    clearTimeout(this.#timer);
    const now = Date.now();
    const pauses = [...this.#pauses.values()].flatMap(({ until }) => (until > now ? [until] : []));
    const next = Math.min(wakeAt(this.#jobs.get(), now), ...pauses);
    // Longer than a day is longer than a timer counts.
    if (Number.isFinite(next)) this.#timer = setTimeout(() => this.run(), Math.min(next - now, 86_400_000));
  }

  #pendingOf(job: Job & { deed: "send" }): Pending {
    const work = this.#working.get().get(job.key);
    let sent = work?.sent.get() ?? 0;
    const files = job.files.map((file) => {
      const progress = file.size === 0 ? 1 : Math.min(1, Math.max(0, sent / file.size));
      sent -= file.size;
      const blob = this.#blobs.get(file.key);
      return { ...file, progress, ...(blob && { blob }) };
    });
    const answered = job.reply?.message;
    return {
      key: job.key,
      channel: job.channel,
      content: job.content,
      reply: answered
        ? {
            message: answered.id,
            author: answered.author.global_name || answered.author.username,
            excerpt: answered.content.slice(0, 200),
            mention: job.reply?.mention ?? false,
          }
        : null,
      files,
      ...(job.forward && { forward: job.forward }),
      ...(job.silent && { silent: true }),
      writtenAt: job.writtenAt,
      state: job.refusal ? "failed" : work ? "sending" : "waits",
      until: !job.refusal && job.notBefore && job.notBefore > Date.now() ? job.notBefore : null,
      error: job.refusal ? errorOf(job.refusal) : null,
    };
  }
}
