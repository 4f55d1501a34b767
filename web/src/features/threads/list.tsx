import { useState } from "react";
import { threadWords } from "words/thread";
import { reason } from "../../core/i18n/error-messages";
import { compareIds } from "../../core/model/ids";
import { type Channel, ChannelType, type Id, type Message } from "../../core/model/types";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field, Switch } from "../../ui/field";
import { useQuery } from "../../ui/query";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { brief } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { learnThread, rightsIn } from "./actions";
import { ThreadLink } from "./link";

interface InChannel {
  channel: Id;
  onClose(): void;
}

/** A channel's threads, the last one written in first. */
export function ThreadList({ channel, onClose }: InChannel) {
  const words = useWords(threadWords);
  const rights = useValue(() => rightsIn(channel), [channel]);
  const active = useValue(() => {
    const last = ({ id }: Channel) => client.store.lastMessage(id) ?? id;
    return client.store
      .threadsOf(channel)
      .filter((one) => !one.thread_metadata?.archived)
      .sort((a, b) => compareIds(last(b), last(a)));
  }, [channel]);
  const [tab, setTab] = useState("active");
  const [isNew, setNew] = useState(false);
  if (isNew) return <NewThread channel={channel} onClose={onClose} />;
  return (
    <Dialog title={words.threads} className="thread-list" wide onClose={onClose}>
      <Tabs
        label={words.threads}
        value={tab}
        onChange={setTab}
        tabs={[
          { value: "active", label: words.active },
          { value: "public", label: words.archived },
          { value: "private", label: words.archivedPrivate },
        ]}
      >
        {tab === "active" ? (
          <Links threads={active} onClose={onClose} />
        ) : (
          <Archived
            key={tab}
            channel={channel}
            kind={tab}
            onlyJoined={tab === "private" && !rights.manage}
            onClose={onClose}
          />
        )}
      </Tabs>
      {(rights.start || rights.startPrivate) && (
        <div className="answers">
          <Button icon="add" onClick={() => setNew(true)}>
            {words.start}
          </Button>
        </div>
      )}
    </Dialog>
  );
}

function Links({ threads, onClose }: { threads: readonly Channel[]; onClose(): void }) {
  const words = useWords(threadWords);
  if (threads.length === 0) return <p>{words.none}</p>;
  return threads.map((thread) => <ThreadLink key={thread.id} thread={thread} onClick={onClose} />);
}

/** One page of archived threads, followed by the next on request. */
function Archived(props: InChannel & { kind: string; onlyJoined: boolean; before?: string | undefined }) {
  const { channel, kind, onlyJoined, before, onClose } = props;
  const words = useWords(threadWords);
  const [goesOn, setGoesOn] = useState(false);
  const path = `${channel}${onlyJoined ? "/users/@me" : ""}/threads/archived/${kind}`;
  const { data, error } = useQuery(`archived-threads/${path}/${before}`, (signal) =>
    client.api.get<{ threads: Channel[]; has_more: boolean }>(`/channels/${path}`, { before }, signal),
  );
  if (!data) return <p>{error ? `${words.notLoaded}: ${reason(error)}` : words.loading}</p>;
  const last = data.threads.at(-1);
  return (
    <>
      <Links threads={data.threads} onClose={onClose} />
      {data.has_more &&
        (goesOn ? (
          <Archived {...props} before={onlyJoined ? last?.id : last?.thread_metadata?.archive_timestamp} />
        ) : (
          <Button kind="quiet" onClick={() => setGoesOn(true)}>
            {words.older}
          </Button>
        ))}
    </>
  );
}

/** Starts a thread, at a message or on its own, and goes there. */
export function NewThread({ channel, message, onClose }: InChannel & { message?: Message }) {
  const words = useWords(threadWords);
  const rights = useValue(() => rightsIn(channel), [channel]);
  const guild = client.store.channels.peek(channel)?.guild_id;
  const [name, setName] = useState(() => [...brief(message?.content ?? "", namesIn(guild))].slice(0, 40).join(""));
  const [isPrivate, setPrivate] = useState(!rights.start);
  const [isBusy, setBusy] = useState(false);
  const start = async () => {
    setBusy(true);
    await attempt(words.notStarted, async () => {
      const path = `/channels/${channel}${message ? `/messages/${message.id}` : ""}/threads`;
      const thread = await client.api.post<Channel>(path, {
        name: name.trim(),
        type: isPrivate ? ChannelType.privateThread : ChannelType.thread,
      });
      learnThread(thread);
      onClose();
      go(channelAddress(thread));
    });
    setBusy(false);
  };
  return (
    <Dialog title={words.start} onSubmit={start} onClose={onClose}>
      <Field label={words.name} value={name} onChange={setName} maxLength={100} dir="auto" data-autofocus />
      {!message && rights.startPrivate && (
        <div className="options">
          <Switch
            label={words.private}
            hint={words.privateHint}
            checked={isPrivate}
            disabled={!rights.start}
            onChange={setPrivate}
          />
        </div>
      )}
      <div className="answers">
        <Button submit busy={isBusy} disabled={!name.trim()}>
          {words.start}
        </Button>
      </div>
    </Dialog>
  );
}
