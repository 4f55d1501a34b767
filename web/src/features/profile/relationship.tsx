import { profileWords } from "words/profile";
import { announce } from "../../core/event-bus";
import { words as wordsOf } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { type Id, RelationshipType, type User } from "../../core/model/types";
import { show } from "../../core/overlays";
import { befriend, block, directWith, unrelate } from "../../core/relationships";
import { addressOf, placeAt } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Menu, MenuButton, type MenuItems } from "../../ui/menu";
import type { Anchor } from "../../ui/popover";
import { address, go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";

/** The person's relationship with somebody else, and the actions that change it. `onGone`: the page changes. */
export function Relation({ user, name, onGone }: { user: User; name: string; onGone?: () => void }) {
  const words = useWords(profileWords);
  const type = useValue(() => client.store.relationships.get(user.id)?.type, [user.id]);
  const isMe = useValue(() => client.store.me.get()?.id === user.id, [user.id]);
  if (isMe) {
    return (
      <Button
        onClick={() => {
          onGone?.();
          go(addressOf({ at: "settings", page: "profile" }));
        }}
      >
        {words.edit}
      </Button>
    );
  }
  const write = () => writeTo(user.id, onGone);
  const items = () => relationItems(user, name);
  const asks = type === RelationshipType.incoming;
  const canAdd = !user.bot && (!type || asks);
  const says = {
    [RelationshipType.friend]: words.isFriend,
    [RelationshipType.blocked]: words.blocked,
    [RelationshipType.incoming]: words.asks,
    [RelationshipType.outgoing]: words.isAsked,
  }[type ?? 0];
  return (
    <>
      {says && <small>{says}</small>}
      <div className="profile-deeds">
        {type !== RelationshipType.blocked && (
          <Button icon="direct" onClick={write}>
            {words.write(name)}
          </Button>
        )}
        {canAdd && (
          <Button kind="plain" icon="personAdd" onClick={related(() => befriend(user))}>
            {asks ? words.accept : words.add}
          </Button>
        )}
        <MenuButton label={words.more(name)} items={items} />
      </div>
    </>
  );
}

const related = (deed: () => Promise<void>) => () => attempt(wordsOf(profileWords).notRelated, deed);

function writeTo(user: Id, onGone?: () => void): Promise<boolean> {
  return attempt(wordsOf(profileWords).notOpened, async () => {
    const channel = await directWith(user);
    onGone?.();
    go(addressOf({ at: "channel", guild: null, channel }));
  });
}

function relationItems(user: User, name: string): MenuItems {
  const words = wordsOf(profileWords);
  const type = client.store.relationships.peek(user.id)?.type;
  return [
    type === RelationshipType.outgoing && { label: words.withdraw, icon: "close", run: related(() => unrelate(user)) },
    type === RelationshipType.friend && { label: words.unfriend, icon: "close", run: related(() => unrelate(user)) },
    { label: words.copyId, icon: "copy", run: () => copy(user.id, words.copied) },
    "line",
    type === RelationshipType.blocked
      ? { label: words.unblock, icon: "check", run: related(() => unrelate(user)) }
      : {
          label: words.block,
          icon: "close",
          hard: true,
          run: () => open((close) => <Block user={user} name={name} onClose={close} />),
        },
  ];
}

interface PersonMenuProps {
  user: Id;
  guild?: Id | undefined;
  at: Anchor;
  /** A moderator's actions. */
  tools: MenuItems;
  onClose(): void;
}

/** The menu of a person, by a right click or a long press on them. */
export function PersonMenu({ user: id, guild, at, tools, onClose }: PersonMenuProps) {
  const words = useWords(profileWords);
  const user = useValue(() => client.store.users.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id, guild), [id, guild]);
  const type = useValue(() => client.store.relationships.get(id)?.type, [id]);
  const canMention = useValue(() => {
    const place = placeAt(address.get());
    const channel = place.at === "channel" ? place.channel : undefined;
    return channel !== undefined && (client.store.permissions({ channel }) & Permission.sendMessages) !== 0n;
  }, []);
  const other = id === client.store.me.get()?.id ? undefined : user;
  const asks = type === RelationshipType.incoming;
  const items: MenuItems = [
    { label: words.profile, icon: "person", run: () => show({ what: "person", user: id, guild, at }) },
    // After the menu has given the focus back.
    canMention && { label: words.mention, icon: "mention", run: () => setTimeout(announce, 0, "MENTION_PRESSED", id) },
    other && type !== RelationshipType.blocked && { label: words.message, icon: "direct", run: () => writeTo(id) },
    other &&
      !other.bot &&
      (!type || asks) && {
        label: asks ? words.accept : words.add,
        icon: "personAdd",
        run: related(() => befriend(other)),
      },
    "line",
    ...tools,
    "line",
    ...(other ? relationItems(other, name) : []),
  ];
  return <Menu label={words.more(name)} at={at} items={items} onClose={onClose} />;
}

function Block({ user, name, onClose }: { user: User; name: string; onClose(): void }) {
  const words = useWords(profileWords);
  return (
    <Ask
      title={words.blockTitle(name)}
      answer={words.block}
      hard
      onAnswer={() => attempt(words.notRelated, () => block(user))}
      onClose={onClose}
    >
      <p>{words.blockText}</p>
    </Ask>
  );
}
