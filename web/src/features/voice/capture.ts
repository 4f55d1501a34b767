import { batch, Cell } from "../../core/reactive";
import { refreshDevices } from "./devices";
import { shouldReopen } from "./settings";

export type CaptureError = "insecure" | "denied" | "missing" | "busy";

const errorsByName: Record<string, CaptureError> = {
  NotAllowedError: "denied",
  SecurityError: "denied",
  NotFoundError: "missing",
};

/** Why `openDevice` failed. */
export function captureError(error: unknown): CaptureError {
  return isSecureContext ? (errorsByName[(error as Error).name] ?? "busy") : "insecure";
}

/** A device that takes longer to open is probably waiting for the person's permission. */
const promptMs = 1500;

interface CaptureHooks {
  /** Another device is in use than before, or than the chosen one, without the person having asked for it. */
  onSwitched?(track: MediaStreamTrack): void;
  /** A device that the system had muted is about to be replaced. */
  onMuteLost?(): void;
}

/** A microphone or a camera. It lives apart from the connection, so reconnecting never asks the browser for it again. */
export class Capture {
  readonly track = new Cell<MediaStreamTrack | undefined>(undefined);
  readonly error = new Cell<CaptureError | undefined>(undefined);
  /** Why a device that has not failed gives nothing: the browser still asks for permission, or the system has muted it. */
  readonly pause = new Cell<"prompt" | "muted" | undefined>(undefined);
  readonly #hooks: CaptureHooks;
  #constraints: MediaStreamConstraints | undefined;
  #generation = 0;
  #opening: Promise<void> | undefined;
  /** The settings of the device that was last open. */
  #opened: MediaTrackSettings | undefined;

  constructor(hooks: CaptureHooks = {}) {
    this.#hooks = hooks;
  }

  /** Opens or changes the device. Undefined releases it. */
  setConstraints(constraints: MediaStreamConstraints | undefined): void {
    if (JSON.stringify(constraints) === JSON.stringify(this.#constraints)) return;
    this.#constraints = constraints;
    this.#opened = undefined;
    navigator.mediaDevices?.[constraints ? "addEventListener" : "removeEventListener"]("devicechange", this.#follow);
    void this.reopen();
  }

  reopen(): Promise<void> {
    this.#opening = this.#open();
    return this.#opening;
  }

  get #chosen(): string | undefined {
    const { deviceId } = Object(this.#constraints?.audio ?? this.#constraints?.video);
    return deviceId?.exact;
  }

  readonly #follow = async () => {
    await this.#opening;
    const generation = this.#generation;
    const kind = this.#constraints?.audio ? "audioinput" : "videoinput";
    const devices = (await refreshDevices()).filter((one) => one.kind === kind);
    // Somebody who has only listened so far does not expect to be heard when they plug in a headset.
    if (generation !== this.#generation || !this.#opened || this.error.get() === "denied") return;
    if (shouldReopen(this.track.get() && this.#opened, this.#chosen, devices)) this.#replace();
  };

  #replace(): void {
    if (this.pause.get() === "muted") this.#hooks.onMuteLost?.();
    void this.reopen();
  }

  async #open(): Promise<void> {
    this.#generation += 1;
    const generation = this.#generation;
    const isCurrent = () => generation === this.#generation;
    // A device that is still open keeps its former processing.
    this.track.get()?.stop();
    if (!this.#constraints) return this.#report({});
    // An error stays until the attempt ends, so that the person does not seem unmuted meanwhile.
    this.track.set(undefined);
    const timer = setTimeout(() => isCurrent() && this.#report({ pause: "prompt" }), promptMs);
    try {
      const [track] = (await openDevice(this.#constraints, Boolean(this.#opened))).getTracks() as [MediaStreamTrack];
      if (isCurrent()) this.#use(track);
      else track.stop();
    } catch (error) {
      if (isCurrent()) this.#report({ error: captureError(error) });
    }
    clearTimeout(timer);
  }

  #use(track: MediaStreamTrack): void {
    const isReplacement = Boolean(this.#opened);
    const report = () => this.#report(track.muted ? { track, pause: "muted" } : { track });
    for (const [type, act] of Object.entries({ mute: report, unmute: report, ended: () => this.#replace() }))
      track.addEventListener(type, () => track === this.track.get() && act());
    this.#opened = track.getSettings();
    if (isReplacement || (this.#chosen && this.#chosen !== this.#opened.deviceId)) this.#hooks.onSwitched?.(track);
    report();
    void refreshDevices();
  }

  #report({
    track,
    error,
    pause,
  }: {
    track?: MediaStreamTrack;
    error?: CaptureError;
    pause?: "prompt" | "muted";
  }): void {
    batch(() => {
      this.track.set(track);
      this.error.set(error);
      this.pause.set(pause);
    });
  }
}

/** Falls back to the system's device when the chosen one is gone, and with `orBusy` when it does not start. */
export async function openDevice(wanted: MediaStreamConstraints, orBusy = false): Promise<MediaStream> {
  try {
    return await navigator.mediaDevices.getUserMedia(wanted);
  } catch (error) {
    const isGone = (error as Error).name === "OverconstrainedError";
    if (!isGone && !(orBusy && captureError(error) === "busy")) throw error;
    const kind = wanted.audio ? "audio" : "video";
    const { deviceId, ...rest } = wanted[kind] as MediaTrackConstraints;
    return navigator.mediaDevices.getUserMedia({ [kind]: rest });
  }
}
