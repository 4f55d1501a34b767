import type { ReactElement } from "react";
import { useEffect, useState } from "react";
import { threadStrings } from "strings/thread";
import { type Channel, type Id, type Message, MessageType } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Stickers } from "../files/stickers";
import { Markdown } from "../markdown/markdown";
import { cacheThread } from "./actions";

/** Asks for a channel that the store lacks, because it may be an archived thread. Shows its child if it is none. */
export function FindThread({ id, children }: { id: Id; children: ReactElement }) {
  const connection = useValue(() => client.connection.get().state, []);
  const [isAsked, setAsked] = useState(false);
  useEffect(() => {
    if (connection !== "open") return;
    client.api
      .get<Channel>(`/channels/${id}`)
      .then(cacheThread, () => {})
      .then(() => setAsked(true));
  }, [id, connection]);
  return isAsked || connection === "offline" || connection === "reconnecting" ? (
    children
  ) : (
    <div className="page-waits" aria-busy="true" />
  );
}

/** A thread's channel and state, in the place of a topic. */
export function ThreadNote({ thread }: { thread: Channel }) {
  const t = useStrings(threadStrings);
  const parent = useValue(() => client.store.channels.get(thread.parent_id ?? ""), [thread.parent_id]);
  return (
    <>
      {parent && <Link to={channelPath(parent)}>{t.within(parent.name ?? "")}</Link>}
      {thread.thread_metadata?.archived && <span>{` · ${t.archived}`}</span>}
      {thread.thread_metadata?.locked && <span>{` · ${t.locked}`}</span>}
    </>
  );
}

/** The message at which a thread was started, if there is one. */
export function Starter({ channel, guild }: { channel: Id; guild: Id | undefined }) {
  const parent = useValue(() => client.store.channels.get(channel)?.parent_id, [channel]);
  const { data, error } = useQuery(`thread-starter/${channel}`, (signal) =>
    client.api.get<Message>(`/channels/${parent}/messages/${channel}`, {}, signal),
  );
  const author = useValue(() => data && client.store.displayUser(data.author, guild), [data, guild]);
  if (!data || !author || error || data.type === MessageType.thread) return null;
  return (
    <blockquote className="thread-starter">
      <p>
        <Avatar user={author} size="tiny" />
        <b dir="auto">{author.global_name || author.username}</b>
      </p>
      <Markdown text={data.content} guild={guild} />
      <Attachments files={data.attachments} />
      <Stickers items={data.sticker_items} />
    </blockquote>
  );
}
