import type { Id } from "../../core/model/types";
import { parseRoute, routePath } from "../../core/routes";
import { wideScreen } from "../../ui/media";
import { currentPath, goBack, navigate } from "../../ui/router";
import { inboxPath } from "./state";

export interface Conversation {
  readonly id: Id;
  readonly guild_id?: Id | null | undefined;
}

/** The path that opens a channel, or a message in it, beside the inbox's list. */
export function conversationPath({ id, guild_id }: Conversation, message?: Id): string {
  return routePath({ at: "channel", isInbox: true, guild: guild_id ?? null, channel: id, ...(message && { message }) });
}

/** The channel that is open. */
export function openChannel(): Id | undefined {
  const route = parseRoute(currentPath.get());
  return route.at === "channel" ? route.channel : undefined;
}

/** Opens a conversation. Only a phone's step from the list enters the history, so Back never walks through the rows. */
export function showPath(path: string): void {
  navigate(path, matchMedia(wideScreen).matches || currentPath.get() !== inboxPath);
}

export function closeConversation(): void {
  if (matchMedia(wideScreen).matches) navigate(inboxPath, true);
  else if (currentPath.get() !== inboxPath) goBack(inboxPath);
}
