import { useEffect, useState } from "react";
import { threadWords } from "words/thread";
import { reason } from "../../core/i18n/error-messages";
import { type Channel, ChannelType, type Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Tool } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { MemberFace } from "../avatars/member-avatar";
import { rightsIn, setMember } from "./actions";

/** The gateway answers for so many members at a time. */
const mostAsked = 100;
const mostFound = 6;

/** Lists the people who have joined a thread, and adds or removes some. */
export function ThreadPeople({ thread, onClose }: { thread: Channel; onClose(): void }) {
  const { id, guild_id: guild = "" } = thread;
  const words = useWords(threadWords);
  const rights = useValue(() => rightsIn(id), [id]);
  const [query, setQuery] = useState("");
  const { data: joined, error } = useQuery(`thread-members/${id}`, async (signal) => {
    const ids = (await client.api.get<{ user_id: Id }[]>(`/channels/${id}/thread-members`, {}, signal)).map(
      (one) => one.user_id,
    );
    const unknown = ids.filter((user) => !client.store.members(guild).peek(user));
    while (unknown.length > 0) await client.loadMembers(guild, { users: unknown.splice(0, mostAsked) });
    return ids;
  });
  const found = useValue(
    () =>
      named(guild, query)
        .filter((user) => !joined?.includes(user))
        .slice(0, mostFound),
    [guild, query, joined],
  );
  useEffect(() => {
    if (!query || !client.store.guilds.peek(guild)?.large) return;
    const timer = setTimeout(() => client.loadMembers(guild, { query }).catch(() => {}), 250);
    return () => clearTimeout(timer);
  }, [guild, query]);
  const isActive = !thread.thread_metadata?.archived;
  const isOwn = thread.type === ChannelType.privateThread && thread.owner_id === client.store.me.get()?.id;
  return (
    <Dialog title={words.people} onClose={onClose}>
      {isActive && rights.write && (
        <Field label={words.find} value={query} onChange={setQuery} maxLength={32} data-autofocus />
      )}
      {!joined && <p>{error ? `${words.notLoaded}: ${reason(error)}` : words.loading}</p>}
      <ul className="roster">
        {[...found, ...(joined ?? [])].map((user) => {
          const isIn = !found.includes(user);
          return (
            <Person
              key={user}
              thread={thread}
              id={user}
              isIn={isIn}
              mayChange={isActive && (!isIn || isOwn || rights.manage)}
            />
          );
        })}
      </ul>
    </Dialog>
  );
}

function named(guild: Id, query: string): Id[] {
  if (!query) return [];
  return [...client.store.members(guild).values()]
    .filter(({ nick, user }) =>
      [nick, user.global_name, user.username].some((name) => name?.toLowerCase().includes(query.toLowerCase())),
    )
    .map(({ user }) => user.id);
}

function Person({ thread, id, isIn, mayChange }: { thread: Channel; id: Id; isIn: boolean; mayChange: boolean }) {
  const words = useWords(threadWords);
  const user = useValue(() => client.store.users.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id, thread.guild_id), [id, thread]);
  if (!user) return null;
  return (
    <li>
      <MemberFace user={user} guild={thread.guild_id} size="little" />
      <b dir="auto">{name}</b>
      {mayChange && (
        <Tool
          icon={isIn ? "close" : "add"}
          label={isIn ? words.remove(name) : words.add(name)}
          onClick={() => setMember(thread.id, id, !isIn)}
        />
      )}
    </li>
  );
}
