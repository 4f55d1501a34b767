import { forumReasonsStrings } from "strings/forumReasons";
import { moveThreadStrings } from "strings/moveThread";
import { postStrings } from "strings/post";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { emojiKey } from "../../core/model/forum";
import { Permission } from "../../core/model/permissions";
import { type Id, isPost, isThread, isUserMessage, type Message } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { EmojiGlyph } from "../emoji/glyph";
import { contribute, mount } from "../slots/slots";
import { supportsThreads, threadIdOf } from "../threads/actions";
import { forumsFor } from "./destinations";
import { listenForPostKeys } from "./keys";
import { postPermissions, setAnswer } from "./requests";

const MoveMessage = lazy(async () => (await import("./move-message")).MoveMessage);
const MoveThread = lazy(async () => (await import("./move-thread")).MoveThread);
const FoundPost = lazy(async () => (await import("./answer")).FoundPost);

/** The flag of a message that a moderator has moved into a forum. */
const movedFlag = 1 << 25;

function postOf(id: Id) {
  const channel = client.store.channels.get(id);
  return isPost(channel) ? channel : undefined;
}

/** The whole title, which the header may have cut. */
function Title({ channel }: { channel: Id }) {
  const name = useValue(() => postOf(channel)?.name, [channel]);
  return (
    <p className="post-title" dir="auto">
      {name}
    </p>
  );
}

function AnswerLabel() {
  return (
    <p className="post-label answered post-answer">
      <Icon name="check" />
      {useStrings(postStrings).answer}
    </p>
  );
}

/** Its author has chosen neither the place nor the title. */
function MovedLabel() {
  return <p className="state">{useStrings(moveThreadStrings).movedHere}</p>;
}

/** The forum's default reaction, if this is a first message that has no reactions and may get one. */
function offeredReaction({ id, channel_id: channel, reactions }: Message): string | undefined {
  const post = id === channel && !reactions?.length ? postOf(id) : undefined;
  if (!post || !postPermissions(post).react) return undefined;
  const { channels, guilds } = client.store;
  return emojiKey(channels.get(post.parent_id ?? "")?.default_reaction_emoji, guilds.get(post.guild_id ?? ""));
}

function DefaultReaction({ message }: { message: Message }) {
  const t = useStrings(postStrings);
  const emoji = useValue(() => offeredReaction(message), [message]);
  if (!emoji) return null;
  return (
    <div className="reactions">
      <button type="button" onClick={() => client.outbox.react(message, emoji, true)}>
        <EmojiGlyph emoji={emoji} />
        {t.react}
      </button>
    </div>
  );
}

mount("found-post", FoundPost);
mount("beginning", Title, ({ channel }) => postOf(channel));
mount("message", AnswerLabel, ({ message }) => postOf(message.channel_id)?.answer_id === message.id);
mount("message", MovedLabel, ({ message }) => message.flags & movedFlag);
mount("message", DefaultReaction, ({ message }) => offeredReaction(message));

contribute("message-menu-top", ({ message }) => {
  const post = postOf(message.channel_id);
  if (!post || message.id === post.id || !isUserMessage(message) || !postPermissions(post).edit) return [];
  const t = getStrings(postStrings);
  const isAnswer = post.answer_id === message.id;
  const run = () => setAnswer(post, isAnswer ? null : message.id);
  return [{ label: isAnswer ? t.unmarkAnswer : t.markAnswer, icon: "check", run }];
});

contribute("message-menu", ({ message, guild }) => {
  const { store } = client;
  const needed = Permission.manageMessages | Permission.readHistory;
  const canBegin = !message.author.bot && !("poll" in message) && !message.message_snapshots && !threadIdOf(message);
  if (!guild || !isUserMessage(message) || !canBegin || !supportsThreads(message.channel_id)) return [];
  if ((store.permissions({ channel: message.channel_id }) & needed) !== needed) return [];
  if (forumsFor(store.channelsOf(guild), (channel) => store.permissions({ channel })).length === 0) return [];
  const run = () => openDialog((close) => <MoveMessage message={message} guild={guild} onClose={close} />);
  return [{ label: getStrings(moveThreadStrings).message, icon: "forum", run }];
});

contribute("channel-menu", ({ channel }) => {
  const thread = client.store.channels.get(channel);
  const needed = Permission.manageThreads | Permission.readHistory;
  if (!thread || !isThread(thread) || (client.store.permissions({ channel }) & needed) !== needed) return [];
  const t = getStrings(moveThreadStrings);
  const run = () => openDialog((close) => <MoveThread thread={thread} onClose={close} />);
  return [{ label: isPost(thread) ? t.post : t.thread, icon: "jump", run }];
});

addErrorMessages(forumReasonsStrings);
listenForPostKeys();
