import { Cell } from "../../core/reactive";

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

/** A microphone or a camera. It lives apart from the connection, so reconnecting never asks the browser for it again. */
export class Capture {
  readonly track = new Cell<MediaStreamTrack | undefined>(undefined);
  readonly error = new Cell<CaptureError | undefined>(undefined);
  #constraints: MediaStreamConstraints | undefined;
  #generation = 0;

  /** Opens or changes the device. Undefined releases it. */
  setConstraints(constraints: MediaStreamConstraints | undefined): void {
    if (JSON.stringify(constraints) === JSON.stringify(this.#constraints)) return;
    this.#constraints = constraints;
    void this.reopen();
  }

  async reopen(): Promise<void> {
    this.#generation += 1;
    const generation = this.#generation;
    const wanted = this.#constraints;
    // A device that is still open keeps its former processing.
    this.track.get()?.stop();
    this.track.set(undefined);
    this.error.set(undefined);
    if (!wanted) return;
    try {
      const [track] = (await openDevice(wanted)).getTracks();
      if (generation !== this.#generation) return track?.stop();
      // It was unplugged: another one may be there.
      track?.addEventListener("ended", () => this.reopen());
      this.track.set(track);
    } catch (error) {
      if (generation === this.#generation) this.error.set(captureError(error));
    }
  }
}

/** Falls back to the system's device when the chosen one is gone. */
export async function openDevice(wanted: MediaStreamConstraints): Promise<MediaStream> {
  try {
    return await navigator.mediaDevices.getUserMedia(wanted);
  } catch (error) {
    if ((error as Error).name !== "OverconstrainedError") throw error;
    const kind = wanted.audio ? "audio" : "video";
    const { deviceId, ...rest } = wanted[kind] as MediaTrackConstraints;
    return navigator.mediaDevices.getUserMedia({ [kind]: rest });
  }
}
