import { newMemberMenuStrings } from "strings/newMemberMenu";
import { newMemberReasonsStrings } from "strings/newMemberReasons";
import { subscribe } from "../../core/event-bus";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { isGuest } from "../../core/model/guests";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { listKey } from "../../core/query/lists";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { toast } from "../../ui/toast";
import { contribute, mount } from "../slots/slots";
import { appliedGuilds, isOn, settingsKey, waitingApplications } from "./queries";
import { nextStep, openGuild, ownMember } from "./steps";
import type { JoinRequest } from "./types";

const Arrival = lazy(async () => (await import("./lazy")).Arrival);
const RulesBar = lazy(async () => (await import("./lazy")).RulesBar);
const RulesDialog = lazy(async () => (await import("./lazy")).RulesDialog);
const AcceptedRules = lazy(async () => (await import("./lazy")).AcceptedRules);
const SidebarLinks = lazy(async () => (await import("./lazy")).SidebarLinks);
const AppliedGuilds = lazy(async () => (await import("./lazy")).AppliedGuilds);
const AppliedCards = lazy(async () => (await import("./lazy")).AppliedCards);
const Application = lazy(async () => (await import("./lazy")).Application);
const WelcomeDialog = lazy(async () => (await import("./lazy")).WelcomeDialog);
const ChannelsAndRoles = lazy(async () => (await import("./lazy")).ChannelsAndRoles);
const AccessPage = lazy(async () => (await import("./settings/lazy")).AccessPage);
const OnboardingPage = lazy(async () => (await import("./settings/lazy")).OnboardingPage);
const WelcomePage = lazy(async () => (await import("./settings/lazy")).WelcomePage);
const ApplicationsPage = lazy(async () => (await import("./settings/lazy")).ApplicationsPage);

const { queries, store } = client;
const may = (guild: Id, all: bigint) => (store.permissions({ guild }) & all) === all;

function refreshRequests(d: { guild_id: Id; user_id?: Id; request?: JoinRequest }): void {
  const isOwn = (d.request ?? d).user_id === store.me.get()?.id;
  queries.invalidate(isOwn ? listKey("join_requests") : `join-requests/${d.guild_id}`);
}

/** The settings leave out the roles and channels that are deleted. */
const refreshSettings = ({ guild_id = "" }: { guild_id?: Id }) => queries.invalidate(settingsKey(guild_id));

subscribe({
  GUILD_JOIN_REQUEST_CREATE: refreshRequests,
  GUILD_JOIN_REQUEST_UPDATE: refreshRequests,
  GUILD_JOIN_REQUEST_DELETE: refreshRequests,
  GUILD_UPDATE: ({ id }: { id: Id }) => queries.invalidate(settingsKey(id)),
  GUILD_DELETE: ({ id }: { id: Id }) => queries.invalidate(settingsKey(id)),
  GUILD_ROLE_CREATE: refreshSettings,
  GUILD_ROLE_DELETE: refreshSettings,
  CHANNEL_CREATE: refreshSettings,
  CHANNEL_DELETE: refreshSettings,
  GUILD_PAGE_PRESSED({ guild = "", page }) {
    if (page === "guide" && isOn(guild, "welcome")) {
      openDialog((close) => <WelcomeDialog guild={guild} onClose={close} />);
    } else if ((page === "customize" || page === "browse") && isOn(guild, "onboarding")) {
      openDialog((close) => <ChannelsAndRoles guild={guild} first={page} onClose={close} />);
    } else toast(getStrings(newMemberMenuStrings).noPage);
  },
  READY() {
    queries.invalidate("new-members/");
    queries.invalidate("join-requests/");
  },
});

addErrorMessages(newMemberReasonsStrings);

mount("over", Arrival, () => nextStep(openGuild()));
mount("read-only", RulesBar, ({ guild }) => ownMember(guild)?.pending);
mount(
  "channel-list",
  SidebarLinks,
  ({ guild }) => isOn(guild, "onboarding") || isOn(guild, "screening") || isGuest(ownMember(guild)),
);
mount("rail", AppliedGuilds, () => appliedGuilds().data?.length);
mount("start", AppliedCards, () => appliedGuilds().data?.length);
mount("screen", Application, ({ address }) => /^\/member-verification\/\d+$/.test(address));

contribute("guild-badge", ({ guild }) => {
  const count = waitingApplications(guild);
  return [count > 0 && { count, label: getStrings(newMemberMenuStrings).waiting(count) }];
});

contribute("guild-menu", ({ guild }) => [
  isOn(guild, "screening") && {
    label: getStrings(newMemberMenuStrings).rules,
    icon: "file",
    run: () => {
      const Rules = ownMember(guild)?.pending ? RulesDialog : AcceptedRules;
      openDialog((close) => <Rules guild={guild} onClose={close} />);
    },
  },
  isOn(guild, "welcome") && {
    label: getStrings(newMemberMenuStrings).welcome,
    icon: "star",
    run: () => openDialog((close) => <WelcomeDialog guild={guild} onClose={close} />),
  },
]);

contribute("guild-settings", ({ guild }) => {
  const t = getStrings(newMemberMenuStrings);
  const { manageGuild, manageRoles, kickMembers } = Permission;
  return [
    may(guild, manageGuild) && {
      id: "access",
      label: t.access,
      icon: "lock",
      view: () => <AccessPage guild={guild} />,
    },
    may(guild, kickMembers) && {
      id: "applications",
      label: t.applications,
      icon: "personAdd",
      view: () => <ApplicationsPage guild={guild} />,
    },
    may(guild, manageGuild | manageRoles) && {
      id: "onboarding",
      label: t.onboarding,
      icon: "flag",
      view: () => <OnboardingPage guild={guild} />,
    },
    may(guild, manageGuild) && {
      id: "welcome",
      label: t.welcome,
      icon: "star",
      view: () => <WelcomePage guild={guild} />,
    },
  ];
});
