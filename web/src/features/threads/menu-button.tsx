import { threadStrings } from "strings/thread";
import { type Id, isPost } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";

export function ThreadMenuButton({ channel }: { channel: Id }) {
  const t = useStrings(threadStrings);
  return (
    <IconButton
      icon="more"
      label={isPost(client.store.channels.peek(channel)) ? t.postMenu : t.menu}
      aria-haspopup="menu"
      onClick={(event) => showOverlay({ type: "channel-menu", id: channel, at: event.currentTarget })}
    />
  );
}
