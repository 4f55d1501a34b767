import { ChannelType } from "../../core/model/types";
import { client } from "../../core/start";
import { type CallSnapshot, type Cue, cueFor, cueSampleRate, samplesOf } from "./cues";
import { microphone, voicePermissions } from "./local-media";
import { voiceSettings } from "./preferences";
import { speakerInUse } from "./speaker";
import { myId, ownState, voiceSession, voiceStatesIn } from "./state";
import { watch } from "./watch";
import { wavUrl } from "./wav";

/** A connection that is back within this time makes no sound. */
const reconnectingDelayMs = 1500;
const players = new Map<Cue, HTMLAudioElement>();

/** Plays on the chosen speaker. A sound that is playing already does not begin again, so a crowd makes no more noise than one person. */
export async function playCue(cue: Cue): Promise<void> {
  const { callSounds, outputVolume } = voiceSettings.get();
  const speaker = speakerInUse.get();
  // The ring has the switch of notifications.
  if (!callSounds && cue !== "ring") return;
  const player = players.get(cue) ?? new Audio(wavUrl(samplesOf(cue), cueSampleRate));
  players.set(cue, player);
  player.volume = Math.min(1, outputVolume);
  try {
    if (player.sinkId !== speaker) await player.setSinkId?.(speaker).catch(() => player.setSinkId(""));
    await player.play();
  } catch {
    // The browser allows no sound before the first click.
  }
}

function snapshot(): CallSnapshot {
  const session = voiceSession.get();
  const own = ownState();
  const { isMuted, isDeaf } = voiceSettings.get();
  const channel = session?.channel ?? "";
  const isStage = client.store.channels.get(channel)?.type === ChannelType.stage;
  const present = voiceStatesIn(channel).filter(({ suppress }) => !(isStage && suppress));
  return {
    session,
    isAudience: voicePermissions.get().isAudience,
    isMuted:
      isMuted || Boolean(own?.mute || (session && (microphone.error.get() || microphone.pause.get() === "muted"))),
    isDeaf: isDeaf || Boolean(own?.deaf),
    room: own && {
      others: present.map(({ user_id }) => user_id).filter((user) => user !== myId()),
      streamers: present.filter(({ self_stream }) => self_stream).map(({ user_id }) => user_id),
    },
  };
}

watch(snapshot, (now, before) => {
  const cue = cueFor(now, before);
  // All tabs share the mute setting, and only one should sound.
  if (cue && (now.session || document.hasFocus())) void playCue(cue);
});

let warningTimer: ReturnType<typeof setTimeout> | undefined;
let hasWarned = false;
watch(
  () => voiceSession.get()?.status,
  (status) => {
    clearTimeout(warningTimer);
    if (hasWarned && status === "connected") void playCue("connected");
    hasWarned = false;
    if (status !== "reconnecting" || voicePermissions.get().isAudience) return;
    warningTimer = setTimeout(() => {
      hasWarned = true;
      void playCue("reconnecting");
    }, reconnectingDelayMs);
  },
);
