import { type ReactNode, useState } from "react";
import { newMemberSettingsStrings } from "strings/newMemberSettings";
import { ChannelType, type Id } from "../../../core/model/types";
import { client } from "../../../core/start";
import { Button, IconButton } from "../../../ui/button";
import { Select } from "../../../ui/field";
import { useStrings } from "../../../ui/strings";
import { useValue } from "../../../ui/value";
import { EmojiPopover } from "../../emoji/popover";
import { Decoration } from "../parts";
import type { OptionalEmoji } from "../types";

interface ListEditorProps<T> {
  items: readonly T[];
  limit: number;
  /** The title of the item with this number, from 1. */
  nameOf(number: number): string;
  addLabel: string;
  create(): T;
  onChange(items: T[]): void;
  children(item: T, change: (item: T) => void, name: string): ReactNode;
  /** Each item is a single field, labelled by its name. */
  isFlat?: boolean;
}

/** A list whose items can be added, changed, moved up and removed. */
export function ListEditor<T>({
  items,
  limit,
  nameOf,
  addLabel,
  create,
  onChange,
  children,
  isFlat,
}: ListEditorProps<T>) {
  const t = useStrings(newMemberSettingsStrings);
  const replace = (index: number, count: number, ...by: T[]) =>
    onChange([...items.slice(0, index), ...by, ...items.slice(index + count)]);
  return (
    <div className="list-editor">
      {items.map((item, index) => {
        const name = nameOf(index + 1);
        const raise = () => replace(index - 1, 2, item, ...items.slice(index - 1, index));
        const fields = children(item, (changed) => replace(index, 1, changed), name);
        const tools = (
          <div key="tools" className="list-editor-tools">
            <IconButton icon="up" label={t.moveUp(name)} disabled={index === 0} onClick={raise} />
            <IconButton icon="delete" label={t.remove(name)} onClick={() => replace(index, 1)} />
          </div>
        );
        return isFlat ? (
          <div key={name} className="list-editor-row">
            {fields}
            {tools}
          </div>
        ) : (
          <fieldset key={name} className="list-editor-card">
            <legend>{name}</legend>
            {tools}
            {fields}
          </fieldset>
        );
      })}
      {items.length < limit && (
        <Button kind="plain" icon="add" onClick={() => onChange([...items, create()])}>
          {addLabel}
        </Button>
      )}
    </div>
  );
}

interface Choice {
  value: Id;
  label: string;
}

export function useChannelChoices(guild: Id, withCategories: boolean): Choice[] {
  return useValue(() => client.store.channelsOf(guild), [guild])
    .filter(({ type }) => withCategories || type !== ChannelType.category)
    .map(({ id, name, type }) => ({ value: id, label: `${type === ChannelType.category ? "" : "#"}${name}` }));
}

interface MultiSelectProps {
  label: string;
  hint?: string;
  choices: readonly Choice[];
  chosen: readonly Id[];
  onChange(chosen: Id[]): void;
}

/** Any number of roles or channels. One that the editor cannot see is shown by its id. */
export function MultiSelect({ label, hint, choices, chosen, onChange }: MultiSelectProps) {
  const t = useStrings(newMemberSettingsStrings);
  return (
    <div className="multi-select">
      <Select
        label={label}
        hint={hint}
        value=""
        options={[{ value: "", label: t.add }, ...choices.filter(({ value }) => !chosen.includes(value))]}
        onChange={(id) => id && onChange([...chosen, id])}
      />
      {chosen.length > 0 && (
        <ul>
          {chosen.map((id) => {
            const name = choices.find(({ value }) => value === id)?.label ?? id;
            return (
              <li key={id}>
                <bdi>{name}</bdi>
                <IconButton
                  icon="close"
                  label={t.remove(name)}
                  onClick={() => onChange(chosen.filter((one) => one !== id))}
                />
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}

export const noEmoji: OptionalEmoji = { id: null, name: null };

interface EmojiFieldProps {
  guild: Id;
  emoji: OptionalEmoji;
  onChange(emoji: OptionalEmoji): void;
}

export function EmojiField({ guild, emoji, onChange }: EmojiFieldProps) {
  const t = useStrings(newMemberSettingsStrings);
  const [at, setAt] = useState<Element>();
  const pick = (picked: string) => {
    const [, name = picked, id = null] = /(\w+):(\d+)$/.exec(picked) ?? [];
    onChange({ id, name });
    setAt(undefined);
  };
  return (
    <div className="list-editor-row">
      <Button kind="plain" onClick={(event) => setAt(event.currentTarget)}>
        <Decoration emoji={emoji} />
        {t.emoji}
      </Button>
      {emoji.name && <IconButton icon="close" label={t.remove(t.emoji)} onClick={() => onChange(noEmoji)} />}
      {at && <EmojiPopover at={at} guild={guild} onPick={pick} onClose={() => setAt(undefined)} />}
    </div>
  );
}
