import { type KeyboardEvent, memo, type Ref, useEffect, useImperativeHandle, useMemo, useRef, useState } from "react";
import { composerWords } from "words/composer";
import { hear } from "../../core/event-bus";
import { isEphemeral } from "../../core/history/ephemeral";
import { Permission } from "../../core/model/permissions";
import { type Id, MessageType } from "../../core/model/types";
import { corrected, expand, reactionIn } from "../../core/outbox/built-in";
import type { Draft, DraftFile } from "../../core/outbox/outbox";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { Button, Tool } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { withNames } from "../emoji/load";
import { EmojiFloat } from "../emoji/popover";
import { sizeText } from "../files/size";
import { Slot } from "../slots/slots";
import { useInputAnywhere } from "./global-input";
import { lengthOf } from "./keys";
import { nameableIn } from "./mentionables";
import { sentOf } from "./options";
import { whyBarred } from "./restrictions";
import { TextBox, type TextBoxHandle } from "./text-box";
import { useTelling } from "./typing";
import { fromWire, toWire } from "./wire";

const Chosen = lazily(() => import("../files/draft-files").then((view) => view.Chosen));

interface ComposerProps {
  channel: Id;
  /** The channel's display name. */
  name: string;
  /** Something was sent. */
  onSent(): void;
  /** Arrow up in an empty field. */
  onEditLast(): void;
  ref?: Ref<TextBoxHandle>;
}

const nothing: Draft = { content: "", files: [] };
/** So close to the limit, the number of characters left shows. */
const nearLimit = 200;

/** Where one writes. What stands in it is the channel's draft: text, files and what it answers to. */
export const Composer = memo(function Composer(props: ComposerProps) {
  const barred = useValue(() => whyBarred(props.channel), [props.channel]);
  if (barred) return <Barred why={barred} />;
  return <Writing {...props} />;
});

function Barred({ why }: { why: string }) {
  useInputAnywhere({ onFiles: () => toast(why) });
  return <p className="barred">{why}</p>;
}

function Writing({ channel, name, onSent, onEditLast, ref }: ComposerProps) {
  const words = useWords(composerWords);
  const nameable = useMemo(() => nameableIn(channel), [channel]);
  const draft = useValue(() => client.drafts.get(channel), [channel]);
  const limits = useValue(() => client.limits.get(), []);
  const guild = useValue(() => client.store.channels.get(channel)?.guild_id, [channel]);
  const mayAddFiles = useValue(
    () => (client.store.permissions({ channel }) & Permission.attachFiles) !== 0n,
    [channel],
  );
  const typed = (from: Draft) => fromWire(from.content, nameable.get().known);
  const [text, setText] = useState(() => typed(draft));
  const [known, setKnown] = useState(draft);
  const [problem, setProblem] = useState<string>();
  const [picking, setPicking] = useState<Element>();
  const box = useRef<TextBoxHandle>(null);
  const [form, setForm] = useState<HTMLFormElement | null>(null);
  const field = form?.querySelector<HTMLTextAreaElement>(":scope > .line textarea");
  const picker = useRef<HTMLInputElement>(null);
  useImperativeHandle(ref, () => ({
    focus: () => box.current?.focus(),
    insert: (text) => box.current?.insert(text),
  }));
  // Somebody else put something into the draft: a message that was taken back, an answer.
  if (draft !== known) {
    setKnown(draft);
    setText(typed(draft));
  }

  const change = (next: Partial<Draft>) => {
    client.drafts.set(channel, { ...client.drafts.get(channel), ...next });
    setKnown(client.drafts.get(channel));
  };
  const tell = useTelling(channel);
  const write = (next: string) => {
    setText(next);
    setProblem(undefined);
    change({ content: toWire(next, nameable.get().known) });
    if (next.trim()) tell();
  };

  const add = (files: readonly File[], [folder]: readonly string[] = []) => {
    if (!mayAddFiles) return setProblem(words.noFiles);
    const fitting: DraftFile[] = [];
    let refused = folder && words.folder(folder);
    for (const file of files) {
      if (file.size > limits.fileSize) refused = words.tooLarge({ name: file.name, size: sizeText(limits.fileSize) });
      else if (file.size === 0) refused = words.empty(file.name);
      else if (draft.files.length + fitting.length >= limits.files) refused = words.tooMany(limits.files);
      else fitting.push({ file });
    }
    setProblem(refused);
    if (fitting.length > 0) change({ files: [...draft.files, ...fitting] });
    box.current?.focus();
  };
  const isDropping = useInputAnywhere({
    onFiles: add,
    onText: (pasted) => {
      box.current?.focus();
      if (pasted) box.current?.insert(pasted);
    },
  });
  useEffect(
    () =>
      hear({
        MENTION_PRESSED: (user: Id) => {
          box.current?.focus();
          const gap = /\S$/.test(client.drafts.get(channel).content) ? " " : "";
          box.current?.insert(`${gap}${fromWire(`<@${user}>`, nameable.get().known)} `);
        },
      }),
    [channel, nameable],
  );

  /** Worked out again when sending: the names of emoji may have come since the last drawing. */
  const outgoing = () => {
    const { text: expanded, silent } = expand(text);
    const content = toWire(expanded, nameable.get().known);
    return { content, silent, left: limits.text - lengthOf(content) };
  };
  const { left } = outgoing();
  const leftLabel = left < 0 ? words.tooLong(-left) : words.leftLabel(left);
  const send = () => {
    const { content, silent, left } = outgoing();
    const { reply, files } = draft;
    if (content === "" && files.length === 0) return;
    if (left < 0) return setProblem(words.tooLong(-left));
    if (reply || files.length > 0 || !actOnLast(channel, content)) {
      client.outbox.send(channel, { content, files, ...(reply && { reply }) }, silent);
    }
    client.drafts.set(channel, nothing);
    setKnown(client.drafts.get(channel));
    setText("");
    tell.stop();
    box.current?.focus();
    onSent();
  };
  const latest = useRef(send);
  latest.current = send;
  const sendNamed = () => withNames(text, () => latest.current());
  const sendAsFile = () => {
    const file = new File([text], "message.txt", { type: "text/plain" });
    setText("");
    setProblem(undefined);
    change({ content: "", files: [...draft.files, { file }] });
  };

  const key = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (event.key === "ArrowUp" && text === "" && draft.files.length === 0) {
      event.preventDefault();
      onEditLast();
    } else if (event.key === "Escape" && draft.reply) {
      event.preventDefault();
      answerTo(channel, undefined);
    }
  };

  return (
    <form
      ref={setForm}
      className="composer"
      onSubmit={(event) => {
        if (event.defaultPrevented) return;
        event.preventDefault();
        sendNamed();
      }}
    >
      {isDropping && <p className="drop">{words.drop}</p>}
      {draft.reply && <Answering channel={channel} reply={draft.reply} />}
      {draft.files.length > 0 && (
        <Part>
          <Chosen files={draft.files} onChange={(files) => change({ files })} />
        </Part>
      )}
      {problem && (
        <p className="problem" role="alert">
          <span>{problem}</span>
          {left < 0 && mayAddFiles && (
            <Button kind="quiet" onClick={sendAsFile}>
              {words.asFile}
            </Button>
          )}
        </p>
      )}
      {field && <Slot name="composer" props={{ channel, guild, text, setText: write, field, onSent }} />}
      <div className="line">
        {mayAddFiles && (
          <Tool icon="add" label={words.addFile} shortcut="Ctrl+Shift+U" onClick={() => picker.current?.click()} />
        )}
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          aria-label={words.addFile}
          onChange={(event) => {
            add([...(event.target.files ?? [])]);
            // The same file can be chosen again.
            event.target.value = "";
          }}
        />
        <TextBox
          ref={box}
          channel={channel}
          nameable={nameable}
          label={words.message(name)}
          placeholder={words.message(name)}
          value={text}
          onChange={write}
          onSend={sendNamed}
          onKey={key}
        />
        {left <= nearLimit && (
          <span className={left < 0 ? "left over" : "left"} title={leftLabel}>
            <span aria-hidden="true">{left}</span>
            <span className="hidden">{leftLabel}</span>
          </span>
        )}
        <Slot name="composer-tool" props={{ channel, guild }} />
        <Tool
          icon="emoji"
          label={words.emoji}
          shortcut="Ctrl+E"
          aria-expanded={picking !== undefined}
          onClick={(event) => setPicking(picking ? undefined : event.currentTarget)}
        />
        <button type="submit" className="send" aria-label={words.send}>
          <Icon name="send" />
        </button>
      </div>
      {picking && (
        <EmojiFloat
          // Above the whole form, so that the text stays in sight.
          at={picking}
          beside={form ?? undefined}
          guild={guild}
          channel={channel}
          onPick={(emoji) => box.current?.insert(fromWire(sentOf(emoji), nameable.get().known))}
          onClose={() => setPicking(undefined)}
        />
      )}
    </form>
  );
}

/** Does what `+👍` or `s/old/new` asks for. Returns false for any other content, which is a message. */
function actOnLast(channel: Id, content: string): boolean {
  const timeline = client.histories.get(channel);
  const messages = timeline && !timeline.hasNewer ? timeline.messages.filter((one) => !isEphemeral(one)) : [];
  const last = messages.at(-1);
  const emoji = reactionIn(content);
  const me = client.store.me.get()?.id;
  const own = messages.findLast(
    ({ author, type }) => author.id === me && (type === MessageType.plain || type === MessageType.reply),
  );
  const edited = own && corrected(own.content, content);
  if (last && emoji) client.outbox.react(last, emoji, true);
  else if (own && edited) client.outbox.edit(own, edited);
  else return false;
  return true;
}

/** Makes the next message of a channel an answer, or none. What is written already stays. */
export function answerTo(channel: Id, reply: Draft["reply"]): void {
  const { content, files } = client.drafts.get(channel);
  client.drafts.set(channel, { content, files, ...(reply && { reply }) });
}

function Answering({ channel, reply }: { channel: Id; reply: NonNullable<Draft["reply"]> }) {
  const words = useWords(composerWords);
  const { author } = reply.message;
  const guild = client.store.channels.peek(channel)?.guild_id;
  const name = useValue(() => client.store.nameOf(author.id, guild), [author.id, guild]);
  const isOwn = useValue(() => client.store.me.get()?.id === author.id, [author.id]);
  return (
    <div className="answering">
      <Icon name="answer" />
      <span dir="auto">{words.answering(name === "?" ? author.username : name)}</span>
      {!isOwn && (
        <Tool
          icon="bell"
          label={words.notify}
          aria-pressed={reply.mention}
          onClick={() => answerTo(channel, { ...reply, mention: !reply.mention })}
        />
      )}
      <Tool icon="close" label={words.noAnswer} shortcut="Esc" onClick={() => answerTo(channel, undefined)} />
    </div>
  );
}
