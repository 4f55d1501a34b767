import type { Api } from "../api/api";
import type { Upload } from "../api/upload";
import type { Sent } from "../gateway/gateway";
import { type LogAnswer, logPage } from "../history/log";
import { type Emoji, type Message, type OwnUser, silentFlag } from "../model/types";
import type { Job } from "./queue";

/** The result of a finished job, in the form of the event that it will cause or has caused. */
export interface Outcome {
  readonly t: string;
  readonly d: unknown;
}

export interface CourierWorld {
  readonly api: Api;
  readonly upload: Upload;
  me(): OwnUser | undefined;
  /** Sends a text over the gateway, where no picture that loads stands in its way. */
  send(message: { nonce: string; [key: string]: unknown }): Promise<Sent>;
}

type SendJob = Job & { deed: "send" };

/** Brings one job to the server. */
export class Courier {
  readonly #world: CourierWorld;

  constructor(world: CourierWorld) {
    this.#world = world;
  }

  async deliver(
    job: Job,
    files: readonly Blob[],
    told: (bytes: number) => void,
    signal: AbortSignal,
  ): Promise<Outcome> {
    const { api } = this.#world;
    const path = `/channels/${job.channel}/messages`;
    switch (job.deed) {
      case "send":
        return { t: "MESSAGE_CREATE", d: await this.#send(job, files, told, signal) };
      case "edit":
        return { t: "MESSAGE_UPDATE", d: await api.patch(`${path}/${job.message}`, { content: job.content }) };
      case "remove":
        await api.delete(`${path}/${job.message}`);
        return { t: "MESSAGE_DELETE", d: { id: job.message, channel_id: job.channel } };
      case "react": {
        const target = `${path}/${job.message}/reactions/${encodeURIComponent(nameOf(job.emoji))}/@me`;
        await (job.add ? api.put(target) : api.delete(target));
        const d = { message_id: job.message, channel_id: job.channel, emoji: job.emoji, user_id: this.#world.me()?.id };
        return { t: job.add ? "MESSAGE_REACTION_ADD" : "MESSAGE_REACTION_REMOVE", d };
      }
    }
  }

  /** Looks in the channel's log for a message that may have been stored although no answer came. */
  async find(job: Job): Promise<Message | undefined> {
    let after = job.place.seq;
    for (;;) {
      const page = await this.#world.api.get<LogAnswer>(`/channels/${job.channel}/events`, {
        after_seq: after,
        limit: logPage,
      });
      for (const { t, d } of page.events) {
        const message = d as unknown as Message;
        const isOwn = t === "MESSAGE_CREATE" && message.author.id === this.#world.me()?.id;
        if (isOwn && String(message.nonce) === job.key) return message;
      }
      const last = page.events.at(-1)?.d.seq;
      if (last === undefined || last >= page.last_seq) return undefined;
      after = last;
    }
  }

  async #send(
    job: SendJob,
    files: readonly Blob[],
    told: (bytes: number) => void,
    signal: AbortSignal,
  ): Promise<Message> {
    if (job.forward) {
      // The answer has what the message said: only the server knows that for certain.
      const { id, channel_id } = job.forward;
      const message_reference = { type: 1, message_id: id, channel_id };
      const body = { nonce: job.key, enforce_nonce: true, message_reference };
      return this.#world.api.post<Message>(`/channels/${job.channel}/messages`, body);
    }
    const reply = job.reply && {
      message_reference: { message_id: job.reply.message.id, fail_if_not_exists: false },
      allowed_mentions: { parse: ["users", "roles", "everyone"], replied_user: job.reply.mention },
    };
    const body = {
      content: job.content,
      nonce: job.key,
      enforce_nonce: true,
      ...reply,
      ...(job.silent && { flags: silentFlag }),
    };
    if (files.length === 0) {
      return this.#stored(job, await this.#world.send({ ...body, channel_id: job.channel }));
    }
    const form = new FormData();
    const attachments = job.files.map(({ name, description }, id) => ({ id, filename: name, description }));
    form.append("payload_json", JSON.stringify({ ...body, attachments }));
    for (const [index, file] of files.entries()) form.append(`files[${index}]`, file, job.files[index]?.name);
    return this.#world.upload<Message>(`/channels/${job.channel}/messages`, form, told, signal);
  }

  /** The message as the event will bring it, but for what the server finds in its text. */
  #stored(job: SendJob, sent: Sent): Message {
    const message: Message = {
      id: sent.id,
      channel_id: job.channel,
      author: this.#world.me() as OwnUser,
      content: job.content,
      timestamp: sent.timestamp,
      edited_timestamp: null,
      pinned: false,
      mention_everyone: false,
      mentions: [],
      mention_roles: [],
      attachments: [],
      embeds: [],
      type: job.reply ? 19 : 0,
      flags: job.silent ? silentFlag : 0,
      nonce: job.key,
    };
    if (!job.reply) return message;
    const { id } = job.reply.message;
    return {
      ...message,
      message_reference: { channel_id: job.channel, message_id: id },
      referenced_message: job.reply.message,
    };
  }
}

/** How a path names an emoji. */
function nameOf({ id, name }: Emoji): string {
  return id ? `${name}:${id}` : name;
}
