import { railWords } from "words/rail";
import type { Id } from "../../core/model/types";
import { show } from "../../core/overlays";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Crest } from "../../ui/avatar";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import { reordered, useOrder } from "../../ui/sortable";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";

/** The communities one is in, and the way to direct messages. `open`: the guild on the page, null for direct messages. */
export function Rail({ open }: { open: Id | null | undefined }) {
  const words = useWords(railWords);
  const order = useValue(() => client.store.guildOrder.get(), []);
  const item = useOrder({
    move: (id, spot, other) =>
      import("./order").then(({ arrangeGuilds }) => arrangeGuilds(reordered(order, id, spot, other))),
    step: (id, by) => import("./order").then(({ stepped }) => stepped(order, id, by)?.()),
  });
  const menuOf = (id: Id) => contextMenu((at) => show({ what: "guild-menu", id, at, side: "beside" }));
  return (
    <nav className="rail" aria-label={words.communities}>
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
      <button type="button" className="guild add" {...tip(words.add)} onClick={() => show({ what: "new-guild" })}>
        <Icon name="add" />
      </button>
    </nav>
  );
}

function DirectLink({ isOpen }: { isOpen: boolean }) {
  const words = useWords(railWords);
  const { mentions } = useValue(() => client.store.unread("direct"), []);
  const asked = useValue(() => [...client.store.relationships.values()].filter(({ type }) => type === 3).length, []);
  const count = mentions + asked;
  return (
    <Link
      to={addressOf({ at: "channel", guild: null })}
      className="guild"
      aria-current={isOpen ? "page" : undefined}
      {...tip(count > 0 ? `${words.direct}, ${words.mentions(count)}` : words.direct)}
    >
      <Icon name="direct" />
      <Count of={count} />
    </Link>
  );
}

function GuildLink({ id, isOpen }: { id: Id; isOpen: boolean }) {
  const words = useWords(railWords);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const { unread, mentions } = useValue(() => client.store.unread({ guild: id }), [id]);
  if (!guild) return null;
  const state = [
    guild.name,
    guild.unavailable && words.unavailable,
    mentions > 0 ? words.mentions(mentions) : unread && words.unread,
  ];
  return (
    <Link
      to={addressOf({ at: "channel", guild: id })}
      className={`guild ${unread ? "unread" : ""} ${guild.unavailable ? "away" : ""}`}
      aria-current={isOpen ? "page" : undefined}
      {...tip(state.filter(Boolean).join(", "))}
    >
      <Crest guild={guild} />
      <Count of={mentions} />
    </Link>
  );
}

function Count({ of: count }: { of: number }) {
  return count > 0 ? (
    <span className="count" aria-hidden="true">
      {count > 99 ? "99+" : count}
    </span>
  ) : null;
}
