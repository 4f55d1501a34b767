import { isEphemeral } from "../../core/history/ephemeral";
import { Permission } from "../../core/model/permissions";
import {
  type Embed,
  isByWebhook,
  isPreview,
  type Message,
  MessageType,
  suppressEmbedsFlag,
} from "../../core/model/types";
import { client } from "../../core/start";
import { ownPath } from "../markdown/own-path";
import { type OwnLink, ownLinks } from "./own-links";

const commandType = 20;

/** What a message's links show. For a forward they are those of the forwarded message. Read it inside `useValue`. */
export function previewsOf(message: Message): (Embed | OwnLink)[] {
  const { content, embeds = [], flags = 0 } = message.message_snapshots?.[0]?.message ?? message;
  if ((flags | message.flags) & suppressEmbedsFlag) return [];
  const own = /(\/invite|\/channels|discord\.gg)\//.test(content) ? ownLinks(content, ownPath) : [];
  return [...embeds.filter(isPreview), ...own];
}

/** Whether a message shows embeds that the user may remove. */
export function mayRemoveEmbeds(message: Message): boolean {
  const editable: number[] = [MessageType.plain, MessageType.reply, commandType, MessageType.menuCommand];
  if (isEphemeral(message) || !editable.includes(message.type)) return false;
  const isOwn = message.author.id === client.store.me.get()?.id && !isByWebhook(message);
  if (!isOwn && !(client.store.permissions({ channel: message.channel_id }) & Permission.manageMessages)) return false;
  return previewsOf(message).length > 0 || (message.embeds.length > 0 && !(message.flags & suppressEmbedsFlag));
}
