import { useRef } from "react";
import { composerStrings } from "strings/composer";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { MenuButton } from "../../ui/menu";
import { useStrings } from "../../ui/strings";
import { mount, type Slots, useContributions } from "../slots/slots";

/** Uploads and what features add, behind one button. Without additions the plain upload button stays. */
function AddMenu({ channel, guild }: Slots["composer-tool"]) {
  const t = useStrings(composerStrings);
  const added = useContributions("add-menu", { channel, guild });
  const marker = useRef<HTMLSpanElement>(null);
  if (added.length === 0) return null;
  const upload = () => marker.current?.closest("form")?.querySelector<HTMLElement>(".line > [type=file]")?.click();
  return (
    <span ref={marker} className="add-menu">
      <MenuButton
        icon="add"
        side="start"
        label={t.addMenu}
        items={() => [
          Boolean(client.store.permissions({ channel }) & Permission.attachFiles) && {
            label: t.addFile,
            icon: "file",
            run: upload,
          },
          ...added,
        ]}
      />
    </span>
  );
}

mount("composer-tool", AddMenu);
