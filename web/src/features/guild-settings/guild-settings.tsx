import type { ReactNode } from "react";
import { guildSettingsWords } from "words/guildSettings";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Crest } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { type Page, Pages } from "../../ui/settings-layout";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useOffered } from "../slots/slots";
import { BansPage } from "./bans-page";
import { ChannelsPage } from "./channels-page";
import { EmojiPage } from "./emoji-page";
import { InvitesPage } from "./invites-page";
import { MembersPage } from "./members-page";
import { OverviewPage } from "./overview-page";
import { EndPage } from "./ownership-page";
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
  const words = useWords(guildSettingsWords);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const rights = useValue(() => client.store.permissions({ guild: id }), [id]);
  // Somebody may run a single channel without running them all.
  const runsChannel = useValue(
    () =>
      Boolean(page === "channels" && item && client.store.permissions({ channel: item }) & Permission.manageChannels),
    [page, item],
  );
  const isOwner = useValue(() => client.store.me.get()?.id === guild?.owner_id, [guild?.owner_id]);
  const { manageGuild, manageRoles, manageChannels, manageEmoji, banMembers, kickMembers } = Permission;
  const may = (any: bigint) => Boolean(rights & any);
  const allowed = (pages: readonly (Page | false)[]) => pages.filter((one): one is Page => one !== false);
  const offered = useOffered("guild-settings", { guild: id, item });
  const groups = guild
    ? [
        {
          title: words.community,
          pages: allowed([
            may(manageGuild) && {
              id: "overview",
              label: words.overview,
              icon: "info",
              view: () => <OverviewPage guild={guild} />,
            },
            may(manageRoles) && {
              id: "roles",
              label: words.roles,
              icon: "shield",
              view: () => <RolesPage guild={guild} item={item} />,
            },
            (may(manageChannels) || runsChannel) && {
              id: "channels",
              label: words.channels,
              icon: "text",
              view: () => <ChannelsPage guild={guild} item={item} />,
            },
            may(manageEmoji) && {
              id: "emoji",
              label: words.emoji,
              icon: "emoji",
              view: () => <EmojiPage guild={guild} />,
            },
            may(manageGuild) && {
              id: "invites",
              label: words.invites,
              icon: "link",
              view: () => <InvitesPage guild={guild} />,
            },
            ...offered,
          ]),
        },
        {
          title: words.order,
          pages: allowed([
            may(manageRoles | kickMembers | banMembers | manageGuild) && {
              id: "members",
              label: words.members,
              icon: "members",
              view: () => <MembersPage guild={guild} tools={tools} />,
            },
            may(banMembers) && { id: "bans", label: words.bans, icon: "close", view: () => <BansPage guild={guild} /> },
            may(manageGuild) && {
              id: "filters",
              label: words.filters,
              icon: "eye",
              view: () => <FiltersPage guild={id} />,
            },
            may(manageGuild | banMembers) && {
              id: "safety",
              label: words.safety,
              icon: "lock",
              view: () => <SafetyPage guild={id} manages={may(manageGuild)} />,
            },
            may(Permission.viewAuditLog) && {
              id: "audit",
              label: words.audit,
              icon: "clock",
              view: () => <AuditPage guild={id} />,
            },
            isOwner && { id: "end", label: words.end, icon: "crown", view: () => <EndPage guild={guild} /> },
          ]),
        },
      ].filter(({ pages }) => pages.length > 0)
    : [];
  if (!guild || groups.length === 0) {
    return (
      <main className="door">
        <div className="card">
          <h1>{words.nothing}</h1>
          <p>{words.nothingHint}</p>
          <Link className="button plain" to="/">
            {words.community}
          </Link>
        </div>
      </main>
    );
  }
  return (
    <Pages
      title={guild.name}
      head={<Crest guild={guild} size="little" />}
      open={page}
      home={home}
      addressOf={(one) => addressOf({ at: "guild-settings", guild: id, ...(one ? { page: one } : {}) })}
      groups={groups}
    />
  );
}
