import { useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { optimistic } from "../../core/actions";
import type { Emoji, Guild, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { PictureField } from "../../ui/picture-field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";

type OwnEmoji = Emoji & { id: Id };

/** The community's own emoji. */
export function EmojiPage({ guild }: { guild: Guild }) {
  const t = useStrings(guildSettingsStrings);
  const path = `/guilds/${guild.id}/emojis`;
  const event = (emojis: readonly OwnEmoji[]) => ["GUILD_EMOJIS_UPDATE", { guild_id: guild.id, emojis }] as const;
  const change = (next: OwnEmoji[], ask: () => Promise<unknown>) => optimistic([event(next)], [event(now())], ask);
  const now = () => client.store.guilds.peek(guild.id)?.emojis ?? [];
  const add = (image: string | null) =>
    image &&
    tryOrToast(t.notAdded, async () => {
      const emoji = await client.api.post<OwnEmoji>(path, { name: freeName(now()), image });
      client.applyOptimistic(...event([...now().filter(({ id }) => id !== emoji.id), emoji]));
    });
  const remove = (emoji: OwnEmoji) =>
    tryOrToast(t.notDeleted, () =>
      change(
        now().filter(({ id }) => id !== emoji.id),
        () => client.api.delete(`${path}/${emoji.id}`),
      ),
    );
  const rename = (emoji: OwnEmoji, name: string) =>
    tryOrToast(t.notKept, () =>
      change(
        now().map((one) => (one.id === emoji.id ? { ...one, name } : one)),
        () => client.api.patch(`${path}/${emoji.id}`, { name }),
      ),
    );
  return (
    <div className="sheet">
      <p>{t.emojiText}</p>
      <PictureField
        label={t.addEmoji}
        hint={t.emojiNameHint}
        width={128}
        height={128}
        hasPicture={false}
        onChange={add}
      >
        {null}
      </PictureField>
      {guild.emojis.length === 0 && <p>{t.noEmoji}</p>}
      <ul className="own-emoji">
        {guild.emojis.map((emoji) => (
          <li key={emoji.id}>
            <img src={`/emojis/${emoji.id}.webp?size=96`} alt="" />
            <NameField emoji={emoji} onRename={(name) => rename(emoji, name)} />
            <IconButton icon="delete" label={t.removeEmoji(emoji.name)} onClick={() => remove(emoji)} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function NameField({ emoji, onRename }: { emoji: OwnEmoji; onRename(name: string): void }) {
  const t = useStrings(guildSettingsStrings);
  const [name, setName] = useState(emoji.name);
  const keep = () => {
    if (name.length < 2) setName(emoji.name);
    else if (name !== emoji.name) onRename(name);
  };
  return (
    <input
      aria-label={t.renameEmoji(emoji.name)}
      value={name}
      onChange={(event) => setName(event.target.value.replace(/\W/g, "").slice(0, 32))}
      onBlur={keep}
      onKeyDown={(event) => event.key === "Enter" && event.currentTarget.blur()}
      spellCheck={false}
    />
  );
}

/** A name that no other emoji has, until the person gives it a better one. */
function freeName(emoji: readonly OwnEmoji[]): string {
  const taken = new Set(emoji.map(({ name }) => name));
  for (let number = emoji.length + 1; ; number += 1) if (!taken.has(`emoji_${number}`)) return `emoji_${number}`;
}
