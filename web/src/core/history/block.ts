import { compareIds } from "../model/ids";
import type { Emoji, Id, Message, Reaction } from "../model/types";

/** A gapless piece of a channel's messages, oldest first. */
export interface Block {
  readonly messages: readonly Message[];
  readonly hasOlder: boolean;
  readonly hasNewer: boolean;
}

/** An event of a channel's log. */
export interface LogEvent {
  readonly t: string;
  readonly d: { readonly channel_id: Id; readonly seq: number; readonly epoch: number };
}

export const emptyBlock: Block = { messages: [], hasOlder: false, hasNewer: false };

export const maxMessages = 600;

/** Puts a page in front. What is too much goes at the other end. */
export function withOlder(block: Block, page: readonly Message[], hasOlder: boolean): Block {
  const messages = merge(page, block.messages);
  const kept = messages.slice(0, maxMessages);
  return { messages: kept, hasOlder, hasNewer: block.hasNewer || kept.length < messages.length };
}

/** Puts a page behind. */
export function withNewer(block: Block, page: readonly Message[], hasNewer: boolean): Block {
  const messages = merge(block.messages, page);
  const kept = messages.slice(-maxMessages);
  return { messages: kept, hasOlder: block.hasOlder || kept.length < messages.length, hasNewer };
}

/**
 * Returns the block after an event. A new message joins only a block that reaches the newest one. A full block drops its oldest messages if
 * the reader is `following` the end, and otherwise leaves the new ones to be loaded later.
 */
export function applyEvent(block: Block, event: LogEvent, me: Id, following: boolean): Block {
  switch (event.t) {
    case "MESSAGE_CREATE":
      return withMessage(block, event.d as unknown as Message, following);
    case "MESSAGE_UPDATE": {
      // It has no content, which must not replace what an earlier session has shown.
      if ((event.d as { redacted?: boolean }).redacted) return block;
      const { reactions, ...next } = event.d as unknown as Message;
      return replaceMessage(updateQuotes(block, [next.id], next), next.id, (message) =>
        message.reactions ? { ...next, reactions: message.reactions } : next,
      );
    }
    case "MESSAGE_DELETE":
    case "MESSAGE_DELETE_BULK": {
      const { id, ids = [id] } = event.d as unknown as { id: Id; ids?: Id[] };
      return removeMessages(updateQuotes(block, ids, null), ids);
    }
    default: {
      const { message_id: id, emoji, user_id: user } = event.d as unknown as ReactionEvent;
      return replaceMessage(block, id, (message) =>
        withReactions(message, reactionsAfter(event.t, message, emoji, user === me)),
      );
    }
  }
}

/** Replies to these messages show `target` instead. No event says that a quote has changed. */
function updateQuotes(block: Block, ids: readonly Id[], target: Message | null): Block {
  const quotes = ({ referenced_message: quote }: Message) => !!quote && ids.includes(quote.id);
  if (!block.messages.some(quotes)) return block;
  // One level only, so that a chain of replies keeps no old copies.
  const quote = target && { ...target, referenced_message: null };
  return {
    ...block,
    messages: block.messages.map((one) => (quotes(one) ? { ...one, referenced_message: quote } : one)),
  };
}

interface ReactionEvent {
  message_id: Id;
  emoji?: Emoji;
  user_id?: Id;
}

/** The message with an own or another's reaction more or less. One's own counts once, however often it is told. */
export function withReaction(message: Message, emoji: Emoji, isOwn: boolean, added: boolean): Message {
  return withReactions(message, applyReaction(message.reactions ?? [], emoji, isOwn, added));
}

/** Whether an event tells of a reaction: these cannot be told twice without harm. */
export function isReaction(event: LogEvent): boolean {
  return event.t.startsWith("MESSAGE_REACTION_");
}

export function messageIdOf(event: LogEvent): Id {
  const d = event.d as unknown as { id?: Id; message_id?: Id };
  return d.message_id ?? d.id ?? "";
}

function reactionsAfter(t: string, message: Message, emoji: Emoji | undefined, isOwn: boolean): readonly Reaction[] {
  const reactions = message.reactions ?? [];
  if (!emoji) return [];
  if (t === "MESSAGE_REACTION_REMOVE_EMOJI") return reactions.filter((reaction) => !isSameEmoji(reaction.emoji, emoji));
  return applyReaction(reactions, emoji, isOwn, t === "MESSAGE_REACTION_ADD");
}

function applyReaction(
  reactions: readonly Reaction[],
  emoji: Emoji,
  isOwn: boolean,
  added: boolean,
): readonly Reaction[] {
  const known = reactions.find((reaction) => isSameEmoji(reaction.emoji, emoji));
  if (!known) return added ? [...reactions, { emoji, count: 1, me: isOwn }] : reactions;
  if (isOwn && known.me === added) return reactions;
  const next = { ...known, count: known.count + (added ? 1 : -1), me: isOwn ? added : known.me };
  return reactions.flatMap((reaction) => (reaction !== known ? reaction : next.count > 0 ? next : []));
}

function withReactions(message: Message, reactions: readonly Reaction[]): Message {
  if (reactions === message.reactions) return message;
  const { reactions: previous, ...rest } = message;
  return reactions.length > 0 ? { ...rest, reactions: [...reactions] } : rest;
}

export function isSameEmoji(a: Emoji, b: Emoji): boolean {
  return a.id || b.id ? a.id === b.id : a.name === b.name;
}

function withMessage(block: Block, message: Message, following: boolean): Block {
  const isNewest = compareIds(message.id, block.messages.at(-1)?.id ?? "0") > 0;
  if (!isNewest && block.messages.some(({ id }) => id === message.id)) {
    return replaceMessage(block, message.id, (previous) =>
      previous.reactions ? { ...message, reactions: previous.reactions } : message,
    );
  }
  // A bridge that catches up brings old ids. One before the block would leave a gap.
  if (block.hasNewer || (block.hasOlder && compareIds(message.id, block.messages[0]?.id ?? "0") < 0)) return block;
  if (block.messages.length < maxMessages) return { ...block, messages: merge(block.messages, [message]) };
  return following ? withNewer(block, [message], false) : { ...block, hasNewer: true };
}

export function replaceMessage(block: Block, id: Id, next: (message: Message) => Message): Block {
  const index = block.messages.findLastIndex((message) => message.id === id);
  const previous = block.messages[index];
  if (!previous) return block;
  const message = next(previous);
  if (message === previous) return block;
  const messages = [...block.messages];
  messages[index] = message;
  return { ...block, messages };
}

export function removeMessages(block: Block, ids: readonly Id[]): Block {
  const messages = block.messages.filter(({ id }) => !ids.includes(id));
  return messages.length === block.messages.length ? block : { ...block, messages };
}

/** Merges two lists by id. The second list's copy of a message wins. */
function merge(first: readonly Message[], second: readonly Message[]): readonly Message[] {
  const last = first.at(-1);
  const next = second[0];
  if (!last || !next || compareIds(last.id, next.id) < 0) return [...first, ...second];
  const all = new Map([...first, ...second].map((message) => [message.id, message]));
  return [...all.values()].sort((a, b) => compareIds(a.id, b.id));
}
