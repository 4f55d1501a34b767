import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Dialog } from "../../ui/dialog";
import { useValue } from "../../ui/value";
import { Markdown } from "../markdown/markdown";

/** A channel's whole topic, of which the header has room for one line at most. */
export function Topic({ channel: id, onClose }: { channel: Id; onClose(): void }) {
  const channel = useValue(() => client.store.channels.get(id), [id]);
  return (
    <Dialog title={`#${channel?.name ?? ""}`} onClose={onClose}>
      <Markdown text={channel?.topic ?? ""} guild={channel?.guild_id} />
    </Dialog>
  );
}
