import type { Id } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { Table } from "../../core/store/table";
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
  loudAt: number;
}

/** -45 dB: above a quiet room, and below soft speech. */
const speechLevel = 0.25;
/** The speaking indicator stays on through the pauses between words. */
const speakingHoldMs = 400;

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
    for (const [key, { track, element, meter }] of this.#playing) {
      if (tracks.get(key) === track) continue;
      this.#playing.delete(key);
      if (element) element.srcObject = null;
      meter?.close();
      this.speaking.delete(parseTrackKey(key).user_id);
    }
    for (const sound of sounds) {
      const { element } = this.#playing.get(sound.key) ?? this.#start(sound);
      if (!element) continue;
      element.volume = sound.volume ?? 0;
      // iOS ignores the volume.
      element.muted = !sound.volume;
      // A device that is gone leaves the system's in use.
      if (element.sinkId !== device) element.setSinkId?.(device).catch(() => {});
    }
    if (sounds.length > 0) {
      this.#timer ??= setInterval(() => this.#measure(), meterIntervalMs);
    } else {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
  }

  unblock(): void {
    this.isBlocked.set(false);
    for (const { element } of this.#playing.values()) this.#play(element);
  }

  #start({ key, track, volume }: Sound): Playing {
    const element =
      volume === undefined ? undefined : Object.assign(new Audio(), { srcObject: new MediaStream([track]) });
    const meter = parseTrackKey(key).source === "microphone" ? new Meter(track) : undefined;
    const playing = { track, element, meter, loudAt: 0 };
    this.#playing.set(key, playing);
    this.#play(element);
    return playing;
  }

  #play(element: HTMLAudioElement | undefined): void {
    element?.play().catch(({ name }: Error) => name === "NotAllowedError" && this.isBlocked.set(true));
  }

  #measure(): void {
    if (document.hidden) return;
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
