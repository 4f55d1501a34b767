import { botStrings } from "strings/bot";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Select } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The guilds to which the user may add a bot. */
export function useManagedGuilds() {
  return useValue(
    () =>
      client.store.guildOrder
        .get()
        .filter((id) => client.store.permissions({ guild: id }) & Permission.manageGuild)
        .flatMap((id) => client.store.guilds.get(id) ?? []),
    [],
  );
}

interface GuildSelectProps {
  guilds: readonly { id: Id; name: string }[];
  value: Id;
  onChange(guild: Id): void;
}

export function GuildSelect({ guilds, value, onChange }: GuildSelectProps) {
  const t = useStrings(botStrings);
  return (
    <Select
      label={t.where}
      value={value}
      onChange={onChange}
      options={guilds.map(({ id, name }) => ({ value: id, label: name }))}
    />
  );
}
