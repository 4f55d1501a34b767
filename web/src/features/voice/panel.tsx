import { voiceWords } from "words/voice";
import { addressOf as pageAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { sideBySide, useMedia } from "../../ui/media";
import { address } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { addressOf } from "./call";
import { Controls, Hindrance, TalkButton } from "./controls";
import { QualityMark } from "./indicators";
import { myId, seat } from "./state";

function useIsElsewhere(): boolean {
  return useValue(() => !address.get().includes(`/${seat.get()?.channel}`), []);
}

/** The call's state and switches, which stay while the person reads elsewhere. */
export function Panel({ isBrief = false }: { isBrief?: boolean }) {
  const words = useWords(voiceWords);
  const here = useValue(() => seat.get(), []);
  const isElsewhere = useIsElsewhere();
  const name = useValue(() => {
    const channel = client.store.channels.get(seat.get()?.channel ?? "");
    return channel && client.store.titleOf(channel);
  }, []);
  if (!here) return null;
  return (
    <section className="voice-panel" data-brief={isBrief || undefined} aria-label={words.panel}>
      <div className="voice-where">
        <QualityMark state={{ user_id: myId(), channel_id: here.channel }} />
        <Link to={addressOf(here)}>
          <b aria-live="polite">{words.status[here.status]}</b>
          <small dir="auto">{name}</small>
        </Link>
        {!isBrief && (
          <Link className="tool" to={pageAddress({ at: "settings", page: "voice" })} {...tip(words.devices)}>
            <Icon name="more" />
          </Link>
        )}
      </div>
      <div className="voice-switches">
        <Controls isBrief={isBrief} />
      </div>
      {isElsewhere && <TalkButton />}
      {isElsewhere && <Hindrance />}
    </section>
  );
}

/** A phone hides the list with its panel, so the panel also stands above other pages. */
export function PhonePanel() {
  const isWide = useMedia(sideBySide);
  const isElsewhere = useIsElsewhere();
  return !isWide && isElsewhere ? <Panel isBrief /> : null;
}
