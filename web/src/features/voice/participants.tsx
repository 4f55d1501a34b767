import { type MouseEvent, type ReactNode, useState } from "react";
import { voiceStrings } from "strings/voice";
import { type Channel, ChannelType, type VoiceState } from "../../core/model/types";
import { useDebounced } from "../../ui/debounced";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { mayMove, startDrag } from "./drag-member";
import { Indicators, useName, useSpeaking, VoiceAvatar } from "./indicators";
import { ParticipantOptions } from "./participant-options";
import { voiceStatesIn } from "./state";
import { PreviewCard, useMayWatch } from "./stream-preview";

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
        <Row key={state.user_id} state={state} />
      ))}
      {listeners > 0 && <li className="voice-count">{t.listening(listeners)}</li>}
    </ul>
  );
}

function Row({ state }: { state: VoiceState }) {
  const isMovable = useValue(() => mayMove(state, state.channel_id ?? ""), [state]);
  const mayWatch = useMayWatch(state);
  const [isHovered, setHovered] = useState(false);
  // The delay also lets the pointer cross over to the card.
  const showsCard = useDebounced(isHovered) && mayWatch;
  return (
    <li
      onPointerEnter={({ pointerType }) => setHovered(pointerType === "mouse")}
      onPointerLeave={() => setHovered(false)}
    >
      <Participant state={state} isMovable={isMovable}>
        {showsCard && <PreviewCard state={state} onClose={() => setHovered(false)} />}
      </Participant>
    </li>
  );
}

interface ParticipantProps {
  state: VoiceState;
  isMovable?: boolean;
  /** Shown while the options are closed. */
  children?: ReactNode;
}

/** A name with its marks. It opens the person's volume and the moderators' tools. */
export function Participant({ state, isMovable, children }: ParticipantProps) {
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
        draggable={isMovable}
        onDragStart={(event) => startDrag(event, state)}
        onClick={toggle}
        onContextMenu={toggle}
      >
        <VoiceAvatar state={state} size="tiny" />
        <bdi>{useName(state)}</bdi>
        <Indicators state={state} />
      </button>
      {at ? <ParticipantOptions state={state} at={at} onClose={() => setAt(undefined)} /> : children}
    </>
  );
}
