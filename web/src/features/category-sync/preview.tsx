import { categorySyncStrings } from "strings/categorySync";
import type { Channel } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { AccessPreview } from "../access-preview/preview";
import { categoryOf, overwritesOf } from "./sync";

/** What syncing these channels with their categories would change. */
export function SyncPreview({ channels }: { channels: readonly Channel[] }) {
  const t = useStrings(categorySyncStrings);
  const [first] = channels;
  const category = first && categoryOf(first);
  if (!first || !category) return null;
  // Moves need a guild-wide permission, which the manager of a single channel lacks.
  const change =
    channels.length === 1
      ? { channel: { id: first.id, permission_overwrites: overwritesOf(category) } }
      : { moves: channels.map(({ id }) => ({ id, lock_permissions: true })) };
  return <AccessPreview guild={first.guild_id ?? ""} change={change} label={t.ifSynced} />;
}
