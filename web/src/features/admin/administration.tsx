import { adminStrings } from "strings/admin";
import { registrationsStrings } from "strings/registrations";
import { serverStatus } from "../../core/server-status";
import { CardScreen } from "../../ui/card-screen";
import { Link } from "../../ui/link";
import { SettingsLayout } from "../../ui/settings-layout";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useContributions } from "../slots/slots";
import { AccountPage } from "./account-page";
import { AccountsPage } from "./accounts-page";
import { AddressesPage } from "./addresses-page";
import { BulkPage } from "./bulk-page";
import { FilesPage } from "./files-page";
import { GuildPage, GuildsPage } from "./guild-pages";
import { helpOf } from "./help";
import { MessagesPage } from "./messages-page";
import { OnlinePage } from "./online-page";
import { OverviewPage } from "./overview-page";
import { RegistrationsPage } from "./registrations-page";
import { ReportsPage } from "./reports-page";
import { SettingsPage } from "./settings-page";

/** The pages of the server's administrators, at `/admin/PAGE/ID`. */
export function Administration({ address, home }: { address: string; home: string }) {
  const t = useStrings(adminStrings);
  const registrations = useStrings(registrationsStrings);
  const isRefused = useValue(() => serverStatus().data?.administrator === false, []);
  const contributed = useContributions("administration", {});
  const [, page, id] = address.match(/^\/admin\/(\w+)(?:\/(\d+))?/) ?? [];
  if (isRefused) {
    return (
      <CardScreen>
        <h1>{t.title}</h1>
        <p>{t.notAllowed}</p>
        <Link className="button plain" to={home}>
          {t.back}
        </Link>
      </CardScreen>
    );
  }
  return (
    <SettingsLayout
      title={t.title}
      open={page}
      home={home}
      pathOf={(one) => (one ? `/admin/${one}` : "/admin")}
      helpOf={helpOf}
      groups={[
        {
          pages: [
            { id: "overview", label: t.overview, icon: "info", view: () => <OverviewPage /> },
            {
              id: "users",
              label: t.accounts,
              icon: "person",
              view: () => (id ? <AccountPage id={id} /> : <AccountsPage />),
            },
            { id: "registrations", label: registrations.title, icon: "check", view: () => <RegistrationsPage /> },
            { id: "online", label: t.online, icon: "eye", view: () => <OnlinePage /> },
            {
              id: "guilds",
              label: t.guilds,
              icon: "members",
              view: () => (id ? <GuildPage id={id} /> : <GuildsPage />),
            },
            { id: "reports", label: t.reports, icon: "flag", view: () => <ReportsPage /> },
            { id: "files", label: t.files, icon: "file", view: () => <FilesPage key={id} user={id ?? ""} /> },
            {
              id: "messages",
              label: t.oldMessages,
              icon: "clock",
              view: () => <MessagesPage key={id} guild={id ?? ""} />,
            },
            { id: "bulk", label: t.bulk, icon: "shield", view: () => <BulkPage /> },
            { id: "addresses", label: t.addresses, icon: "lock", view: () => <AddressesPage /> },
            ...contributed,
            { id: "settings", label: t.settings, icon: "settings", view: () => <SettingsPage /> },
          ],
        },
      ]}
    />
  );
}
