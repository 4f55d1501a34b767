import { useEffect, useState } from "react";
import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { AskButton } from "../../ui/confirm-button";
import { Field, Switch } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { Loaded } from "./parts";
import { amount, change, useSettled, withQuery } from "./requests";

interface Counted {
  count: number;
  direct_count: number;
  exact: boolean;
  before: string;
}

/** Deletes the messages of a path batch by batch, until they are gone, it is stopped or the page is left. */
function useDeletion() {
  const [path, setPath] = useState<string | null>(null);
  const [deleted, setDeleted] = useState(0);
  useEffect(() => {
    if (!path) return;
    let isWanted = true;
    const from = async (next: string): Promise<void> => {
      const step = await client.api.delete<{ deleted: number; cursor: string | null }>(next);
      setDeleted((count) => count + step.deleted);
      if (step.cursor && isWanted) await from(`${path}&cursor=${step.cursor}`);
    };
    setDeleted(0);
    void change(() => from(path)).then(() => isWanted && setPath(null));
    return () => {
      isWanted = false;
    };
  }, [path]);
  return { deleted, isRunning: path !== null, start: setPath, stop: () => setPath(null) };
}

/** Counts messages by age, and deletes them. */
export function MessagesPage({ guild }: { guild: string }) {
  const words = useWords(adminWords);
  const [days, setDays] = useState("");
  const [choice, setChoice] = useState({ user: "", guild_id: guild, channel_id: "" });
  const [pinned, setPinned] = useState(false);
  const deletion = useDeletion();
  const seconds = amount(days, 86_400);
  const query = { ...choice, older_than_seconds: `${seconds}`, include_pinned: `${pinned}` };
  const wanted = seconds ? withQuery("/admin/messages", query) : "";
  const path = useSettled(wanted);
  const field = (key: keyof typeof choice, label: string) => (
    <Field
      label={label}
      value={choice[key]}
      onChange={(text) => setChoice({ ...choice, [key]: text.trim() })}
      autoComplete="off"
    />
  );
  return (
    <div className="sheet">
      <p>{words.oldMessagesHint}</p>
      <div className="admin-fields">
        <Field label={words.olderThan} inputMode="decimal" value={days} onChange={setDays} />
        {field("user", words.user)}
      </div>
      <div className="admin-fields">
        {field("guild_id", words.guildId)}
        {field("channel_id", words.channelId)}
      </div>
      <div className="options">
        <Switch label={words.includePinned} checked={pinned} onChange={setPinned} />
      </div>
      {seconds !== null && !seconds && <p role="alert">{words.notNumber}</p>}
      {path && path === wanted && !deletion.isRunning && (
        <Loaded<Counted> key={path} path={path}>
          {(found) => <Offer found={found} onAnswer={() => deletion.start(`${path}&before=${found.before}`)} />}
        </Loaded>
      )}
      <div className="start-line">
        <output>{deletion.deleted > 0 && words.deleted(deletion.deleted)}</output>
        {deletion.isRunning && (
          <Button kind="plain" onClick={deletion.stop}>
            {words.stop}
          </Button>
        )}
      </div>
    </div>
  );
}

function Offer({ found, onAnswer }: { found: Counted; onAnswer(): void }) {
  const words = useWords(adminWords);
  const more = found.exact ? "" : "+";
  const counted = words.counted({ all: found.count + more, direct: found.direct_count + more });
  return (
    <div className="start-line">
      <p>{counted}</p>
      {found.count > 0 && (
        <AskButton hard icon="delete" label={words.deleteMessages} title={words.deleteMessages} onAnswer={onAnswer}>
          <p>{counted}</p>
          <p>{words.deleteMessagesHint}</p>
        </AskButton>
      )}
    </div>
  );
}
