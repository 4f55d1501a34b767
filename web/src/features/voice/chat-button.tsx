import { useEffect, useLayoutEffect, useState } from "react";
import { channelListStrings } from "strings/channelList";
import { voiceStrings } from "strings/voice";
import { subscribe } from "../../core/event-bus";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Badge } from "../../ui/badge";
import { IconButton } from "../../ui/button";
import { roomyScreen, useMediaQuery } from "../../ui/media";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { callLayout } from "../slots/slots";
import { updateVoiceSettings, voiceSettings } from "./preferences";

interface ChatButtonProps {
  channel: Id;
  /** The message in the page's address. */
  message: Id | undefined;
  /** The call covers the chat, whose messages must then stay unread. */
  isCovered: boolean;
}

/** Makes the call fill the page, and shows or hides the chat. A wide window remembers the choice, and a narrow one starts without it. */
export function ChatButton({ channel, message, isCovered }: ChatButtonProps) {
  const t = useStrings(voiceStrings);
  const words = useStrings(channelListStrings);
  const hasRoom = useMediaQuery(roomyScreen);
  const isUsual = useValue(() => voiceSettings.get().showChat, []) && hasRoom;
  const [chosen, choose] = useState<boolean>();
  const hasChat = (chosen ?? isUsual) && !isCovered;
  const { unread, mentions } = useValue(() => client.store.unread({ channel }), [channel]);

  useLayoutEffect(() => {
    callLayout.set({ channel, hasChat });
    return () => callLayout.set(undefined);
  }, [channel, hasChat]);
  useEffect(() => {
    if (message || client.drafts.has(channel)) choose(true);
    return subscribe({ JUMP_PRESSED: ({ channel_id }) => channel_id === channel && choose(true) });
  }, [channel, message]);
  useEffect(() => {
    if (hasChat) return;
    // There is no composer to take the mention.
    return subscribe({
      MENTION_PRESSED(user) {
        const draft = client.drafts.get(channel);
        client.drafts.set(channel, { ...draft, content: `${draft.content.trimEnd()} <@${user}> `.trimStart() });
        choose(true);
      },
    });
  }, [channel, hasChat]);

  if (isCovered) return null;
  return (
    <IconButton
      icon="direct"
      className="voice-chat-button"
      label={hasChat ? t.hideChat : t.showChat}
      aria-description={hasChat || !unread ? undefined : mentions ? words.mentions(mentions) : words.unread}
      onClick={() => {
        choose(!hasChat);
        if (hasRoom) updateVoiceSettings({ showChat: !hasChat });
      }}
    >
      {!hasChat && (mentions > 0 ? <Badge of={mentions} /> : unread && <i />)}
    </IconButton>
  );
}
