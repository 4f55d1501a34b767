import type { HelpPath } from "../../ui/help";

const pages: Readonly<Record<string, HelpPath>> = {
  overview: "/help/operating/monitoring.html#alerts",
  users: "/help/operating/administration.html#commands",
  registrations: "/help/operating/accounts.html#approval",
  guilds: "/help/operating/administration.html#who-may-create-communities",
  reports: "/help/using/moderators.html#reports",
  files: "/help/operating/administration.html#files",
  messages: "/help/operating/administration.html#old-messages",
  bulk: "/help/operating/administration.html#a-wave-of-accounts",
  addresses: "/help/operating/administration.html#banned-addresses",
  plugins: "/help/plugins/sharing.html#installing-or-updating-one",
  settings: "/help/reference/configuration.html",
};

/** The manual's page for a page of the administration. */
export const helpOf = (page: string): HelpPath => pages[page] ?? "/help/operating/administration.html";

/** An alert's title begins with the name of its check, and may end with a node's name. The first match counts. */
const alertPages: readonly (readonly [RegExp, HelpPath])[] = [
  [/^(No backup|Continuous backup)/, "/help/operating/continuous-backup.html"],
  [/^Trial restore/, "/help/operating/continuous-backup.html#trial-restores"],
  [/^(Last backup|Backup)/, "/help/operating/backup.html#schedule-and-rotation"],
  [/^Restored copy/, "/help/operating/backup.html#restore-a-copy"],
  [/^Check access/, "/help/operating/backup.html#logins-and-revoked-access"],
  [/^Disk/, "/help/operating/operations.html#a-full-disk"],
  [/^(Postgres|Storage)/, "/help/operating/operations.html#failures"],
  [/^Certificate/, "/help/operating/tls.html#renewal"],
  [/^Clock/, "/help/operating/clocks.html"],
  [/^Mail/, "/help/operating/accounts.html#mail"],
  [/^Standby/, "/help/operating/postgres.html#fail-over"],
  [/^History/, "/help/operating/postgres.html#when-the-database-goes-back"],
  [/^Cluster version/, "/help/operating/upgrade.html#the-clusters-version"],
  [/^(Node(?! certificate)|Network)/, "/help/operating/cluster.html#failures"],
  [/^Background job/, "/help/operating/monitoring.html#background-jobs"],
];

export const alertHelp = (title: string): HelpPath =>
  alertPages.find(([check]) => check.test(title))?.[1] ?? "/help/troubleshooting.html";
