import { adminWords } from "words/admin";
import { Link } from "../../ui/link";
import { Pages } from "../../ui/settings-layout";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { AccountPage } from "./account-page";
import { AccountsPage } from "./accounts-page";
import { AddressesPage } from "./addresses-page";
import { FilesPage } from "./files-page";
import { GuildPage, GuildsPage } from "./guild-pages";
import { MessagesPage } from "./messages-page";
import { OnlinePage } from "./online-page";
import { OverviewPage } from "./overview-page";
import { ReportsPage } from "./reports-page";
import { standing } from "./server-status";
import { SettingsPage } from "./settings-page";

/** The pages of the server's administrators, at `/admin/PAGE/ID`. */
export function Administration({ address, home }: { address: string; home: string }) {
  const words = useWords(adminWords);
  const isRefused = useValue(() => standing().data?.administrator === false, []);
  const [, page, id] = address.match(/^\/admin\/(\w+)(?:\/(\d+))?/) ?? [];
  if (isRefused) {
    return (
      <main className="door">
        <div className="card">
          <h1>{words.title}</h1>
          <p>{words.notAllowed}</p>
          <Link className="button plain" to={home}>
            {words.back}
          </Link>
        </div>
      </main>
    );
  }
  return (
    <Pages
      title={words.title}
      open={page}
      home={home}
      addressOf={(one) => (one ? `/admin/${one}` : "/admin")}
      groups={[
        {
          pages: [
            { id: "overview", label: words.overview, icon: "info", view: () => <OverviewPage /> },
            {
              id: "users",
              label: words.accounts,
              icon: "person",
              view: () => (id ? <AccountPage id={id} /> : <AccountsPage />),
            },
            { id: "online", label: words.online, icon: "eye", view: () => <OnlinePage /> },
            {
              id: "guilds",
              label: words.guilds,
              icon: "members",
              view: () => (id ? <GuildPage id={id} /> : <GuildsPage />),
            },
            { id: "reports", label: words.reports, icon: "flag", view: () => <ReportsPage /> },
            { id: "files", label: words.files, icon: "file", view: () => <FilesPage key={id} user={id ?? ""} /> },
            {
              id: "messages",
              label: words.oldMessages,
              icon: "clock",
              view: () => <MessagesPage key={id} guild={id ?? ""} />,
            },
            { id: "addresses", label: words.addresses, icon: "lock", view: () => <AddressesPage /> },
            { id: "settings", label: words.settings, icon: "settings", view: () => <SettingsPage /> },
          ],
        },
      ]}
    />
  );
}
