import { voiceStrings } from "strings/voice";
import { getStrings } from "../../core/i18n/strings";
import type { Id, VoiceState } from "../../core/model/types";
import { client } from "../../core/start";
import { tryOrToast } from "../../ui/toast";
import { wantsToSpeak } from "./local-media";
import { myId } from "./state";

/** Mutes, deafens, moves or disconnects a member. */
export function changeMember(
  { guild_id, user_id }: VoiceState,
  change: { mute?: boolean; deaf?: boolean; channel_id?: Id | null },
): Promise<boolean> {
  return patch(`/guilds/${guild_id}/members/${user_id}`, change);
}

export function changeSpeaker(
  { guild_id, channel_id, user_id }: VoiceState,
  change: Pick<VoiceState, "suppress" | "request_to_speak_timestamp">,
): Promise<boolean> {
  const isMe = user_id === myId();
  if (isMe) wantsToSpeak.set(change.suppress === false || Boolean(change.request_to_speak_timestamp));
  return patch(`/guilds/${guild_id}/voice-states/${isMe ? "@me" : user_id}`, { channel_id, ...change });
}

function patch(path: `/guilds/${string}/${"members" | "voice-states"}/${string}`, body: object): Promise<boolean> {
  return tryOrToast(getStrings(voiceStrings).notDone, () => client.api.patch(path, body));
}
