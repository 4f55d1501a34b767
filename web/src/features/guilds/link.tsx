import { railStrings } from "strings/rail";
import type { Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { GuildIcon } from "../../ui/avatar";
import { Badge } from "../../ui/badge";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import type { SortableItem } from "../../ui/sortable";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { useContributions } from "../slots/slots";

/** A community in the rail or in a folder. */
export function GuildItem({ id, isOpen, item }: { id: Id; isOpen: boolean; item: SortableItem }) {
  return (
    <li {...item(id)} {...contextMenu((at) => showOverlay({ type: "guild-menu", id, at, side: "beside" }))}>
      <GuildLink id={id} isOpen={isOpen} />
    </li>
  );
}

function GuildLink({ id, isOpen }: { id: Id; isOpen: boolean }) {
  const t = useStrings(railStrings);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const { unread, mentions } = useValue(() => client.store.unread({ guild: id }), [id]);
  const waiting = useContributions("guild-badge", { guild: id });
  if (!guild) return null;
  const state = [
    guild.name,
    guild.unavailable && t.unavailable,
    mentions > 0 ? t.mentions(mentions) : unread && t.unread,
    ...waiting.map(({ label }) => label),
  ];
  return (
    <Link
      to={routePath({ at: "channel", guild: id })}
      className={`guild ${unread ? "unread" : ""} ${guild.unavailable ? "away" : ""}`}
      aria-current={isOpen ? "page" : undefined}
      {...tooltip(state.filter(Boolean).join(", "))}
    >
      <GuildIcon guild={guild} />
      <Badge of={waiting.reduce((sum, { count }) => sum + count, mentions)} />
    </Link>
  );
}
