import { type PointerEvent, useRef, useState } from "react";
import { voiceStrings } from "strings/voice";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { received, voicePath } from "./call";
import { icons } from "./icons";
import { useIsElsewhere } from "./panel";
import { volumes } from "./preferences";
import { maxVolume } from "./settings";
import { VolumeSlider } from "./slider";
import { voiceSession } from "./state";
import { StreamStatus } from "./stream-status";
import { Video } from "./video";
import { popOut, poppedOut, stopWatching, watched } from "./watching";

/** The buttons on a stream that is being watched. */
export function StreamTools({ user }: { user: Id }) {
  const t = useStrings(voiceStrings);
  const key = `${user} screen` as const;
  const track = useValue(() => received.get().get(key), [key]);
  return (
    <>
      <StreamVolume user={user} />
      {track && document.pictureInPictureEnabled && (
        <IconButton
          icon={icons.popOut}
          label={t.popOut}
          onClick={() => void tryOrToast(t.notDone, () => popOut(key, track))}
        />
      )}
      <IconButton icon="close" label={t.stopWatching} onClick={() => stopWatching(user)} />
    </>
  );
}

function StreamVolume({ user }: { user: Id }) {
  const t = useStrings(voiceStrings);
  const key = `${user} screen_sound`;
  const volume = useValue(() => volumes.get()[key] ?? 1, [key]);
  const beforeMute = useRef(1);
  const set = (value: number) => volumes.update((all) => ({ ...all, [key]: value }));
  const toggle = () => {
    set(volume ? 0 : beforeMute.current);
    beforeMute.current = volume || 1;
  };
  return (
    <>
      <IconButton
        icon={volume ? "sound" : icons.soundOff}
        label={t.muteStream}
        aria-pressed={!volume}
        onClick={toggle}
      />
      <VolumeSlider label={t.screenVolume} value={volume} max={maxVolume} onChange={set} />
    </>
  );
}

/** The stream that was opened last, above whatever else the person reads. */
export function StreamPlayer() {
  const user = useValue(() => (poppedOut.get() ? undefined : watched.get().at(-1)), []);
  return useIsElsewhere() && user ? <Player user={user} /> : null;
}

function Player({ user }: { user: Id }) {
  const t = useStrings(voiceStrings);
  const key = `${user} screen` as const;
  const here = useValue(() => voiceSession.get(), []);
  const track = useValue(() => received.get().get(key), [key]);
  const title = t.screenOf(useValue(() => client.store.nameOf(user, here?.guild ?? undefined), [user, here]));
  const { place, ...drag } = useDrag();
  return (
    <section className="voice-tile voice-floating" style={place} aria-label={title} {...drag}>
      {track && <Video track={track} reportAs={key} />}
      <StreamStatus user={user} />
      <span className="voice-person">
        <bdi>{title}</bdi>
      </span>
      <div className="voice-stream-tools">
        <IconButton icon={icons.fullScreen} label={t.backToCall} onClick={() => here && navigate(voicePath(here))} />
        <StreamTools user={user} />
      </div>
    </section>
  );
}

/** The styles keep the player within the window. */
function useDrag() {
  const grip = useRef<{ x: number; y: number }>();
  const [place, setPlace] = useState<object>();
  return {
    place,
    onPointerDown({ target, currentTarget, pointerId, clientX, clientY }: PointerEvent<HTMLElement>) {
      if ((target as Element).closest(".voice-stream-tools")) return;
      const { left, top } = currentTarget.getBoundingClientRect();
      grip.current = { x: clientX - left, y: clientY - top };
      currentTarget.setPointerCapture(pointerId);
    },
    onPointerMove({ clientX, clientY }: PointerEvent) {
      if (grip.current) setPlace({ "--x": `${clientX - grip.current.x}px`, "--y": `${clientY - grip.current.y}px` });
    },
    onLostPointerCapture() {
      grip.current = undefined;
    },
  };
}
