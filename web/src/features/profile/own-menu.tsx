import { meWords } from "words/me";
import { saveSettings } from "../../core/actions";
import { show } from "../../core/overlays";
import { addressOf } from "../../core/routes";
import { Menu } from "../../ui/menu";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useOffered } from "../slots/slots";

const choices = ["online", "idle", "dnd", "invisible"] as const;

/** The menu behind one's own name. `says` is the custom status. */
export function OwnMenu({ at, status, says, onClose }: { at: Element; status: string; says: string; onClose(): void }) {
  const words = useWords(meWords);
  const offered = useOffered("own-menu", {});
  return (
    <Menu
      label={words.status}
      at={at}
      side="above"
      onClose={onClose}
      items={[
        ...choices.map((choice) => ({
          label: words[choice],
          checked: choice === status,
          run: () => attempt(words.notKept, () => saveSettings({ status: choice })),
        })),
        "line",
        {
          label: says ? words.change : words.say,
          icon: "emoji",
          run: () => show({ what: "status" }),
        },
        { label: words.profile, icon: "person", run: () => go(addressOf({ at: "settings", page: "profile" })) },
        ...offered,
      ]}
    />
  );
}
