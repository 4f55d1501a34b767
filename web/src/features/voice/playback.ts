import type { Id } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { Table } from "../../core/store/table";
import { availableSpeaker } from "./devices";
import { Amplifier } from "./effects";
import { Meter, meterIntervalMs } from "./meter";
import { parseTrackKey } from "./tracks";

/** A sound of the call. One's own has no volume: it is measured and not played. */
export interface Sound {
  readonly key: string;
  readonly track: MediaStreamTrack;
  readonly volume?: number;
}

interface Playing {
  readonly track: MediaStreamTrack;
  readonly element: HTMLAudioElement | undefined;
  readonly meter: Meter | undefined;
  /** Plays the track in the element's place, above 100 %. */
  boost?: { amplifier: Amplifier; element: HTMLAudioElement } | undefined;
  loudAt: number;
}

/** -45 dB: above a quiet room, and below soft speech. */
const speechLevel = 0.25;
/** The speaking indicator stays on through the pauses between words. */
const speakingHoldMs = 400;

export function elementFor(track: MediaStreamTrack): HTMLAudioElement {
  return Object.assign(new Audio(), { srcObject: new MediaStream([track]) });
}

/** A device that is gone leaves the system's in use. */
export function setSpeaker(element: HTMLAudioElement, chosen: string): void {
  const device = availableSpeaker(chosen);
  if (element.sinkId !== device) element.setSinkId?.(device).catch(() => {});
}

/** Plays the call's sounds on whatever screen the person is, and finds who speaks. */
export class Playback {
  readonly speaking = new Table<true>();
  /** The other person who has the floor. An interjection does not take it. */
  readonly speaker = new Cell<Id | undefined>(undefined);
  /** The browser plays nothing until the person presses something. */
  readonly isBlocked = new Cell(false);
  readonly #playing = new Map<string, Playing>();
  #timer: ReturnType<typeof setInterval> | undefined;

  set(sounds: readonly Sound[], device: string): void {
    const tracks = new Map(sounds.map(({ key, track }) => [key, track]));
    for (const [key, playing] of this.#playing) {
      if (tracks.get(key) === playing.track) continue;
      this.#playing.delete(key);
      this.#boost(playing, 0);
      if (playing.element) playing.element.srcObject = null;
      if (!playing.meter) continue;
      playing.meter.close();
      this.speaking.delete(parseTrackKey(key).user_id);
    }
    for (const sound of sounds) {
      const playing = this.#playing.get(sound.key) ?? this.#start(sound);
      const { volume = 0 } = sound;
      if (!playing.element) continue;
      this.#boost(playing, volume);
      // Chromium gives Web Audio a remote track only while an element plays it.
      playing.element.volume = playing.boost ? 0 : volume;
      // iOS ignores the volume.
      playing.element.muted = !volume || Boolean(playing.boost);
      setSpeaker(playing.boost?.element ?? playing.element, device);
    }
    if (sounds.length > 0) {
      this.#timer ??= setInterval(() => document.hidden || this.measure(), meterIntervalMs);
    } else {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
  }

  unblock(): void {
    this.isBlocked.set(false);
    for (const { element, boost } of this.#playing.values()) {
      this.#play(element);
      this.#play(boost?.element);
    }
  }

  #boost(playing: Playing, volume: number): void {
    if (volume > 1) {
      if (!playing.boost) {
        const amplifier = new Amplifier(playing.track);
        playing.boost = { amplifier, element: elementFor(amplifier.track) };
        this.#play(playing.boost.element);
      }
      playing.boost.amplifier.gain = volume;
    } else if (playing.boost) {
      playing.boost.amplifier.close();
      playing.boost.element.srcObject = null;
      playing.boost = undefined;
    }
  }

  #start({ key, track, volume }: Sound): Playing {
    const element = volume === undefined ? undefined : elementFor(track);
    const meter = parseTrackKey(key).source === "microphone" ? new Meter(track) : undefined;
    const playing = { track, element, meter, loudAt: 0 };
    this.#playing.set(key, playing);
    this.#play(element);
    return playing;
  }

  #play(element: HTMLAudioElement | undefined): void {
    element?.play().catch(({ name }: Error) => name === "NotAllowedError" && this.isBlocked.set(true));
  }

  /** Updates `speaking`. It runs by itself while the page is visible. */
  measure(): void {
    const now = Date.now();
    for (const [key, one] of this.#playing) {
      if (!one.meter) continue;
      const user = parseTrackKey(key).user_id;
      if (one.meter.level > speechLevel) {
        one.loudAt = now;
        this.speaking.put(user, true);
        if (one.element && !this.speaking.peek(this.speaker.get() ?? "")) this.speaker.set(user);
      } else if (now - one.loudAt > speakingHoldMs) this.speaking.delete(user);
    }
  }
}
