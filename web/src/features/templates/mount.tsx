import { templateEntryStrings } from "strings/templateEntry";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { hideOverlay } from "../../core/overlays";
import { canCreateGuilds } from "../../core/server-status";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { OptionCard } from "../../ui/option-card";
import { useStrings } from "../../ui/strings";
import { contribute, mount } from "../slots/slots";

const TemplateDialog = lazy(async () => (await import("./dialog")).TemplateDialog);
const SettingsPage = lazy(async () => (await import("./settings-page")).SettingsPage);

function TemplateCard() {
  const t = useStrings(templateEntryStrings);
  const open = () => {
    hideOverlay();
    openDialog((close) => <TemplateDialog onClose={close} />);
  };
  return <OptionCard icon="copy" title={t.use} hint={t.useHint} onClick={open} />;
}

mount("new-guild", TemplateCard, canCreateGuilds);

contribute("guild-settings", ({ guild }) => [
  Boolean(client.store.permissions({ guild }) & Permission.manageGuild) && {
    id: "template",
    label: getStrings(templateEntryStrings).settings,
    icon: "copy",
    view: () => <SettingsPage guild={guild} />,
  },
]);
