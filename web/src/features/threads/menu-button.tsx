import { threadStrings } from "strings/thread";
import type { Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";

export function ThreadMenuButton({ channel }: { channel: Id }) {
  const t = useStrings(threadStrings);
  return (
    <IconButton
      icon="more"
      label={t.menu}
      aria-haspopup="menu"
      onClick={(event) => showOverlay({ type: "channel-menu", id: channel, at: event.currentTarget })}
    />
  );
}
