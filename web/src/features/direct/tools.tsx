import { directStrings } from "strings/direct";
import { groupStrings } from "strings/group";
import { getStrings } from "../../core/i18n/strings";
import type { Channel, Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { openDialog } from "../../ui/dialog-host";
import type { MenuItems } from "../../ui/menu";
import { useStrings } from "../../ui/strings";
import { ChooseFriends } from "./choose-friends";
import { maxRecipients } from "./group-actions";

const GroupDialog = lazy(() => import("./group").then((module) => module.GroupDialog));

/** Opens the menu of the conversation that is shown: a phone has no right button. */
export function ConversationMenuButton({ channel }: { channel: Channel }) {
  const t = useStrings(directStrings);
  return (
    <IconButton
      icon="more"
      label={t.menuOf(client.store.titleOf(channel))}
      aria-haspopup="menu"
      onClick={(event) => showOverlay({ type: "conversation-menu", id: channel.id, at: event.currentTarget })}
    />
  );
}

/** The items that a group adds to that menu. */
export function groupItems(group: Channel): MenuItems {
  const t = getStrings(groupStrings);
  return [
    { label: t.about, icon: "members", run: () => openGroup(group.id) },
    {
      label: t.add,
      icon: "personAdd",
      disabled: (group.recipients?.length ?? 0) + 1 >= maxRecipients,
      run: () => openDialog((close) => <ChooseFriends group={group} onClose={close} />),
    },
  ];
}

export function openGroup(id: Id): void {
  openDialog((close) => <GroupDialog id={id} onClose={close} />);
}
