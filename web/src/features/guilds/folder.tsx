import type { CSSProperties } from "react";
import { folderStrings } from "strings/folder";
import { railStrings } from "strings/rail";
import type { GuildFolder, Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { parseStringList, persisted } from "../../core/persisted";
import { client } from "../../core/start";
import { entryKey } from "../../core/store/guild-folders";
import { GuildIcon } from "../../ui/avatar";
import { Badge } from "../../ui/badge";
import { Icon } from "../../ui/icon";
import { contextMenu } from "../../ui/press";
import type { SortableItem } from "../../ui/sortable";
import { useStrings } from "../../ui/strings";
import { hexColor } from "../../ui/tint";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { GuildItem } from "./link";

/** The folders that are open on this device. */
const expanded = persisted<readonly string[]>("folders", [], parseStringList);

export const givenName = ({ name }: GuildFolder): string => (typeof name === "string" ? name : "");
export const givenColor = ({ color }: GuildFolder): number => (typeof color === "number" ? color & 0xffffff : 0);

/** A folder's name, or else those of its first communities. Read it inside `useValue`. */
export function folderName(folder: GuildFolder): string {
  const names = folder.guild_ids.slice(0, 3).map((id) => client.store.guilds.get(id)?.name);
  return givenName(folder) || names.join(", ") + (folder.guild_ids.length > names.length ? ", …" : "");
}

/** A folder in the rail. Closed, it shows its first four communities and what is unread in all of them. */
export function Folder({
  folder,
  open,
  item,
}: {
  folder: GuildFolder;
  open: Id | null | undefined;
  item: SortableItem;
}) {
  const t = useStrings(railStrings);
  const { named } = useStrings(folderStrings);
  const key = entryKey(folder);
  const ids = folder.guild_ids;
  const isExpanded = useValue(() => expanded.get().includes(key), [key]);
  const name = useValue(() => folderName(folder), [folder]);
  const guilds = useValue(() => ids.slice(0, 4).flatMap((id) => client.store.guilds.get(id) ?? []), [ids]);
  const states = useValue(
    () => (isExpanded ? [] : ids.map((guild) => client.store.unread({ guild }))),
    [ids, isExpanded],
  );
  const mentions = states.reduce((sum, state) => sum + state.mentions, 0);
  const isUnread = states.some(({ unread }) => unread);
  const label = [named(name), mentions > 0 ? t.mentions(mentions) : isUnread && t.unread];
  const color = givenColor(folder);
  const toggle = () =>
    expanded.update((all) => (isExpanded ? all.filter((one) => one !== key) : [...all, key].slice(-200)));
  return (
    <li className="guild-folder" style={color ? ({ "--folder": hexColor(color) } as CSSProperties) : undefined}>
      <div {...item(key)} {...contextMenu((at) => showOverlay({ type: "folder-menu", id: key, at }))}>
        <button
          type="button"
          className={isUnread ? "guild unread" : "guild"}
          aria-expanded={isExpanded}
          aria-current={(!isExpanded && ids.includes(open ?? "")) || undefined}
          {...tooltip(label.filter(Boolean).join(", "))}
          onClick={toggle}
        >
          {isExpanded ? (
            <Icon name="category" />
          ) : (
            guilds.map((guild) => <GuildIcon key={guild.id} guild={guild} size="tiny" />)
          )}
          <Badge of={mentions} />
        </button>
      </div>
      {isExpanded && (
        <ul>
          {ids.map((id) => (
            <GuildItem key={id} id={id} isOpen={open === id} item={item} />
          ))}
        </ul>
      )}
    </li>
  );
}
