import { directWords } from "words/direct";
import { groupWords } from "words/group";
import { words } from "../../core/i18n/strings";
import type { Channel, Id } from "../../core/model/types";
import { show } from "../../core/overlays";
import { client } from "../../core/start";
import { lazily } from "../../ui/boundary";
import { Tool } from "../../ui/button";
import { open } from "../../ui/dialog-host";
import type { MenuItems } from "../../ui/menu";
import { useWords } from "../../ui/strings";
import { ChooseFriends } from "./choose-friends";
import { mostPeople } from "./group-actions";

const GroupDialog = lazily(() => import("./group").then((room) => room.GroupDialog));

/** Opens the menu of the conversation that is shown: a phone has no right button. */
export function MenuTool({ channel }: { channel: Channel }) {
  const words = useWords(directWords);
  return (
    <Tool
      icon="more"
      label={words.menuOf(client.store.titleOf(channel))}
      aria-haspopup="menu"
      onClick={(event) => show({ what: "conversation-menu", id: channel.id, at: event.currentTarget })}
    />
  );
}

/** The items that a group adds to that menu. */
export function groupItems(group: Channel): MenuItems {
  const say = words(groupWords);
  return [
    { label: say.about, icon: "members", run: () => openGroup(group.id) },
    {
      label: say.add,
      icon: "personAdd",
      disabled: (group.recipients?.length ?? 0) + 1 >= mostPeople,
      run: () => open((close) => <ChooseFriends group={group} onClose={close} />),
    },
  ];
}

export function openGroup(id: Id): void {
  open((close) => <GroupDialog id={id} onClose={close} />);
}
