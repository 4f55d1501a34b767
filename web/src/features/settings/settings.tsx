import type { ReactNode } from "react";
import { deletedGuildsStrings } from "strings/deletedGuilds";
import { oauthStrings } from "strings/oauth";
import { securityStrings } from "strings/security";
import { settingsStrings } from "strings/settings";
import { routePath } from "../../core/routes";
import { Button } from "../../ui/button";
import { SettingsLayout } from "../../ui/settings-layout";
import { useStrings } from "../../ui/strings";
import { confirmDiscard } from "../../ui/unsaved-changes";
import { logOut } from "../log-out/log-out";
import { useContributions } from "../slots/slots";
import { AccountPage } from "./account-page";
import { DeletedGuildsPage } from "./deleted-guilds-page";
import { helpOf } from "./help";
import { LoginsPage } from "./logins-page";
import { AppearancePage, LanguagePage, NotificationsPage, PrivacyPage } from "./preference-pages";
import { ProfilePage } from "./profile-page";
import { SecurityPage } from "./security-page";

interface SettingsProps {
  page: string | undefined;
  /** Where one goes back to. */
  home: string;
  /** Pages of other rooms. */
  keys: ReactNode;
  apps: ReactNode;
  bots: ReactNode;
}

/** All that the person decides about themselves and this app. */
export function Settings({ page, home, keys, apps, bots }: SettingsProps) {
  const t = useStrings(settingsStrings);
  const security = useStrings(securityStrings).title;
  const appsTitle = useStrings(oauthStrings).apps;
  const deleted = useStrings(deletedGuildsStrings).title;
  const contributed = useContributions("settings", { item: undefined });
  return (
    <SettingsLayout
      title={t.title}
      open={page}
      home={home}
      pathOf={(id) => routePath({ at: "settings", ...(id ? { page: id } : {}) })}
      helpOf={helpOf}
      groups={[
        {
          title: t.you,
          pages: [
            { id: "profile", label: t.profile, icon: "person", view: () => <ProfilePage /> },
            { id: "account", label: t.account, icon: "lock", view: () => <AccountPage /> },
            { id: "security", label: security, icon: "check", view: () => <SecurityPage /> },
            { id: "logins", label: t.logins, icon: "screen", view: () => <LoginsPage /> },
            { id: "privacy", label: t.privacy, icon: "shield", view: () => <PrivacyPage /> },
            { id: "authorized-apps", label: appsTitle, icon: "link", view: () => apps },
            { id: "bots", label: t.bots, icon: "bot", view: () => bots },
            { id: "deleted-communities", label: deleted, icon: "delete", view: () => <DeletedGuildsPage /> },
            ...contributed,
          ],
        },
        {
          title: t.client,
          pages: [
            { id: "appearance", label: t.appearance, icon: "eye", view: () => <AppearancePage /> },
            { id: "notifications", label: t.notifications, icon: "bell", view: () => <NotificationsPage /> },
            { id: "language", label: t.language, icon: "direct", view: () => <LanguagePage /> },
            { id: "keys", label: t.keys, icon: "code", view: () => keys },
          ],
        },
      ]}
      footer={
        <Button kind="quiet" icon="leave" className="log-out" onClick={() => confirmDiscard(logOut)}>
          {t.logOut}
        </Button>
      }
    />
  );
}
