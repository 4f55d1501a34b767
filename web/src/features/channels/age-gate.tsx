import { useEffect } from "react";
import { ageGateStrings } from "strings/ageGate";
import { channelStrings } from "strings/channel";
import { saveGuildSettings } from "../../core/actions";
import { ChannelType, type Id } from "../../core/model/types";
import { markFirstPaint } from "../../core/page/first-paint";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";

/** Stands in the place of an age-restricted channel until the person agrees to see it. */
export function AgeGate({ guild }: { guild: Id }) {
  const t = useStrings(ageGateStrings);
  const { notKept } = useStrings(channelStrings);
  const other = useValue(
    () => client.store.channelsOf(guild).find(({ type, nsfw }) => type === ChannelType.text && !nsfw)?.id,
    [guild],
  );
  useEffect(() => markFirstPaint(), []);
  const confirm = () => {
    document.querySelector("main")?.focus();
    return tryOrToast(notKept, () => saveGuildSettings(guild, { age_confirmed: true }));
  };
  return (
    <section className="start">
      <h2>{t.title}</h2>
      <p>{t.text}</p>
      <div className="age-answers">
        <Link
          className="button plain"
          to={routePath(other ? { at: "channel", guild, channel: other } : { at: "channel", guild: null })}
        >
          {t.back}
        </Link>
        <Button onClick={confirm}>{t.confirm}</Button>
      </div>
    </section>
  );
}
