import { railStrings } from "strings/rail";
import type { Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { GuildIcon } from "../../ui/avatar";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import { reorder, useSortable } from "../../ui/sortable";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";

/** The communities one is in, and the way to direct messages. `open`: the guild on the page, null for direct messages. */
export function GuildRail({ open }: { open: Id | null | undefined }) {
  const t = useStrings(railStrings);
  const order = useValue(() => client.store.guildOrder.get(), []);
  const item = useSortable({
    move: (id, spot, other) =>
      import("./order").then(({ reorderGuilds }) => reorderGuilds(reorder(order, id, spot, other))),
    step: (id, by) => import("./order").then(({ moveGuildAction }) => moveGuildAction(order, id, by)?.()),
  });
  const menuOf = (id: Id) => contextMenu((at) => showOverlay({ type: "guild-menu", id, at, side: "beside" }));
  return (
    <nav className="rail" aria-label={t.communities}>
      <DirectLink isOpen={open === null} />
      <hr />
      {order.length > 0 && (
        <ul>
          {order.map((id) => (
            <li key={id} {...item(id)} {...menuOf(id)}>
              <GuildLink id={id} isOpen={open === id} />
            </li>
          ))}
        </ul>
      )}
      <button
        type="button"
        className="guild add"
        {...tooltip(t.add)}
        onClick={() => showOverlay({ type: "new-guild" })}
      >
        <Icon name="add" />
      </button>
    </nav>
  );
}

function DirectLink({ isOpen }: { isOpen: boolean }) {
  const t = useStrings(railStrings);
  const { mentions } = useValue(() => client.store.unread("direct"), []);
  const asked = useValue(() => [...client.store.relationships.values()].filter(({ type }) => type === 3).length, []);
  const count = mentions + asked;
  return (
    <Link
      to={routePath({ at: "channel", guild: null })}
      className="guild"
      aria-current={isOpen ? "page" : undefined}
      {...tooltip(count > 0 ? `${t.direct}, ${t.mentions(count)}` : t.direct)}
    >
      <Icon name="direct" />
      <Badge of={count} />
    </Link>
  );
}

function GuildLink({ id, isOpen }: { id: Id; isOpen: boolean }) {
  const t = useStrings(railStrings);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const { unread, mentions } = useValue(() => client.store.unread({ guild: id }), [id]);
  if (!guild) return null;
  const state = [
    guild.name,
    guild.unavailable && t.unavailable,
    mentions > 0 ? t.mentions(mentions) : unread && t.unread,
  ];
  return (
    <Link
      to={routePath({ at: "channel", guild: id })}
      className={`guild ${unread ? "unread" : ""} ${guild.unavailable ? "away" : ""}`}
      aria-current={isOpen ? "page" : undefined}
      {...tooltip(state.filter(Boolean).join(", "))}
    >
      <GuildIcon guild={guild} />
      <Badge of={mentions} />
    </Link>
  );
}

function Badge({ of: count }: { of: number }) {
  return count > 0 ? (
    <span className="count" aria-hidden="true">
      {count > 99 ? "99+" : count}
    </span>
  ) : null;
}
