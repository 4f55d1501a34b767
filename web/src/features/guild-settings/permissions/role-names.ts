import { language } from "../../../core/i18n/strings";
import type { Id } from "../../../core/model/types";
import { client } from "../../../core/start";

/** The names of roles as a list in the person's language, the highest first. Read it inside `useValue`. */
export function roleNames(guild: Id, ids: readonly Id[]): string {
  const roles = ids.flatMap((id) => client.store.roles(guild).get(id) ?? []).sort((a, b) => b.position - a.position);
  return new Intl.ListFormat(language.get()).format(roles.map(({ name }) => name));
}
