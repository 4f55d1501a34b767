import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import { useValue } from "../../ui/value";

/** Those of a community's emoji or stickers that the person may change: all, or the ones that they made. */
export function useEditable<T extends { id: Id }>(
  guild: Id,
  kind: "emojis" | "stickers",
  all: readonly T[],
): readonly T[] {
  const manages = useValue(() => Boolean(client.store.permissions({ guild }) & Permission.manageEmoji), [guild]);
  const path = `/guilds/${guild}/${kind}` as const;
  // Events do not name the creators, so each new item needs a request.
  const { data } = useQuery(`${path}/creators/${manages || all.at(-1)?.id}`, async (signal) =>
    manages ? [] : client.api.get(path, {}, signal),
  );
  const own = new Set(data?.filter(({ user }) => user?.id === client.store.me.get()?.id).map(({ id }) => id));
  return manages ? all : all.filter(({ id }) => own.has(id));
}
