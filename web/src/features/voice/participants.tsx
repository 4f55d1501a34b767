import { type MouseEvent, useState } from "react";
import { voiceWords } from "words/voice";
import { type Channel, ChannelType, type VoiceState } from "../../core/model/types";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Marks, useName, useSpeaking, VoiceFace } from "./indicators";
import { PersonOptions } from "./participant-options";
import { peopleIn } from "./state";

/** The people who have a tile and a row: everybody but a stage's audience. */
export function useSpeakers({ id, type }: Channel): readonly VoiceState[] {
  return useValue(() => peopleIn(id).filter(({ suppress }) => !suppress || type !== ChannelType.stage), [id, type]);
}

/** The people below a voice channel in the list. */
export function Talking({ channel }: { channel: Channel }) {
  const words = useWords(voiceWords);
  const speakers = useSpeakers(channel);
  const listeners = useValue(() => peopleIn(channel.id).length, [channel.id]) - speakers.length;
  return (
    <ul className="voice-people" aria-label={words.inRoom(channel.name ?? "")}>
      {speakers.map((state) => (
        <li key={state.user_id}>
          <Person state={state} />
        </li>
      ))}
      {listeners > 0 && <li className="voice-count">{words.listening(listeners)}</li>}
    </ul>
  );
}

/** A name with its marks. It opens the person's volume and the moderators' tools. */
export function Person({ state }: { state: VoiceState }) {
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
        <VoiceFace state={state} size="tiny" />
        <bdi>{useName(state)}</bdi>
        <Marks state={state} />
      </button>
      {at && <PersonOptions state={state} at={at} onClose={() => setAt(undefined)} />}
    </>
  );
}
