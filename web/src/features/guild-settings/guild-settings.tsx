import type { ReactNode } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { Permission } from "../../core/model/permissions";
import { ChannelType, type Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { GuildIcon } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { type PageDefinition, SettingsLayout } from "../../ui/settings-layout";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useWatch } from "../message-card/use-watch";
import { useContributions } from "../slots/slots";
import { BansPage } from "./bans-page";
import { ChannelsPage } from "./channels-page";
import { EmojiPage } from "./emoji-page";
import { IntegrationsPage } from "./integrations-page";
import { InvitesPage } from "./invites-page";
import { MembersPage } from "./members-page";
import { OverviewPage } from "./overview-page";
import { OwnershipPage } from "./ownership-page";
import { RolesPage } from "./roles-page";
import { AuditPage } from "./safety/audit-page";
import { FiltersPage } from "./safety/filters-page";
import { SafetyPage } from "./safety/safety-page";

interface GuildSettingsProps {
  guild: Id;
  page: string | undefined;
  item: string | undefined;
  home: string;
  /** Renders the actions available for a member. */
  tools(user: Id): ReactNode;
}

/** The settings for the people who run a community. Each sees the pages that their permissions open. */
export function GuildSettings({ guild: id, page, item, home, tools }: GuildSettingsProps) {
  const t = useStrings(guildSettingsStrings);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const permissions = useValue(() => client.store.permissions({ guild: id }), [id]);
  // A large guild sends the events of its members only while one of its channels is watched.
  useWatch(
    useValue(() => client.store.channelsOf(id).find(({ type }) => type !== ChannelType.category)?.id ?? "", [id]),
  );
  // Somebody may run a single channel without running them all.
  const runsChannel = useValue(
    () =>
      Boolean(page === "channels" && item && client.store.permissions({ channel: item }) & Permission.manageChannels),
    [page, item],
  );
  const channelName = useValue(() => client.store.channels.get(item ?? "")?.name ?? undefined, [item]);
  const isOwner = useValue(() => client.store.me.get()?.id === guild?.owner_id, [guild?.owner_id]);
  const { manageGuild, manageRoles, manageChannels, manageEmoji, banMembers, kickMembers } = Permission;
  const may = (any: bigint) => Boolean(permissions & any);
  const allowed = (pages: readonly (PageDefinition | false)[]) =>
    pages.filter((one): one is PageDefinition => one !== false);
  const contributed = useContributions("guild-settings", { guild: id, item });
  const groups = guild
    ? [
        {
          title: t.community,
          pages: allowed([
            may(manageGuild) && {
              id: "overview",
              label: t.overview,
              icon: "info",
              view: () => <OverviewPage guild={guild} />,
            },
            may(manageRoles) && {
              id: "roles",
              label: t.roles,
              icon: "shield",
              view: () => <RolesPage guild={guild} item={item} />,
            },
            (may(manageChannels) || runsChannel) && {
              id: "channels",
              label: t.channels,
              heading: channelName,
              icon: "text",
              view: () => <ChannelsPage guild={guild} item={item} />,
            },
            may(manageEmoji | Permission.createEmoji) && {
              id: "emoji",
              label: t.emoji,
              icon: "emoji",
              view: () => <EmojiPage guild={guild} />,
            },
            may(manageGuild) && {
              id: "invites",
              label: t.invites,
              icon: "link",
              view: () => <InvitesPage guild={guild} />,
            },
            may(manageGuild) && {
              id: "integrations",
              label: t.integrations,
              icon: "bot",
              view: () => <IntegrationsPage guild={id} />,
            },
            ...contributed,
          ]),
        },
        {
          title: t.order,
          pages: allowed([
            may(manageRoles | kickMembers | banMembers | manageGuild) && {
              id: "members",
              label: t.members,
              icon: "members",
              view: () => <MembersPage guild={guild} tools={tools} />,
            },
            may(banMembers) && { id: "bans", label: t.bans, icon: "close", view: () => <BansPage guild={guild} /> },
            may(manageGuild) && {
              id: "filters",
              label: t.filters,
              icon: "eye",
              view: () => <FiltersPage guild={id} />,
            },
            may(manageGuild | banMembers) && {
              id: "safety",
              label: t.safety,
              icon: "lock",
              view: () => <SafetyPage guild={id} manages={may(manageGuild)} />,
            },
            may(Permission.viewAuditLog) && {
              id: "audit",
              label: t.audit,
              icon: "clock",
              view: () => <AuditPage guild={id} />,
            },
            isOwner && { id: "end", label: t.end, icon: "crown", view: () => <OwnershipPage guild={guild} /> },
          ]),
        },
      ].filter(({ pages }) => pages.length > 0)
    : [];
  if (!guild || groups.length === 0) {
    return (
      <main className="door">
        <div className="card">
          <h1>{t.nothing}</h1>
          <p>{t.nothingHint}</p>
          <Link className="button plain" to="/">
            {t.community}
          </Link>
        </div>
      </main>
    );
  }
  return (
    <SettingsLayout
      title={guild.name}
      head={<GuildIcon guild={guild} size="little" />}
      open={page}
      home={home}
      pathOf={(one) => routePath({ at: "guild-settings", guild: id, ...(one ? { page: one } : {}) })}
      groups={groups}
    />
  );
}
