import { useEffect, useState } from "react";
import { groupWords } from "words/group";
import type { Channel, Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button, Tool } from "../../ui/button";
import { Ask, Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field } from "../../ui/field";
import { PictureField } from "../../ui/picture-field";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { changeGroup, setRecipient } from "./group-actions";
import { Group } from "./group-avatar";

/** A group's name, picture and people. */
export function GroupDialog({ id, onClose }: { id: Id; onClose(): void }) {
  const words = useWords(groupWords);
  const group = useValue(() => client.store.channels.get(id), [id]);
  const me = useValue(() => client.store.me.get(), []);
  const [name, setName] = useState<string>();
  useEffect(() => {
    if (!group) onClose();
  }, [group, onClose]);
  if (!group || !me) return null;
  const save = async () => {
    if (name === undefined || (await changeGroup(group, { name: name.trim() || null }))) onClose();
  };
  return (
    <Dialog title={words.about} onClose={onClose}>
      <form className="group-name" action={save}>
        <Field
          label={words.name}
          value={name ?? group.name ?? ""}
          onChange={setName}
          maxLength={100}
          dir="auto"
          data-autofocus
        />
        <Button submit>{words.save}</Button>
      </form>
      <PictureField
        label={words.picture}
        width={256}
        height={256}
        isRound
        hasPicture={Boolean(group.icon)}
        onChange={(icon) => changeGroup(group, { icon })}
      >
        <Group channel={group} />
      </PictureField>
      <ul className="roster">
        {[me, ...(group.recipients ?? [])].map((user) => (
          <Person key={user.id} group={group} user={user} hasTools={group.owner_id === me.id && user !== me} />
        ))}
      </ul>
    </Dialog>
  );
}

function Person({ group, user, hasTools }: { group: Channel; user: User; hasTools: boolean }) {
  const words = useWords(groupWords);
  const name = useValue(() => client.store.nameOf(user.id), [user.id]);
  const handOver = () =>
    open((close) => (
      <Ask
        title={`${words.handOver(name)}?`}
        answer={words.handOver(name)}
        onAnswer={() => changeGroup(group, { owner: user.id })}
        onClose={close}
      >
        <p>{words.handOverHint}</p>
      </Ask>
    ));
  return (
    <li>
      <Face user={user} size="little" />
      <b dir="auto">{name}</b>
      {group.owner_id === user.id && <span className="tag">{words.owner}</span>}
      {hasTools && <Tool icon="crown" label={words.handOver(name)} onClick={handOver} />}
      {hasTools && <Tool icon="close" label={words.remove(name)} onClick={() => setRecipient(group.id, user, false)} />}
    </li>
  );
}
