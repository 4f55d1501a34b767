import { useState } from "react";
import { profileWords } from "words/profile";
import { saveSettings } from "../../core/actions";
import { serverNow } from "../../core/clock";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field, Select } from "../../ui/field";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { Glyph } from "../emoji/glyph";
import { EmojiFloat } from "../emoji/popover";
import { type End, endOf, ends } from "./expiry";

/** Says in a few words what one is up to, until it ends. */
export function StatusDialog({ onClose }: { onClose(): void }) {
  const words = useWords(profileWords);
  const now = client.store.settings.get().custom_status;
  const [text, setText] = useState(now?.text ?? "");
  const [emoji, setEmoji] = useState(now?.emoji_name ?? "");
  const [picks, setPicks] = useState<Element>();
  const [end, setEnd] = useState<End>("never");
  const say = (custom_status: NonNullable<typeof now> | null) => {
    attempt(words.notKept, () => saveSettings({ custom_status }));
    onClose();
  };
  const save = () => {
    const time = endOf(end, serverNow());
    const expires_at = time === null ? null : new Date(time).toISOString();
    const says = text.trim() || null;
    say(says || emoji ? { text: says, emoji_name: emoji || null, expires_at } : null);
  };
  return (
    <Dialog title={words.statusTitle} onClose={onClose} onSubmit={save}>
      <div className="status-emoji">
        <Button
          kind="plain"
          aria-label={emoji ? `${words.emoji}: ${emoji}` : words.emoji}
          onClick={(event) => setPicks(picks ? undefined : event.currentTarget)}
        >
          {emoji ? <Glyph emoji={emoji} /> : <Icon name="emoji" />}
        </Button>
        {emoji && (
          <Button kind="quiet" onClick={() => setEmoji("")}>
            {words.noEmoji}
          </Button>
        )}
      </div>
      {picks && (
        <EmojiFloat plain at={picks} onPick={(picked) => setEmoji(picked)} onClose={() => setPicks(undefined)} />
      )}
      <Field
        label={words.statusText}
        value={text}
        onChange={setText}
        maxLength={128}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      <Select<End>
        label={words.until}
        value={end}
        onChange={setEnd}
        options={ends.map((value) => ({ value, label: words[value] }))}
      />
      <div className="answers">
        {now && (
          <Button kind="plain" onClick={() => say(null)}>
            {words.clear}
          </Button>
        )}
        <Button submit>{words.save}</Button>
      </div>
    </Dialog>
  );
}
