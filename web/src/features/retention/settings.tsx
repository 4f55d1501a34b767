import { retentionStrings } from "strings/retention";
import { retentionNoticeStrings } from "strings/retentionNotice";
import { describeRetention } from "../../core/i18n/retention";
import type { Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import type { Slots } from "../slots/slots";
import { RetentionForm } from "./form";

/** A community's policy, and the channels that differ from it. */
export function GuildRetention({ guild }: { guild: Id }) {
  const t = useStrings(retentionStrings);
  const own = useValue(() => client.store.channelsOf(guild).filter(({ retention }) => retention), [guild]);
  return (
    <div className="sheet">
      <p>{t.guildText}</p>
      <RetentionForm key={guild} guild={guild} />
      {own.length > 0 && (
        <section>
          <h2>{t.overrides}</h2>
          <ul className="options">
            {own.map(({ id, name, retention }) => (
              <li key={id} className="option">
                <span>
                  <b dir="auto">
                    <Link to={routePath({ at: "guild-settings", guild, page: "channels", item: id })}>{name}</Link>
                  </b>
                  <small>{describeRetention(retention)}</small>
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

export function ChannelRetention({ channel, guild = "" }: Slots["channel-settings"]) {
  const { title } = useStrings(retentionNoticeStrings);
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <RetentionForm key={channel} guild={guild} channel={channel} />
    </section>
  );
}
