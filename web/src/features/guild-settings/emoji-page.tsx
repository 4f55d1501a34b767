import { useState } from "react";
import { guildSettingsWords } from "words/guildSettings";
import { foreseen } from "../../core/actions";
import type { Emoji, Guild, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Tool } from "../../ui/button";
import { PictureField } from "../../ui/picture-field";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";

type OwnEmoji = Emoji & { id: Id };

/** The community's own emoji. */
export function EmojiPage({ guild }: { guild: Guild }) {
  const words = useWords(guildSettingsWords);
  const path = `/guilds/${guild.id}/emojis`;
  const event = (emojis: readonly OwnEmoji[]) => ["GUILD_EMOJIS_UPDATE", { guild_id: guild.id, emojis }] as const;
  const change = (next: OwnEmoji[], ask: () => Promise<unknown>) => foreseen([event(next)], [event(now())], ask);
  const now = () => client.store.guilds.peek(guild.id)?.emojis ?? [];
  const add = (image: string | null) =>
    image &&
    attempt(words.notAdded, async () => {
      const emoji = await client.api.post<OwnEmoji>(path, { name: freeName(now()), image });
      client.foresee(...event([...now().filter(({ id }) => id !== emoji.id), emoji]));
    });
  const remove = (emoji: OwnEmoji) =>
    attempt(words.notDeleted, () =>
      change(
        now().filter(({ id }) => id !== emoji.id),
        () => client.api.delete(`${path}/${emoji.id}`),
      ),
    );
  const rename = (emoji: OwnEmoji, name: string) =>
    attempt(words.notKept, () =>
      change(
        now().map((one) => (one.id === emoji.id ? { ...one, name } : one)),
        () => client.api.patch(`${path}/${emoji.id}`, { name }),
      ),
    );
  return (
    <div className="sheet">
      <p>{words.emojiText}</p>
      <PictureField
        label={words.addEmoji}
        hint={words.emojiNameHint}
        width={128}
        height={128}
        hasPicture={false}
        onChange={add}
      >
        {null}
      </PictureField>
      {guild.emojis.length === 0 && <p>{words.noEmoji}</p>}
      <ul className="own-emoji">
        {guild.emojis.map((emoji) => (
          <li key={emoji.id}>
            <img src={`/emojis/${emoji.id}.webp`} alt="" />
            <NameField emoji={emoji} onRename={(name) => rename(emoji, name)} />
            <Tool icon="delete" label={words.removeEmoji(emoji.name)} onClick={() => remove(emoji)} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function NameField({ emoji, onRename }: { emoji: OwnEmoji; onRename(name: string): void }) {
  const words = useWords(guildSettingsWords);
  const [name, setName] = useState(emoji.name);
  const keep = () => {
    if (name.length < 2) setName(emoji.name);
    else if (name !== emoji.name) onRename(name);
  };
  return (
    <input
      aria-label={words.renameEmoji(emoji.name)}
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
