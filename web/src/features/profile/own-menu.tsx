import { meStrings } from "strings/me";
import { saveSettings } from "../../core/actions";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { Menu } from "../../ui/menu";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useContributions } from "../slots/slots";

const choices = ["online", "idle", "dnd", "invisible"] as const;

/** The menu behind one's own name. `says` is the custom status. */
export function OwnMenu({ at, status, says, onClose }: { at: Element; status: string; says: string; onClose(): void }) {
  const t = useStrings(meStrings);
  const contributed = useContributions("own-menu", {});
  return (
    <Menu
      label={t.status}
      at={at}
      side="above"
      onClose={onClose}
      items={[
        ...choices.map((choice) => ({
          label: t[choice],
          checked: choice === status,
          run: () => tryOrToast(t.notKept, () => saveSettings({ status: choice })),
        })),
        "separator",
        {
          label: says ? t.change : t.say,
          icon: "emoji",
          run: () => showOverlay({ type: "status" }),
        },
        { label: t.profile, icon: "person", run: () => navigate(routePath({ at: "settings", page: "profile" })) },
        ...contributed,
      ]}
    />
  );
}
