import { useState } from "react";
import { guildProfileWords } from "words/guildProfile";
import { Permission } from "../../core/model/permissions";
import type { Id, Member } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { PictureField } from "../../ui/picture-field";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";

/** Edits the name and the picture that a person has in one community. */
export function ProfileDialog({ guild, onClose }: { guild: Id; onClose(): void }) {
  const words = useWords(guildProfileWords);
  const me = useValue(() => client.store.me.get(), []);
  const member = useValue(() => me && client.store.members(guild).get(me.id), [guild, me]);
  const rights = useValue(() => client.store.permissions({ guild }), [guild]);
  const [changes, setChanges] = useState<{ nick?: string; avatar?: string | null }>({});
  if (!me || !member) return null;
  const mayRename = Boolean(rights & (Permission.changeNickname | Permission.manageNicknames));
  const { nick, avatar } = { ...member, ...changes };
  const save = () =>
    attempt(words.notSaved, async () => {
      const saved = await client.api.patch<Member>(`/guilds/${guild}/members/@me`, changes);
      client.foresee("GUILD_MEMBER_UPDATE", { ...saved, guild_id: guild });
      onClose();
    });
  return (
    <Dialog title={words.title} onClose={onClose}>
      <Field
        label={words.name}
        hint={mayRename ? words.nameHint : words.fixedName}
        value={nick ?? ""}
        onChange={(name) => setChanges({ ...changes, nick: name })}
        onKeyDown={({ key }) => key === "Enter" && save()}
        placeholder={me.global_name || me.username}
        disabled={!mayRename}
        maxLength={32}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      <PictureField
        label={words.picture}
        width={512}
        height={512}
        isRound
        hasPicture={Boolean(avatar)}
        onChange={(picture) => setChanges({ ...changes, avatar: picture })}
      >
        {changes.avatar ? (
          <span className="face big">
            <img src={changes.avatar} alt="" />
          </span>
        ) : (
          <Face user={avatar ? { ...me, avatar, avatar_guild: guild } : me} size="big" />
        )}
      </PictureField>
      <div className="answers">
        <Button onClick={save}>{words.save}</Button>
      </div>
    </Dialog>
  );
}
