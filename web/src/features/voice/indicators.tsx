import { voiceWords } from "words/voice";
import type { VoiceState } from "../../core/model/types";
import { client } from "../../core/start";
import type { Size } from "../../ui/avatar";
import { Icon, type IconName } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { MemberFace } from "../avatars/member-avatar";
import { playback, qualities } from "./call";
import { icons } from "./icons";
import { seat } from "./state";

export function useName({ user_id, guild_id }: VoiceState): string {
  return useValue(() => client.store.nameOf(user_id, guild_id ?? undefined), [user_id, guild_id]);
}

export function useSpeaking({ user_id, channel_id }: VoiceState): true | undefined {
  return useValue(
    () => (seat.get()?.channel === channel_id ? playback.speaking.get(user_id) : undefined),
    [user_id, channel_id],
  );
}

export function VoiceFace({ state: { user_id, guild_id }, size }: { state: VoiceState; size: Size }) {
  const user = useValue(() => client.store.users.get(user_id), [user_id]);
  return user ? <MemberFace guild={guild_id ?? undefined} user={user} size={size} /> : null;
}

/** The small signs beside a name. */
export function Marks({ state }: { state: VoiceState }) {
  const words = useWords(voiceWords);
  if (state.suppress)
    return state.request_to_speak_timestamp ? <Mark icon={icons.hand} label={words.handRaised} tone="calls" /> : null;
  return (
    <>
      {state.self_stream && <Mark icon="screen" label={words.sharing} />}
      {state.self_video && <Mark icon={icons.camera} label={words.cameraOn} />}
      {state.mute ? (
        <Mark icon={icons.muted} label={words.mutedByModerator} tone="bad" />
      ) : (
        state.self_mute && <Mark icon={icons.muted} label={words.muted} />
      )}
      {state.deaf ? (
        <Mark icon={icons.deaf} label={words.deafByModerator} tone="bad" />
      ) : (
        state.self_deaf && <Mark icon={icons.deaf} label={words.deaf} />
      )}
      <QualityMark state={state} />
    </>
  );
}

/** The quality of a person's connection in words. It is known only within one's own room. */
export function useQuality({ user_id, channel_id }: Pick<VoiceState, "user_id" | "channel_id">) {
  const words = useWords(voiceWords);
  const isKnown = useValue(
    () => seat.get()?.channel === channel_id && seat.get()?.status === "connected",
    [channel_id],
  );
  const { quality = "good", reason } = useValue(() => qualities.get(user_id), [user_id]) ?? {};
  const label = words.quality[quality] + (reason ? `: ${words.reasons[reason]}` : "");
  return isKnown ? { quality, label } : undefined;
}

export function QualityMark({ state }: { state: Pick<VoiceState, "user_id" | "channel_id"> }) {
  const rated = useQuality(state);
  return rated ? <Mark icon={icons[rated.quality]} label={rated.label} tone={rated.quality} /> : null;
}

function Mark({ icon, label, tone }: { icon: IconName; label: string; tone?: string }) {
  return (
    <span className="voice-mark" data-tone={tone} role="img" {...tip(label)}>
      <Icon name={icon} />
    </span>
  );
}
