import { voiceStrings } from "strings/voice";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { useMediaQuery, wideScreen } from "../../ui/media";
import { currentPath } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { voicePath } from "./call";
import { AudioWarning, Controls, TalkButton } from "./controls";
import { QualityIndicator } from "./indicators";
import { ping } from "./ping";
import { myId, voiceSession } from "./state";

export function useIsElsewhere(): boolean {
  return useValue(() => !currentPath.get().includes(`/${voiceSession.get()?.channel}`), []);
}

/** The call's state and switches, which stay while the person reads elsewhere. */
export function Panel({ compact = false }: { compact?: boolean }) {
  const t = useStrings(voiceStrings);
  const here = useValue(() => voiceSession.get(), []);
  const isElsewhere = useIsElsewhere();
  const name = useValue(() => {
    const channel = client.store.channels.get(voiceSession.get()?.channel ?? "");
    return channel && client.store.titleOf(channel);
  }, []);
  const pingMs = useValue(() => ping.get(), []);
  if (!here) return null;
  return (
    <section className="voice-panel" data-brief={compact || undefined} aria-label={t.panel}>
      <div className="voice-where">
        <QualityIndicator state={{ user_id: myId(), channel_id: here.channel }} />
        <Link to={voicePath(here)}>
          <b aria-live="polite">{t.status[here.status]}</b>
          <small dir="auto">{name}</small>
        </Link>
        {!compact && pingMs && here.status === "connected" && (
          <small className="voice-ping" title={t.ping}>
            {pingMs} ms
          </small>
        )}
        {!compact && (
          <Link className="tool" to={routePath({ at: "settings", page: "voice" })} {...tooltip(t.devices)}>
            <Icon name="more" />
          </Link>
        )}
      </div>
      <div className="voice-switches">
        <Controls compact={compact} />
      </div>
      {isElsewhere && <TalkButton />}
      {isElsewhere && <AudioWarning />}
    </section>
  );
}

/** A phone hides the list with its panel, so the panel also stands above other pages. */
export function PhonePanel() {
  const isWide = useMediaQuery(wideScreen);
  const isElsewhere = useIsElsewhere();
  return !isWide && isElsewhere ? <Panel compact /> : null;
}
