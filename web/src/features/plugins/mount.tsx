// The default messages and the errors of the bundled plugins stay in English.

import { pluginEntryStrings } from "strings/pluginEntry";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { contribute } from "../slots/slots";

const PluginsPage = lazy(async () => (await import("./page")).PluginsPage);
const InstalledPage = lazy(async () => (await import("./installed-page")).InstalledPage);
const entry = () => ({ id: "plugins", label: getStrings(pluginEntryStrings).title, icon: "plugin" }) as const;

contribute("guild-settings", ({ guild, item }) => [
  Boolean(client.store.permissions({ guild }) & Permission.manageGuild) && {
    ...entry(),
    keywords: Object.values(getStrings(pluginEntryStrings)),
    view: () => <PluginsPage guild={guild} item={item} />,
  },
]);
contribute("administration", () => [{ ...entry(), view: () => <InstalledPage /> }]);
