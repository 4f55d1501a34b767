import type { ReactElement } from "react";
import { useEffect, useState } from "react";
import { threadWords } from "words/thread";
import { type Channel, type Id, type Message, MessageType } from "../../core/model/types";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Markdown } from "../markdown/markdown";
import { learnThread } from "./actions";

/** Asks for a channel that the store lacks, because it may be an archived thread. Shows its child if it is none. */
export function FindThread({ id, children }: { id: Id; children: ReactElement }) {
  const line = useValue(() => client.line.get().state, []);
  const [isAsked, setAsked] = useState(false);
  useEffect(() => {
    if (line !== "open") return;
    client.api
      .get<Channel>(`/channels/${id}`)
      .then(learnThread, () => {})
      .then(() => setAsked(true));
  }, [id, line]);
  return isAsked || line === "offline" || line === "away" ? children : <div className="page-waits" aria-busy="true" />;
}

/** A thread's channel and state, in the place of a topic. */
export function ThreadNote({ thread }: { thread: Channel }) {
  const words = useWords(threadWords);
  const parent = useValue(() => client.store.channels.get(thread.parent_id ?? ""), [thread.parent_id]);
  return (
    <>
      {parent && <Link to={channelAddress(parent)}>{words.within(parent.name ?? "")}</Link>}
      {thread.thread_metadata?.archived && <span>{` · ${words.archived}`}</span>}
      {thread.thread_metadata?.locked && <span>{` · ${words.locked}`}</span>}
    </>
  );
}

/** The message at which a thread was started, if there is one. */
export function Starter({ channel, guild }: { channel: Id; guild: Id | undefined }) {
  const parent = useValue(() => client.store.channels.get(channel)?.parent_id, [channel]);
  const { data, error } = useQuery(`thread-starter/${channel}`, (signal) =>
    client.api.get<Message>(`/channels/${parent}/messages/${channel}`, {}, signal),
  );
  const author = useValue(() => data && client.store.faceOf(data.author, guild), [data, guild]);
  if (!data || !author || error || data.type === MessageType.thread) return null;
  return (
    <blockquote className="thread-starter">
      <p>
        <Face user={author} size="tiny" />
        <b dir="auto">{author.global_name || author.username}</b>
      </p>
      <Markdown text={data.content} guild={guild} />
      <Attachments files={data.attachments} />
    </blockquote>
  );
}
