import { useState } from "react";
import { friendWords } from "words/friend";
import { type Relationship, RelationshipType } from "../../core/model/types";
import { befriend, directWith, unrelate } from "../../core/relationships";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Tool } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { MenuButton } from "../../ui/menu";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { useTitle } from "../../ui/title";
import { attempt } from "../../ui/toast";
import { tip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { personMenu } from "../avatars/user-handlers";
import { AddFriend } from "./add-friend";

const tabs = ["online", "all", "pending", "blocked", "add"] as const;
type Tab = (typeof tabs)[number];

/** Friends, requests of both sides, and whom one has blocked. */
export function Friends({ back }: { back: string }) {
  const words = useWords(friendWords);
  const all = useValue(() => [...client.store.relationships.values()], []);
  const [chosen, setTab] = useState<Tab>();
  const [query, setQuery] = useState("");
  useTitle(words.friends);
  const asks = all.filter(({ type }) => type === RelationshipType.incoming).length;
  const tab =
    chosen ?? (asks > 0 ? "pending" : all.some(({ type }) => type === RelationshipType.friend) ? "online" : "add");
  return (
    <>
      <header>
        <Link className="tool only-phone" to={back} {...tip(words.friends)}>
          <Icon name="back" />
        </Link>
        <Icon name="members" />
        <h1>{words.friends}</h1>
      </header>
      <Tabs<Tab>
        label={words.tabs}
        value={tab}
        onChange={setTab}
        tabs={tabs.map((value) => ({ value, label: words[value], count: value === "pending" ? asks : 0 }))}
      >
        {tab === "add" ? <AddFriend /> : <FriendList tab={tab} all={all} query={query} onQuery={setQuery} />}
      </Tabs>
    </>
  );
}

interface FriendListProps {
  tab: Exclude<Tab, "add">;
  all: readonly Relationship[];
  query: string;
  onQuery(query: string): void;
}

function FriendList({ tab, all, query, onQuery }: FriendListProps) {
  const words = useWords(friendWords);
  const shown = useValue(() => {
    const { presences, nameOf } = {
      presences: client.store.presences,
      nameOf: (id: string) => client.store.nameOf(id),
    };
    const isHere = (id: string) => (presences.get(id)?.status ?? "offline") !== "offline";
    const wanted = query.trim().toLowerCase();
    return all
      .filter(({ type, id }) => belongs(tab, type, isHere(id)))
      .filter(({ id, user }) => `${nameOf(id)} ${user.username}`.toLowerCase().includes(wanted))
      .sort((a, b) => a.type - b.type || nameOf(a.id).localeCompare(nameOf(b.id)));
  }, [tab, all, query]);
  const { name: title, hint } = words.none[tab];
  return (
    <>
      {(tab === "all" || query) && (
        <input
          type="search"
          className="search"
          aria-label={words.find}
          placeholder={words.find}
          value={query}
          onChange={(event) => onQuery(event.target.value)}
        />
      )}
      {shown.length === 0 ? (
        <div className="nothing">
          <b>{query ? words.notFound : title}</b>
          {!query && <p>{hint}</p>}
        </div>
      ) : (
        <>
          <h2>{words.count({ name: words[tab], count: shown.length })}</h2>
          <ul className="friends">
            {shown.map((relationship) => (
              <Friend key={relationship.id} relationship={relationship} />
            ))}
          </ul>
        </>
      )}
    </>
  );
}

function belongs(tab: Tab, type: number, isHere: boolean): boolean {
  if (tab === "pending") return type === RelationshipType.incoming || type === RelationshipType.outgoing;
  if (tab === "blocked") return type === RelationshipType.blocked;
  return type === RelationshipType.friend && (tab === "all" || isHere);
}

function Friend({ relationship: { id, type, user } }: { relationship: Relationship }) {
  const words = useWords(friendWords);
  const presence = useValue(() => client.store.presences.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id), [id]);
  const known = useValue(() => client.store.users.get(id) ?? user, [id, user]);
  const change = (deed: () => Promise<void>) => () => attempt(words.notChanged, deed);
  const write = () =>
    attempt(words.notOpened, async () => go(addressOf({ at: "channel", guild: null, channel: await directWith(id) })));
  const isFriend = type === RelationshipType.friend;
  const below =
    type === RelationshipType.incoming
      ? words.incoming
      : type === RelationshipType.outgoing
        ? words.outgoing
        : presence?.text || `@${known.username}`;
  return (
    <li>
      <Link className="person" to={addressOf({ at: "person", user: id })} {...personMenu(id)}>
        <Face user={known} status={isFriend ? (presence?.status ?? "offline") : undefined} />
        <span className="who-name">
          <b dir="auto">{name}</b>
          <small dir="auto">{below}</small>
        </span>
      </Link>
      {isFriend && <Tool icon="direct" label={words.write(name)} onClick={write} />}
      {isFriend && (
        <MenuButton
          label={words.more(name)}
          items={() => [
            { label: words.profile, icon: "person", run: () => go(addressOf({ at: "person", user: id })) },
            "line",
            { label: words.remove, icon: "close", hard: true, run: change(() => unrelate(known)) },
          ]}
        />
      )}
      {type === RelationshipType.incoming && (
        <Tool icon="check" label={words.accept(name)} onClick={change(() => befriend(known))} />
      )}
      {type === RelationshipType.incoming && (
        <Tool icon="close" label={words.decline(name)} onClick={change(() => unrelate(known))} />
      )}
      {type === RelationshipType.outgoing && (
        <Tool icon="close" label={words.withdraw(name)} onClick={change(() => unrelate(known))} />
      )}
      {type === RelationshipType.blocked && (
        <Tool icon="close" label={words.unblock(name)} onClick={change(() => unrelate(known))} />
      )}
    </li>
  );
}
