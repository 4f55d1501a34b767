import type { HelpPath } from "../../ui/help";

const guide: HelpPath = "/help/using/moderators.html";
const newMembers: HelpPath = "/help/using/moderators.html#new-members";

const pages: Readonly<Record<string, HelpPath>> = {
  channels: "/help/using/moderators.html#roles-and-private-channels",
  retention: "/help/using/moderators.html#retention",
  template: "/help/operating/moving.html#templates",
  import: "/help/operating/moving.html",
  members: "/help/using/moderators.html#timeout-kick-and-ban",
  roles: "/help/using/moderators.html#roles-and-private-channels",
  safety: "/help/using/moderators.html#a-raid",
  reports: "/help/using/moderators.html#reports",
  filters: "/help/using/moderators.html#automod",
  bans: "/help/using/moderators.html#timeout-kick-and-ban",
  audit: "/help/using/moderators.html#undo-what-a-moderator-did",
  deleted: "/help/using/moderators.html#restore-a-channel-thread-or-role",
  suspended: "/help/using/moderators.html#suspended-invites-webhooks-and-bots",
  invites: newMembers,
  access: newMembers,
  applications: newMembers,
  onboarding: newMembers,
  welcome: newMembers,
  stickers: "/help/api/stickers.html",
  soundboard: "/help/api/soundboard.html",
  plugins: "/help/plugins/index.html",
  integrations: "/help/api/bots.html",
  webhooks: "/help/api/webhooks.html",
  commands: "/help/api/interactions.html#permissions",
};

/** The manual's page for a page of a community's settings. */
export const helpOf = (page: string): HelpPath => pages[page] ?? guide;
