import { Cell } from "../../core/reactive";

export type Trouble = "insecure" | "denied" | "missing" | "busy";

const troubles: Record<string, Trouble> = {
  NotAllowedError: "denied",
  SecurityError: "denied",
  NotFoundError: "missing",
};

/** A microphone or a camera. It lives apart from the connection, so reconnecting never asks the browser for it again. */
export class Capture {
  readonly track = new Cell<MediaStreamTrack | undefined>(undefined);
  readonly trouble = new Cell<Trouble | undefined>(undefined);
  #wanted: MediaStreamConstraints | undefined;
  #turn = 0;

  /** Opens the device, changes it, or with undefined lets it go. */
  want(constraints: MediaStreamConstraints | undefined): void {
    if (JSON.stringify(constraints) === JSON.stringify(this.#wanted)) return;
    this.#wanted = constraints;
    void this.reopen();
  }

  async reopen(): Promise<void> {
    this.#turn += 1;
    const turn = this.#turn;
    const wanted = this.#wanted;
    // A device that is still open keeps its former processing.
    this.track.get()?.stop();
    this.track.set(undefined);
    this.trouble.set(undefined);
    if (!wanted) return;
    try {
      const [track] = (await openDevice(wanted)).getTracks();
      if (turn !== this.#turn) return track?.stop();
      // It was unplugged: another one may be there.
      track?.addEventListener("ended", () => this.reopen());
      this.track.set(track);
    } catch (error) {
      if (turn === this.#turn)
        this.trouble.set(isSecureContext ? (troubles[(error as Error).name] ?? "busy") : "insecure");
    }
  }
}

/** Falls back to the system's device when the chosen one is gone. */
async function openDevice(wanted: MediaStreamConstraints): Promise<MediaStream> {
  try {
    return await navigator.mediaDevices.getUserMedia(wanted);
  } catch (error) {
    if ((error as Error).name !== "OverconstrainedError") throw error;
    const kind = wanted.audio ? "audio" : "video";
    const { deviceId, ...rest } = wanted[kind] as MediaTrackConstraints;
    return navigator.mediaDevices.getUserMedia({ [kind]: rest });
  }
}
