import { permissionStrings } from "strings/permission";
import { pluginStrings } from "strings/plugin";
import type { Plugin, PluginGrant } from "../../core/api/routes.generated";
import { language } from "../../core/i18n/strings";
import { permissionGroups } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import { useStrings } from "../../ui/strings";

/** The first match names an event. */
const topics = [
  [/^MESSAGE_REACTION/, "reactions"],
  [/^MESSAGE_POLL/, "votes"],
  [/^MESSAGE/, "messages"],
  [/^DIRECT_MESSAGE/, "direct"],
  [/^READY/, "start"],
  [/^GUILD_MEMBER_ADD/, "joins"],
  [/^GUILD_MEMBER_REMOVE/, "leaves"],
  [/^GUILD_MEMBER/, "members"],
  [/^INCOMING_REQUEST/, "requests"],
  [/^CHANNEL/, "channels"],
  [/^THREAD/, "threads"],
  [/^VOICE/, "voice"],
  [/^(GUILD_AUDIT|GUILD_BAN|AUTO_MODERATION)/, "moderation"],
] as const;

/** What a plugin may do, in plain words. */
export function GrantList({ of }: { of: PluginGrant & Partial<Pick<Plugin, "commands">> }) {
  const t = useStrings(pluginStrings);
  const { names } = useStrings(permissionStrings);
  const permissions = permissionGroups
    .flatMap((group) => group.names)
    .filter((name) => BigInt(of.permissions) & Permission[name]);
  const events = of.events.map((event) => t.topics[topics.find(([pattern]) => pattern.test(event))?.[1] ?? "other"]);
  const lines: [string, readonly string[]][] = [
    [t.permissions, permissions.map((name) => names[name].name)],
    [t.events, [...new Set(events)]],
    [t.hosts, of.hosts.includes("*") ? [t.anyHost] : of.hosts],
    [t.commands, of.commands?.map(({ name, description }) => (description ? `/${name}` : name)) ?? []],
  ];
  const list = new Intl.ListFormat(language.get(), { style: "narrow" });
  return (
    <dl className="plugin-grant">
      {lines
        .filter(([, items]) => items.length > 0)
        .map(([title, items]) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>{list.format(items)}</dd>
          </div>
        ))}
    </dl>
  );
}
