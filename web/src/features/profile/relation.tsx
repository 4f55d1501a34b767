import { type Id, RelationshipType, type User } from "../../core/model/types";
import { befriend, block, directWith, unrelate } from "../../core/people";
import { addressOf } from "../../core/places";
import { client } from "../../core/start";
import { go } from "../../ui/address";
import { Button } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Ask } from "../../ui/dialog";
import { MenuButton, type MenuItems } from "../../ui/menu";
import { open } from "../../ui/over";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useWords } from "../../ui/words";
import { profileWords } from "./words";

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
  const related = (deed: () => Promise<void>) => () => attempt(words.notRelated, deed);
  const write = () =>
    attempt(words.notOpened, async () => {
      const channel: Id = await directWith(user.id);
      onGone?.();
      go(addressOf({ at: "channel", guild: null, channel }));
    });
  const items = (): MenuItems => [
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
