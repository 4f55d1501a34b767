import { autoModAlertStrings } from "strings/autoModAlert";
import { noticeStrings } from "strings/notice";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Markdown } from "../markdown/markdown";
import type { Slots } from "../slots/slots";
import { SanctionButtons } from "./moderation";

/** What AutoMod has caught, with the moderator's actions. The alert's author is the member who wrote it. */
export function AutoModAlert({ message, guild = "" }: Slots["message"]) {
  const t = useStrings(autoModAlertStrings);
  const { ageRestricted } = useStrings(noticeStrings);
  const { description = "", fields = [] } = message.embeds[0] ?? {};
  const facts = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  const { channel_id: channel, flagged_message_id: flagged } = facts;
  const isGated = useValue(() => channel && client.store.mayBeAgeGated(channel, guild), [channel, guild]);
  const details = {
    [t.rule]: facts.rule_name,
    [t.channel]: channel && <Markdown text={`<#${channel}>`} guild={guild} />,
    [t.keyword]: facts.keyword,
  };
  return (
    <div className="embed automod-alert">
      <Markdown text={isGated ? ageRestricted : description} guild={guild} />
      <dl>
        {Object.entries(details).map(
          ([name, value]) =>
            value && (
              <div key={name} className="inline">
                <dt>{name}</dt>
                <dd dir="auto">{value}</dd>
              </div>
            ),
        )}
      </dl>
      <div className="automod-actions">
        <SanctionButtons guild={guild} user={message.author.id} name={message.author.username} />
        {channel && flagged && (
          <Link className="button quiet" to={channelPath({ id: channel, guild_id: guild }, flagged)}>
            {t.jump}
          </Link>
        )}
      </div>
    </div>
  );
}
