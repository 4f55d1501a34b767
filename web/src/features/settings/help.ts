import type { HelpPath } from "../../ui/help";

const account: HelpPath = "/help/using/members.html#your-account";

const pages: Readonly<Record<string, HelpPath>> = {
  account,
  security: account,
  logins: account,
  privacy: "/help/using/members.html#friends-and-direct-messages",
  bots: "/help/api/bots.html#making-a-bot",
  "deleted-communities": "/help/using/moderators.html#restore-a-channel-thread-or-role",
  calendar: "/help/using/members.html#events",
  servers: "/help/using/members.html#communities-on-other-servers",
  voice: "/help/using/members.html#voice-and-video",
  appearance: "/help/using/members.html#appearance",
  notifications: "/help/using/members.html#notifications",
};

/** The manual's page for a page of the person's settings. */
export const helpOf = (page: string): HelpPath => pages[page] ?? "/help/using/members.html";
