import { type Handlers, onEach } from "../../core/event-bus";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import type { FetchPage, MessageList } from "./list";

/** Where a list comes from, and the events that change it. */
export interface Source {
  readonly fetch: FetchPage;
  handlers(list: MessageList): Handlers;
}

export interface MentionFilter {
  /** Empty for all communities. */
  readonly guild: Id;
  readonly everyone: boolean;
  readonly roles: boolean;
  readonly keywords: boolean;
}

const limit = 25;

/** After these the person may be able to read other messages. Only the server knows which. */
export const accessEvents: (keyof Handlers)[] = [
  "READY",
  "CHANNEL_ROLLBACK",
  "CHANNEL_CREATE",
  "CHANNEL_UPDATE",
  "CHANNEL_DELETE",
  "THREAD_DELETE",
  "GUILD_DELETE",
  "GUILD_ROLE_UPDATE",
  "GUILD_ROLE_DELETE",
  "RELATIONSHIP_ADD",
  "RELATIONSHIP_REMOVE",
];

function commonHandlers(list: MessageList): Handlers {
  return {
    ...onEach(accessEvents, () => list.refresh()),
    WATCH_RESUMED: () => list.refresh(),
    THREAD_CREATE: (thread) => thread.newly_created || list.refresh(),
    GUILD_MEMBER_UPDATE: ({ user }: { user: { id: Id } }) => user.id === client.store.me.get()?.id && list.refresh(),
    MESSAGE_UPDATE: (message: Message) => list.update(message),
    MESSAGE_DELETE: ({ id }: { id: Id }) => list.remove([id]),
    MESSAGE_DELETE_BULK: ({ ids }: { ids: Id[] }) => list.remove(ids),
  };
}

export function mentions({ guild, everyone, roles, keywords }: MentionFilter): Source {
  return {
    async fetch(before, signal) {
      const query = { limit, before, guild_id: guild || undefined, everyone, roles, keywords };
      const messages = await client.api.get("/users/@me/mentions", query, signal);
      return { messages, next: messages[limit - 1]?.id };
    },
    handlers: (list) => ({
      ...commonHandlers(list),
      MESSAGE_CREATE: (message: Message) => mayMentionMe(message) && list.refresh(),
      MENTIONS_UPDATE: () => list.refresh(),
      KEYWORD_HITS_UPDATE: () => keywords && list.refresh(),
      USER_SETTINGS_UPDATE: (changed) => "notification_keywords" in changed && list.refresh(),
      RECENT_MENTION_DELETE: ({ message_id }: { message_id: Id }) => list.remove([message_id]),
    }),
  };
}

function mayMentionMe({ mention_everyone, mention_roles, mentions }: Message): boolean {
  return mention_everyone || mention_roles.length > 0 || mentions.some(({ id }) => id === client.store.me.get()?.id);
}

export const bookmarks: Source = {
  async fetch(before, signal) {
    const page = await client.api.get("/users/@me/saved-messages", { limit, before }, signal);
    return {
      messages: page.results.map(({ message }) => message),
      next: page.has_more ? page.results.at(-1)?.save_data.saved_at : undefined,
    };
  },
  handlers: (list) => ({
    ...commonHandlers(list),
    SAVED_MESSAGE_CREATE: () => list.refresh(),
    SAVED_MESSAGE_DELETE: ({ message_id }: { message_id: Id }) => list.remove([message_id]),
  }),
};
