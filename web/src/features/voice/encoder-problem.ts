import { Cell } from "../../core/reactive";

/** From STREAM_REFUSAL, or from the voice gateway's op 102. */
export interface EncoderProblem {
  readonly code: number | string;
  readonly message: string;
}

/** What is wrong with the person's encoder. OBS rarely shows that. */
export const encoderProblem = new Cell<EncoderProblem | undefined>(undefined);

const notAllowed = 40102;

/** Whether the server has stopped the stream for its settings. The person must then allow the encoder again. */
export function isStoppedForSettings(): boolean {
  return ["BITRATE", "B_FRAMES", "PROFILE"].includes(String(encoderProblem.get()?.code));
}

/** OBS retries after it was stopped, and is then told that it may not stream. That must not hide the cause. */
export function noteEncoderProblem(problem: EncoderProblem): void {
  if (problem.code !== notAllowed || !isStoppedForSettings()) encoderProblem.set(problem);
}
