import { appStrings } from "strings/app";
import { guildSettingsStrings } from "strings/guildSettings";
import { ChannelType, type Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { GuildIcon } from "../../ui/avatar";
import { CardScreen } from "../../ui/card-screen";
import { Link } from "../../ui/link";
import { SettingsLayout } from "../../ui/settings-layout";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useWatch } from "../message-card/use-watch";
import { useContributions } from "../slots/slots";
import { helpOf } from "./help";
import { pagesOf } from "./pages";

interface GuildSettingsProps {
  guild: Id;
  page: string | undefined;
  item: string | undefined;
  home: string;
}

/** The groups and the order of their pages, those of other features included. A page that is not listed ends the first group. */
const order = {
  community: ["overview", "channels", "retention", "template", "import", "end"],
  people: ["members", "roles"],
  moderation: ["safety", "reports", "filters", "bans", "audit", "deleted", "suspended"],
  joining: ["invites", "access", "applications", "onboarding", "welcome"],
  expressions: ["emoji", "stickers", "soundboard"],
  apps: ["plugins", "integrations", "webhooks", "commands"],
};
const listed = Object.values(order).flat();

/** The settings for the people who run a community. Each sees the pages that their permissions open. */
export function GuildSettings({ guild: id, page, item, home }: GuildSettingsProps) {
  const t = useStrings(guildSettingsStrings);
  const app = useStrings(appStrings);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  // A large guild sends the events of its members only while one of its channels is watched.
  useWatch(
    useValue(() => client.store.channelsOf(id).find(({ type }) => type !== ChannelType.category)?.id ?? "", [id]),
  );
  const own = useValue(() => (guild ? pagesOf(guild, item) : []), [guild, item]);
  const pages = [...own, ...useContributions("guild-settings", { guild: id, item })];
  if (!guild || pages.length === 0) {
    return (
      <CardScreen>
        <h1>{t.nothing}</h1>
        <p>{t.nothingHint}</p>
        <Link className="button plain" to="/">
          {app.home}
        </Link>
      </CardScreen>
    );
  }
  const groups = Object.entries(order).map(([name, ids], index) => ({
    title: t[name as keyof typeof order],
    pages: [
      ...ids.flatMap((id) => pages.filter((one) => one.id === id)),
      ...pages.filter((one) => index === 0 && !listed.includes(one.id)),
    ],
  }));
  return (
    <SettingsLayout
      title={guild.name}
      head={<GuildIcon guild={guild} size="little" />}
      search={{ label: t.findSetting, none: t.noResults }}
      open={page}
      home={home}
      pathOf={(one) => routePath({ at: "guild-settings", guild: id, ...(one ? { page: one } : {}) })}
      helpOf={helpOf}
      groups={groups}
    />
  );
}
