import { encoderStrings } from "strings/encoder";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { tryOrToast } from "../../ui/toast";
import { encoderProblem, isStoppedForSettings, noteEncoderProblem } from "./encoder-problem";
import { voicePermissions } from "./local-media";
import { myVoiceStates, ownState, voiceSession } from "./state";
import { watch } from "./watch";

const mayNotStream = 50100;

export interface StreamKey {
  readonly url: string;
  readonly token: string;
}

/** Whether the person's stream in this call comes from an encoder, such as OBS. */
export function isEncoderLive(): boolean {
  return ownState()?.encoder === "live";
}

/** Lets this login's key stream into a call, until the person leaves it. */
export function allowEncoder(channel: Id, reset: boolean): Promise<StreamKey> {
  encoderProblem.set(undefined);
  return client.api.post(`/channels/${channel}/stream-key`, { reset });
}

export function stopEncoder(): Promise<boolean> {
  const channel = voiceSession.get()?.channel;
  return tryOrToast(getStrings(encoderStrings).notStopped, () => client.api.delete(`/channels/${channel}/encoder`));
}

subscribe({ LOGGED_OUT: () => encoderProblem.set(undefined) });
watch(
  () => myVoiceStates().some(({ encoder }) => encoder === "live"),
  // The news of a stop comes by another socket, and may overtake that of the start.
  (isLive) => isLive && !isStoppedForSettings() && encoderProblem.set(undefined),
);
// The server reports no problem for these two ends, and an encoder may take long to notice them.
watch(isEncoderLive, (isLive) => {
  if (isLive || !ownState()) return;
  if (!voicePermissions.get().streams) noteEncoderProblem({ code: mayNotStream, message: "" });
  else if (voiceSession.get()?.status === "reconnecting") noteEncoderProblem({ code: "RECONNECTED", message: "" });
});
