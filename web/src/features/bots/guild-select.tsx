import { botWords } from "words/bot";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Select } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The communities into which the person may put a bot. */
export function useRunGuilds() {
  return useValue(
    () =>
      client.store.guildOrder
        .get()
        .filter((id) => client.store.permissions({ guild: id }) & Permission.manageGuild)
        .flatMap((id) => client.store.guilds.get(id) ?? []),
    [],
  );
}

export function ChooseGuild({ value, onChange }: { value: Id; onChange(guild: Id): void }) {
  const words = useWords(botWords);
  const guilds = useRunGuilds();
  return (
    <Select
      label={words.where}
      value={value}
      onChange={onChange}
      options={guilds.map(({ id, name }) => ({ value: id, label: name }))}
    />
  );
}
