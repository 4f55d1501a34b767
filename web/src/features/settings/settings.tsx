import type { ReactNode } from "react";
import { securityWords } from "words/security";
import { settingsWords } from "words/settings";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Pages } from "../../ui/settings-layout";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useOffered } from "../slots/slots";
import { AccountPage } from "./account-page";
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
  bots: ReactNode;
}

/** All that the person decides about themselves and this app. */
export function Settings({ page, home, keys, bots }: SettingsProps) {
  const words = useWords(settingsWords);
  const security = useWords(securityWords).title;
  const offered = useOffered("settings", { item: undefined });
  return (
    <Pages
      title={words.title}
      open={page}
      home={home}
      addressOf={(id) => addressOf({ at: "settings", ...(id ? { page: id } : {}) })}
      groups={[
        {
          title: words.you,
          pages: [
            { id: "profile", label: words.profile, icon: "person", view: () => <ProfilePage /> },
            { id: "account", label: words.account, icon: "lock", view: () => <AccountPage /> },
            { id: "security", label: security, icon: "check", view: () => <SecurityPage /> },
            { id: "logins", label: words.logins, icon: "screen", view: () => <LoginsPage /> },
            { id: "privacy", label: words.privacy, icon: "shield", view: () => <PrivacyPage /> },
            { id: "bots", label: words.bots, icon: "bot", view: () => bots },
            ...offered,
          ],
        },
        {
          title: words.client,
          pages: [
            { id: "appearance", label: words.appearance, icon: "eye", view: () => <AppearancePage /> },
            { id: "notifications", label: words.notifications, icon: "bell", view: () => <NotificationsPage /> },
            { id: "language", label: words.language, icon: "direct", view: () => <LanguagePage /> },
            { id: "keys", label: words.keys, icon: "code", view: () => keys },
          ],
        },
      ]}
      foot={
        <Button
          kind="quiet"
          icon="leave"
          className="log-out"
          onClick={() => attempt(words.notLoggedOut, () => client.logOut())}
        >
          {words.logOut}
        </Button>
      }
    />
  );
}
