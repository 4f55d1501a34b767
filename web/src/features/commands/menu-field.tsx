import { useEffect, useState } from "react";
import { commandStrings } from "strings/command";
import { searchMembers } from "../../core/member-search";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Combobox } from "./combobox";
import type { Input, Source, Value } from "./inputs";
import type { Choice } from "./types";

export interface InputProps {
  input: Input;
  place: { guild: Id | undefined; channel?: Id };
  value: Value;
  error?: string | undefined;
  onChange(value: Value): void;
}

/** The name of a role, a channel or a person. */
export function labelOf(id: Id, guild: Id | undefined): string {
  const role = guild ? client.store.roles(guild).get(id) : undefined;
  if (role) return role.name.replace(/^@?/, "@");
  const channel = client.store.channels.get(id);
  return channel ? `#${channel.name}` : client.store.nameOf(id, guild);
}

function choicesOf(
  source: Source,
  { channel_types: types = [] }: Input,
  { guild, channel = "" }: InputProps["place"],
): Choice[] {
  const { store } = client;
  const choice = ({ id }: { id: Id }) => ({ value: id, label: labelOf(id, guild) });
  if (source === "users") {
    const users = guild
      ? [...store.members(guild).values()].map(({ user }) => user)
      : [store.me.get(), ...(store.channels.get(channel)?.recipients ?? [])];
    return users.flatMap((user) => (user ? { ...choice(user), description: user.username } : []));
  }
  if (!guild) return [];
  if (source === "roles") return [...store.roles(guild).values()].map(choice);
  const visible = [...store.channels.values()].filter(
    ({ id, guild_id }) => guild_id === guild && store.permissions({ channel: id }) !== 0n,
  );
  return visible.filter(({ type }) => types.length === 0 || types.includes(type)).map(choice);
}

/** Chooses one or several of a list, which typing narrows. A single choice shows in the field, several show below it. */
export function MenuField({ input, place, value, error, onChange }: InputProps) {
  const t = useStrings(commandStrings);
  const { guild } = place;
  const { sources = [], max_values: most = 1 } = input;
  const [query, setQuery] = useState<string>();
  const [hasFocus, setFocus] = useState(false);
  const labels = useValue(
    () => value.map((id) => input.choices?.find((one) => one.value === id)?.label ?? labelOf(String(id), guild)),
    [value, input, guild],
  );
  const found = useValue(() => {
    if (!hasFocus) return [];
    const wanted = query?.toLowerCase() ?? "";
    return [...(input.choices ?? []), ...(input.sources ?? []).flatMap((source) => choicesOf(source, input, place))]
      .filter(
        (one) =>
          (most === 1 || !value.includes(one.value)) &&
          `${one.label} ${one.description ?? ""}`.toLowerCase().includes(wanted),
      )
      .slice(0, 25);
  }, [hasFocus, query, value, input, place, most]);
  const memberQuery = (sources.includes("users") && query) || "";
  useEffect(() => searchMembers(guild, memberQuery, 150), [guild, memberQuery]);
  return (
    <div className="command-menu">
      <Combobox
        label={input.label}
        hint={query && found.length === 0 ? t.nothing : input.hint}
        error={error}
        disabled={input.disabled}
        placeholder={input.placeholder || t.choose}
        value={query ?? (most === 1 ? labels.join() : "")}
        choices={found}
        onFocus={(event) => {
          setFocus(true);
          event.target.select();
        }}
        onBlur={() => {
          setFocus(false);
          setQuery(undefined);
        }}
        onChange={(text) => {
          setQuery(text);
          if (most === 1 && value.length > 0) onChange([]);
        }}
        onChoose={(choice) => {
          setQuery(undefined);
          onChange(most === 1 ? [choice.value] : [...value, choice.value]);
        }}
      />
      <Icon name="down" />
      {most > 1 && value.length > 0 && (
        <ul>
          {labels.map((label, index) => (
            <li key={String(value[index])} dir="auto">
              {label}
              <IconButton
                icon="close"
                label={t.remove(label)}
                disabled={input.disabled}
                onClick={() => onChange(value.filter((_, at) => at !== index))}
              />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
