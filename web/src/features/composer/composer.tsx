import { type KeyboardEvent, memo, type Ref, useEffect, useImperativeHandle, useMemo, useRef, useState } from "react";
import { composerStrings } from "strings/composer";
import { isActiveChannel } from "../../core/active-channel";
import { subscribe } from "../../core/event-bus";
import { isEphemeral } from "../../core/history/ephemeral";
import { Permission } from "../../core/model/permissions";
import { answerFlag, type Id, MessageType } from "../../core/model/types";
import { applySubstitution, expandBuiltIn, parseReaction } from "../../core/outbox/built-in";
import type { Draft } from "../../core/outbox/outbox";
import { Cell, Computed } from "../../core/reactive";
import { client } from "../../core/start";
import { announce } from "../../ui/announcer";
import { Boundary, lazy } from "../../ui/boundary";
import { Button, IconButton } from "../../ui/button";
import { FileInput } from "../../ui/file-input";
import { Icon } from "../../ui/icon";
import { isShortcut, shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { whenEmojiLoaded } from "../emoji/load";
import { Slot } from "../slots/slots";
import { modeOf } from "./answers";
import { checkFiles } from "./check-files";
import { convertEmoticons } from "./emoticons";
import { useGlobalInput } from "./global-input";
import { lengthOf } from "./keys";
import { mentionablesIn } from "./mentionables";
import { setReply } from "./reply";
import { readOnlyReason } from "./restrictions";
import { TextBox, type TextBoxHandle } from "./text-box";
import { useSendTyping } from "./typing";
import { toWire } from "./wire";

const Picker = lazy(() => import("./picker").then((view) => view.Picker));
const AnswerModes = lazy(() => import("./answer-modes").then((view) => view.AnswerModes));
const DraftFiles = lazy(() => import("../files/draft-files").then((view) => view.DraftFiles));
const CompressButton = lazy(() => import("../files/compress").then((view) => view.CompressButton));

interface ComposerProps {
  channel: Id;
  /** The channel's display name. */
  name: string;
  /** Something was sent. */
  onSent(): void;
  /** Arrow up in an empty field. */
  onEditLast(): void;
  ref?: Ref<Pick<TextBoxHandle, "focus">>;
}

const paperclip = "M16 9.5l-5.8 5.8a3.7 3.7 0 0 1-5.3-5.3l6-6a2.5 2.5 0 0 1 3.5 3.5l-6 6a1.2 1.2 0 0 1-1.7-1.7L12 6.5";
const emptyDraft: Draft = { content: "", files: [] };
/** So close to the limit, the number of characters left shows. */
const nearLimit = 200;

/** Where one writes. What stands in it is the channel's draft: text, files and what it answers to. */
export const Composer = memo(function Composer(props: ComposerProps) {
  const readOnly = useValue(() => readOnlyReason(props.channel), [props.channel]);
  if (readOnly) return <ReadOnlyNotice channel={props.channel} why={readOnly} />;
  return <ComposerForm {...props} />;
});

/** Says why the person cannot write. */
export function ReadOnlyNotice({ channel, why }: { channel: Id; why: string }) {
  useGlobalInput(channel, { onFiles: () => toast(why) });
  return (
    <Slot name="read-only" props={{ channel, guild: client.store.channels.peek(channel)?.guild_id }}>
      <p className="barred">{why}</p>
    </Slot>
  );
}

function ComposerForm({ channel, name, onSent, onEditLast, ref }: ComposerProps) {
  const t = useStrings(composerStrings);
  const mentionables = useMemo(() => mentionablesIn(channel), [channel]);
  // Nothing here reads the whole text while rendering, so that a keystroke renders nothing.
  const files = useValue(() => client.drafts.get(channel).files, [channel]);
  const reply = useValue(() => client.drafts.get(channel).reply, [channel]);
  const mode = useValue(() => modeOf(channel), [channel]);
  const label = mode ? t[mode] : t.message(name);
  const guild = useValue(() => client.store.channels.get(channel)?.guild_id, [channel]);
  const mayAddFiles = useValue(
    () => (client.store.permissions({ channel }) & Permission.attachFiles) !== 0n,
    [channel],
  );
  const [text] = useState(() => new Cell(client.drafts.get(channel).content));
  /** The draft's content as this field last wrote or read it. */
  const known = useRef(text.get());
  const command = useValue(() => (text.get().startsWith("/") ? text.get() : ""), [text]);
  const [problem, setProblem] = useState<{ text: string | undefined; tooLarge?: File[] | undefined }>();
  const [pickerTab, setPickerTab] = useState<string>();
  const pickerButton = useRef<HTMLButtonElement>(null);
  const box = useRef<TextBoxHandle>(null);
  const [form, setForm] = useState<HTMLFormElement | null>(null);
  const field = form?.querySelector<HTMLTextAreaElement>(":scope > .line textarea");
  const picker = useRef<HTMLInputElement>(null);
  useImperativeHandle(ref, () => ({
    focus: () => box.current?.focus(),
  }));
  // Somebody else put something into the draft: a message that was taken back, or another tab's text.
  useEffect(() => {
    const content = new Computed(() => client.drafts.get(channel).content);
    const follow = () => {
      if (content.get() === known.current) return;
      known.current = content.get();
      text.set(known.current);
      setProblem(undefined);
    };
    follow();
    return content.subscribe(follow);
  }, [channel, text]);

  const change = (next: Partial<Draft>) => client.drafts.set(channel, { ...client.drafts.get(channel), ...next });
  const sendTyping = useSendTyping(channel);
  const write = (next: string) => {
    text.set(next);
    // Typing a caption keeps the offer to compress.
    if (problem && !problem.tooLarge?.length) setProblem(undefined);
    known.current = toWire(next, mentionables.get().names);
    change({ content: known.current });
    if (next.trim()) sendTyping();
  };

  const add = (files: readonly File[], folders?: readonly string[]) => {
    const { fitting, refused, tooLarge } = checkFiles(channel, files, folders);
    setProblem({ text: refused, tooLarge });
    if (fitting.length > 0) change({ files: [...client.drafts.get(channel).files, ...fitting] });
    box.current?.focus();
  };
  const isDropping = useGlobalInput(channel, {
    onFiles: add,
    onText: (pasted) => {
      box.current?.focus();
      if (pasted) box.current?.paste(pasted);
    },
  });
  useEffect(() => {
    const insertWord = (word: string) => {
      box.current?.focus();
      const gap = /\S$/.test(client.drafts.get(channel).content) ? " " : "";
      box.current?.insert(`${gap}${word} `);
    };
    return subscribe({
      PICKER_PRESSED: (tab: string) =>
        isActiveChannel(channel) && setPickerTab((now) => (now === tab ? undefined : tab)),
      MENTION_PRESSED: (user: Id) => isActiveChannel(channel) && insertWord(`<@${user}>`),
      LINK_INSERTED: ({ channel_id, link }) => channel_id === channel && insertWord(link),
      COMMAND_PRESSED: (name: string) => {
        if (isActiveChannel(channel) && !text.get().startsWith(name)) box.current?.insert(`${name} `, 0);
      },
    });
  }, [channel, text]);

  /** Worked out again when sending: the names of emoji may have come since the last drawing. */
  const outgoing = () => {
    const converts = client.store.settings.get().convert_emoticons !== false;
    const { text: expanded, silent } = expandBuiltIn(converts ? convertEmoticons(text.get()) : text.get());
    const content = toWire(expanded, mentionables.get().names);
    return { content, silent, left: client.limits.get().text - lengthOf(content) };
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: these are all that `outgoing` uses
  const left = useValue(() => Math.min(outgoing().left, nearLimit + 1), [text, mentionables]);
  const leftLabel = left < 0 ? t.tooLong(-left) : t.leftLabel(left);
  const send = () => {
    const { content, silent, left } = outgoing();
    const { reply, files, answer } = client.drafts.get(channel);
    if (content === "" && files.length === 0) return;
    if (left < 0) return setProblem({ text: t.tooLong(-left) });
    if (reply || files.length > 0 || !actOnLast(channel, content)) {
      client.outbox.send(channel, { content, files, ...(reply && { reply }), ...(answer && { answer }) }, silent);
    }
    client.drafts.set(channel, emptyDraft);
    setProblem(undefined);
    sendTyping.stop();
    box.current?.focus();
    onSent();
  };
  const latest = useRef(send);
  latest.current = send;
  const sendNamed = () => whenEmojiLoaded(text.get(), () => latest.current());
  const sendAsFile = () => {
    const file = new File([field?.value ?? text.get()], "message.txt", { type: "text/plain" });
    change({ content: "", files: [...files, { file }] });
  };

  const key = (event: KeyboardEvent) => {
    if (isShortcut(event, "edit") && text.get() === "" && files.length === 0) {
      event.preventDefault();
      onEditLast();
    } else if (reply && isShortcut(event, "close")) {
      event.preventDefault();
      setReply(channel, undefined);
    }
  };

  return (
    <form
      ref={setForm}
      className="composer"
      data-mode={mode}
      onSubmit={(event) => {
        if (event.defaultPrevented) return;
        event.preventDefault();
        sendNamed();
      }}
    >
      {isDropping && <p className="drop">{t.drop}</p>}
      {mode && (
        <Boundary>
          <AnswerModes
            channel={channel}
            isAnswer={mode === "answer"}
            onChange={(answer) => {
              change({ answer });
              box.current?.focus();
            }}
          />
        </Boundary>
      )}
      {reply && <ReplyBar channel={channel} reply={reply} />}
      {files.length > 0 && (
        <Boundary>
          <DraftFiles
            files={files}
            onChange={(next) => {
              if (next.length < files.length) setProblem(undefined);
              change({ files: next });
            }}
          />
        </Boundary>
      )}
      {problem?.text && (
        <p className="problem" role="alert">
          <span>{problem.text}</span>
          {problem.tooLarge?.[0] && (
            <Boundary>
              <CompressButton files={problem.tooLarge} onDone={add} />
            </Boundary>
          )}
          {left < 0 && mayAddFiles && (
            <Button kind="quiet" onClick={sendAsFile}>
              {t.asFile}
            </Button>
          )}
        </p>
      )}
      {field && <Slot name="composer" props={{ channel, guild, text: command, setText: write, field, onSent }} />}
      <div className="line">
        {mayAddFiles && (
          <IconButton
            icon={paperclip}
            className="in-add-menu"
            label={t.addFile}
            shortcut={shortcuts.upload}
            onClick={() => picker.current?.click()}
          />
        )}
        <FileInput ref={picker} multiple aria-label={t.addFile} onChoose={add} />
        <TextBox
          ref={box}
          channel={channel}
          mentionables={mentionables}
          label={label}
          placeholder={label}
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
        <Slot name="composer-tool" props={{ channel, guild, onSent }} />
        <IconButton
          icon="emoji"
          label={t.emoji}
          shortcut={shortcuts.emoji}
          ref={pickerButton}
          aria-expanded={pickerTab !== undefined}
          onClick={() => setPickerTab(pickerTab ? undefined : "emoji")}
        />
        <button type="submit" className="send" aria-label={t.send}>
          <Icon name="send" />
        </button>
      </div>
      {pickerTab && pickerButton.current && (
        <Boundary>
          <Picker
            tab={pickerTab}
            at={pickerButton.current}
            guild={guild}
            channel={channel}
            onTab={setPickerTab}
            onEmoji={(emoji) => box.current?.insertEmoji(emoji)}
            onSent={onSent}
          />
        </Boundary>
      )}
    </form>
  );
}

/** Does what `+👍` or `s/old/new` asks for. Returns false for any other content, which is a message. */
function actOnLast(channel: Id, content: string): boolean {
  const timeline = client.histories.get(channel);
  const messages = timeline && !timeline.hasNewer ? timeline.messages.filter((one) => !isEphemeral(one)) : [];
  const last = messages.at(-1);
  const emoji = parseReaction(content);
  const me = client.store.me.get()?.id;
  // What is typed as a note must not edit an answer.
  const hidden = client.drafts.get(channel).answer ? 0 : answerFlag;
  const own = messages.findLast(
    ({ author, type, flags }) =>
      author.id === me && (type === MessageType.plain || type === MessageType.reply) && !(flags & hidden),
  );
  const edited = own && applySubstitution(own.content, content);
  if (last && emoji) client.outbox.react(last, emoji, true);
  else if (own && edited) client.outbox.edit(own, edited);
  else return false;
  return true;
}

function ReplyBar({ channel, reply }: { channel: Id; reply: NonNullable<Draft["reply"]> }) {
  const t = useStrings(composerStrings);
  const { author } = reply.message;
  const guild = client.store.channels.peek(channel)?.guild_id;
  const name = useValue(() => client.store.nameOf(author.id, guild), [author.id, guild]);
  const isOwn = useValue(() => client.store.me.get()?.id === author.id, [author.id]);
  const shown = name === "?" ? author.username : name;
  // biome-ignore lint/correctness/useExhaustiveDependencies: another message of the same author is announced too
  useEffect(() => announce(t.replyTo(shown)), [shown, reply.message.id]);
  return (
    <div className="answering">
      <Icon name="answer" />
      <span dir="auto">{t.answering(shown)}</span>
      {!isOwn && (
        <IconButton
          icon="bell"
          label={t.notify}
          aria-pressed={reply.mention}
          onClick={() => setReply(channel, { ...reply, mention: !reply.mention })}
        />
      )}
      <IconButton icon="close" label={t.noAnswer} shortcut="Esc" onClick={() => setReply(channel, undefined)} />
    </div>
  );
}
