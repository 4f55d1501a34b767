import { useState } from "react";
import { friendStrings } from "strings/friend";
import { type Relationship, RelationshipType } from "../../core/model/types";
import { addFriend, openDirectChannel, removeRelationship } from "../../core/relationships";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { MenuButton } from "../../ui/menu";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { useTitle } from "../../ui/title";
import { tryOrToast } from "../../ui/toast";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { statusText } from "../avatars/status-text";
import { userMenuProps } from "../avatars/user-handlers";
import { Slot } from "../slots/slots";
import { AddFriend } from "./add-friend";

const tabs = ["online", "all", "pending", "blocked", "add"] as const;
type Tab = (typeof tabs)[number];

/** Friends, requests of both sides, and whom one has blocked. */
export function Friends({ back }: { back: string }) {
  const t = useStrings(friendStrings);
  const all = useValue(() => [...client.store.relationships.values()], []);
  const [chosen, setTab] = useState<Tab>();
  const [query, setQuery] = useState("");
  useTitle(t.friends);
  const asks = all.filter(({ type }) => type === RelationshipType.incoming).length;
  const tab =
    chosen ?? (asks > 0 ? "pending" : all.some(({ type }) => type === RelationshipType.friend) ? "online" : "add");
  return (
    <>
      <header>
        <Link className="tool only-phone" to={back} isBack {...tooltip(t.friends)}>
          <Icon name="back" />
        </Link>
        <Icon name="members" />
        <h1>{t.friends}</h1>
        <p />
        <Slot name="friends-header" props={{}} />
      </header>
      <Tabs<Tab>
        label={t.tabs}
        value={tab}
        onChange={setTab}
        tabs={tabs.map((value) => ({ value, label: t[value], count: value === "pending" ? asks : 0 }))}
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
  const t = useStrings(friendStrings);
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
  const { name: title, hint } = t.none[tab];
  return (
    <>
      {(tab === "all" || query) && (
        <input
          type="search"
          className="search"
          aria-label={t.find}
          placeholder={t.find}
          value={query}
          onChange={(event) => onQuery(event.target.value)}
        />
      )}
      {shown.length === 0 ? (
        <div className="nothing">
          <b>{query ? t.notFound : title}</b>
          {!query && <p>{hint}</p>}
        </div>
      ) : (
        <>
          <h2>{t.count({ name: t[tab], count: shown.length })}</h2>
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
  const t = useStrings(friendStrings);
  const presence = useValue(() => client.store.presences.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id), [id]);
  const known = useValue(() => client.store.users.get(id) ?? user, [id, user]);
  const change = (action: () => Promise<void>) => () => tryOrToast(t.notChanged, action);
  const write = () =>
    tryOrToast(t.notOpened, async () =>
      navigate(routePath({ at: "channel", guild: null, channel: await openDirectChannel(id) })),
    );
  const isFriend = type === RelationshipType.friend;
  const below =
    type === RelationshipType.incoming
      ? t.incoming
      : type === RelationshipType.outgoing
        ? t.outgoing
        : statusText(presence) || `@${known.username}`;
  return (
    <li>
      <Link className="person" to={routePath({ at: "person", user: id })} {...userMenuProps(id)}>
        <Avatar user={known} status={isFriend ? (presence?.status ?? "offline") : undefined} />
        <span className="who-name">
          <b dir="auto">{name}</b>
          <small dir="auto">{below}</small>
        </span>
      </Link>
      {isFriend && <IconButton icon="direct" label={t.write(name)} onClick={write} />}
      {isFriend && (
        <MenuButton
          label={t.more(name)}
          items={() => [
            { label: t.profile, icon: "person", run: () => navigate(routePath({ at: "person", user: id })) },
            "separator",
            { label: t.remove, icon: "close", danger: true, run: change(() => removeRelationship(known)) },
          ]}
        />
      )}
      {type === RelationshipType.incoming && (
        <IconButton icon="check" label={t.accept(name)} onClick={change(() => addFriend(known))} />
      )}
      {type === RelationshipType.incoming && (
        <IconButton icon="close" label={t.decline(name)} onClick={change(() => removeRelationship(known))} />
      )}
      {type === RelationshipType.outgoing && (
        <IconButton icon="close" label={t.withdraw(name)} onClick={change(() => removeRelationship(known))} />
      )}
      {type === RelationshipType.blocked && (
        <IconButton icon="close" label={t.unblock(name)} onClick={change(() => removeRelationship(known))} />
      )}
    </li>
  );
}
