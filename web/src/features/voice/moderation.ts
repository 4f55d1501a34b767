import { voiceWords } from "words/voice";
import { words } from "../../core/i18n/strings";
import type { Id, VoiceState } from "../../core/model/types";
import { client } from "../../core/start";
import { attempt } from "../../ui/toast";
import { wantsFloor } from "./local-media";
import { myId } from "./state";

/** Mutes, deafens, moves or disconnects a member. */
export function changeMember(
  { guild_id, user_id }: VoiceState,
  change: { mute?: boolean; deaf?: boolean; channel_id?: Id | null },
): Promise<boolean> {
  return patch(`/guilds/${guild_id}/members/${user_id}`, change);
}

/** Changes somebody's part on a stage. */
export function changeFloor(
  { guild_id, channel_id, user_id }: VoiceState,
  change: Pick<VoiceState, "suppress" | "request_to_speak_timestamp">,
): Promise<boolean> {
  const isMe = user_id === myId();
  if (isMe) wantsFloor.set(change.suppress === false || Boolean(change.request_to_speak_timestamp));
  return patch(`/guilds/${guild_id}/voice-states/${isMe ? "@me" : user_id}`, { channel_id, ...change });
}

function patch(path: string, body: object): Promise<boolean> {
  return attempt(words(voiceWords).notDone, () => client.api.patch(path, body));
}
