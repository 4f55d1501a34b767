import { type MouseEvent, useState } from "react";
import { voiceStrings } from "strings/voice";
import { type Channel, ChannelType, type VoiceState } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Indicators, useName, useSpeaking, VoiceAvatar } from "./indicators";
import { ParticipantOptions } from "./participant-options";
import { voiceStatesIn } from "./state";

/** The people who have a tile and a row: everybody but a stage's audience. */
export function useSpeakers({ id, type }: Channel): readonly VoiceState[] {
  return useValue(
    () => voiceStatesIn(id).filter(({ suppress }) => !suppress || type !== ChannelType.stage),
    [id, type],
  );
}

export function VoiceMembers({ channel }: { channel: Channel }) {
  const t = useStrings(voiceStrings);
  const speakers = useSpeakers(channel);
  const listeners = useValue(() => voiceStatesIn(channel.id).length, [channel.id]) - speakers.length;
  return (
    <ul className="voice-people" aria-label={t.inRoom(channel.name ?? "")}>
      {speakers.map((state) => (
        <li key={state.user_id}>
          <Participant state={state} />
        </li>
      ))}
      {listeners > 0 && <li className="voice-count">{t.listening(listeners)}</li>}
    </ul>
  );
}

/** A name with its marks. It opens the person's volume and the moderators' tools. */
export function Participant({ state }: { state: VoiceState }) {
  const [at, setAt] = useState<Element>();
  const toggle = (event: MouseEvent) => {
    event.preventDefault();
    event.stopPropagation();
    setAt(at ? undefined : event.currentTarget);
  };
  return (
    <>
      <button
        type="button"
        className="voice-person"
        data-speaking={useSpeaking(state)}
        aria-haspopup="dialog"
        aria-expanded={Boolean(at)}
        onClick={toggle}
        onContextMenu={toggle}
      >
        <VoiceAvatar state={state} size="tiny" />
        <bdi>{useName(state)}</bdi>
        <Indicators state={state} />
      </button>
      {at && <ParticipantOptions state={state} at={at} onClose={() => setAt(undefined)} />}
    </>
  );
}
