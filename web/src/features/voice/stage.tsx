import { memo, useState } from "react";
import { voiceWords } from "words/voice";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Button, Tool } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { icons } from "./icons";
import { audienceOf } from "./layout";
import { changeFloor } from "./moderation";
import { Person } from "./participants";
import { ownState, peopleIn } from "./state";

const moderator = Permission.manageChannels | Permission.muteMembers | Permission.moveMembers;
/** So many listeners are drawn. The others are found by name. */
const mostShown = 24;
const Listener = memo(Person);

export function Audience({ channel }: { channel: Id }) {
  const words = useWords(voiceWords);
  const [typed, setTyped] = useState("");
  const all = useValue(() => audienceOf(peopleIn(channel)), [channel]);
  const wanted = typed.trim().toLowerCase();
  const found = wanted
    ? all.filter((one) =>
        client.store
          .nameOf(one.user_id, one.guild_id ?? undefined)
          .toLowerCase()
          .includes(wanted),
      )
    : all;
  if (all.length === 0) return null;
  return (
    <div className="voice-audience">
      <b>{words.listening(all.length)}</b>
      {(all.length > mostShown || typed) && (
        <input
          type="search"
          aria-label={words.findListener}
          placeholder={words.findListener}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      )}
      <ul aria-label={words.audience}>
        {found.slice(0, mostShown).map((state) => (
          <li key={state.user_id}>
            <Listener state={state} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The person's way onto the stage, and off it. */
export function FloorButton({ channel }: { channel: Id }) {
  const words = useWords(voiceWords);
  const state = useValue(ownState, []);
  const bits = useValue(() => client.store.permissions({ channel }), [channel]);
  if (!state) return null;
  const { suppress, request_to_speak_timestamp: asked } = state;
  if (!suppress || bits & Permission.muteMembers) {
    return (
      <Button kind="plain" icon="stage" onClick={() => changeFloor(state, { suppress: !suppress })}>
        {suppress ? words.speak : words.stepDown}
      </Button>
    );
  }
  if (!asked && !(bits & Permission.requestToSpeak)) return null;
  return (
    <Button
      kind="plain"
      icon={icons.hand}
      onClick={() => changeFloor(state, { request_to_speak_timestamp: asked ? null : new Date().toISOString() })}
    >
      {asked ? words.lowerHand : words.askToSpeak}
    </Button>
  );
}

export function StageTopic({ channel }: { channel: Id }) {
  const words = useWords(voiceWords);
  const topic = useValue(() => client.store.stageTopics.get(channel), [channel]);
  const moderates = useValue(() => (client.store.permissions({ channel }) & moderator) === moderator, [channel]);
  const edit = () => open((close) => <TopicDialog channel={channel} topic={topic} onClose={close} />);
  return (
    <>
      {topic && <span className="tag">{words.live}</span>}
      <p>{topic && <b dir="auto">{topic}</b>}</p>
      {moderates &&
        (topic ? (
          <Tool icon="edit" label={words.editStage} onClick={edit} />
        ) : (
          <Button kind="quiet" onClick={edit}>
            {words.startStage}
          </Button>
        ))}
    </>
  );
}

function TopicDialog({ channel, topic: former, onClose }: { channel: Id; topic: string | undefined; onClose(): void }) {
  const words = useWords(voiceWords);
  const [typed, setTyped] = useState(former ?? "");
  const [error, setError] = useState<string>();
  const path = `/stage-instances/${channel}`;
  const run = async (ask: () => Promise<unknown>) => (await attempt(words.notDone, ask)) && onClose();
  const save = () => {
    const topic = typed.trim();
    if (!topic) return setError(words.topicMissing);
    return run(() =>
      former ? client.api.patch(path, { topic }) : client.api.post("/stage-instances", { channel_id: channel, topic }),
    );
  };
  return (
    <Dialog title={former ? words.editStage : words.startStage} onClose={onClose} onSubmit={save}>
      <Field
        label={words.topic}
        error={error}
        value={typed}
        onChange={setTyped}
        maxLength={120}
        dir="auto"
        data-autofocus
      />
      <div className="answers">
        {former && (
          <Button kind="plain" onClick={() => run(() => client.api.delete(path))}>
            {words.endStage}
          </Button>
        )}
        <Button submit>{former ? words.save : words.startStage}</Button>
      </div>
    </Dialog>
  );
}
