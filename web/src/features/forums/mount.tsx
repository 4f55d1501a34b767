import { forumReasonsStrings } from "strings/forumReasons";
import { postStrings } from "strings/post";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { emojiKey } from "../../core/model/forum";
import { type Id, isPost, isUserMessage, type Message } from "../../core/model/types";
import { client } from "../../core/start";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { EmojiGlyph } from "../emoji/glyph";
import { contribute, mount } from "../slots/slots";
import { postPermissions, setAnswer } from "./requests";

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

mount("beginning", Title, ({ channel }) => postOf(channel));
mount("message", AnswerLabel, ({ message }) => postOf(message.channel_id)?.answer_id === message.id);
mount("message", DefaultReaction, ({ message }) => offeredReaction(message));

contribute("message-menu", ({ message }) => {
  const post = postOf(message.channel_id);
  if (!post || message.id === post.id || !isUserMessage(message) || !postPermissions(post).edit) return [];
  const t = getStrings(postStrings);
  const isAnswer = post.answer_id === message.id;
  const run = () => setAnswer(post, isAnswer ? null : message.id);
  return [{ label: isAnswer ? t.unmarkAnswer : t.markAnswer, icon: "check", run }];
});

addErrorMessages(forumReasonsStrings);
