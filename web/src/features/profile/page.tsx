import { useState } from "react";
import { profileWords } from "words/profile";
import { longDate } from "../../core/i18n/times";
import { timeOf } from "../../core/model/ids";
import type { Id } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Crest, Face } from "../../ui/avatar";
import { TextField } from "../../ui/field";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { attempt } from "../../ui/toast";
import { tip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { Markdown } from "../markdown/markdown";
import { Banner } from "./banner";
import { useProfile } from "./profile";
import { Relation } from "./relationship";

/** Everything that one may know of somebody, on a page with an address. */
export function PersonPage({ user: id, back }: { user: Id; back: string }) {
  const words = useWords(profileWords);
  const { data, error } = useProfile(id);
  const user = useValue(() => client.store.users.get(id), [id]) ?? data?.user;
  const name = useValue(() => client.store.nameOf(id), [id]);
  const presence = useValue(() => client.store.presences.get(id), [id]);
  const isMe = useValue(() => client.store.me.get()?.id === id, [id]);
  useTitle(user ? name : undefined);
  if (!user) {
    return error ? (
      <section className="start">
        <h1>{words.unknown}</h1>
        <p>{words.unknownHint}</p>
      </section>
    ) : (
      <div aria-busy="true" />
    );
  }
  return (
    <article className="profile whole">
      <Link className="tool only-phone" to={back} {...tip(words.back)}>
        <Icon name="back" />
      </Link>
      <Banner user={user} banner={data?.user_profile.banner} color={data?.user_profile.accent_color} />
      <div className="body">
        <div className="profile-top">
          <Face user={user} size="huge" status={presence?.status ?? "offline"} />
        </div>
        <div>
          <h1 dir="auto">
            {name}
            {user.bot && <span className="tag">{words.bot}</span>}
          </h1>
          <small>{words.since({ name: user.username, date: longDate(timeOf(id)) })}</small>
        </div>
        {presence?.text && <p dir="auto">{presence.text}</p>}
        {data?.user_profile.bio && (
          <div className="bio" dir="auto">
            <Markdown text={data.user_profile.bio} />
          </div>
        )}
        <Relation user={user} name={name} />
        {error && <p>{words.failed}</p>}
        {!isMe && <Note user={id} />}
        <Mutual
          title={words.mutualGuilds}
          items={data?.mutual_guilds ?? []}
          render={(guild) => <GuildLink guild={guild.id} />}
        />
        <Mutual
          title={words.mutualFriends}
          items={data?.mutual_friends ?? []}
          render={(friend) => (
            <Link className="person" to={addressOf({ at: "person", user: friend.id })}>
              <Face user={friend} size="little" />
              <span dir="auto">{friend.global_name || friend.username}</span>
            </Link>
          )}
        />
      </div>
    </article>
  );
}

function Mutual<T extends { id: Id }>({
  title,
  items,
  render,
}: {
  title: string;
  items: T[];
  render(item: T): React.ReactNode;
}) {
  if (items.length === 0) return null;
  return (
    <section>
      <h2>{title}</h2>
      <ul className="mutual">
        {items.map((item) => (
          <li key={item.id}>{render(item)}</li>
        ))}
      </ul>
    </section>
  );
}

function GuildLink({ guild: id }: { guild: Id }) {
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  if (!guild) return null;
  return (
    <Link className="person" to={addressOf({ at: "channel", guild: id })}>
      <Crest guild={guild} size="little" />
      <span dir="auto">{guild.name}</span>
      <Icon name="forward" />
    </Link>
  );
}

/** The person's own note about somebody. */
function Note({ user }: { user: Id }) {
  const words = useWords(profileWords);
  const key = `notes/${user}`;
  // Nobody has written one yet: the server says 404.
  const load = () => client.api.get<{ note: string }>(`/users/@me/notes/${user}`).catch(() => ({ note: "" }));
  const { data } = useQuery(key, load);
  const [text, setText] = useState<string>();
  const save = () => {
    if (text === undefined || text === data?.note) return;
    attempt(words.noteNotKept, async () => {
      await client.api.put(`/users/@me/notes/${user}`, { note: text });
      client.queries.set(key, { note: text });
    });
  };
  return (
    <TextField
      label={words.note}
      hint={words.noteHint}
      value={text ?? data?.note ?? ""}
      onChange={setText}
      onBlur={save}
      maxLength={256}
      dir="auto"
    />
  );
}
