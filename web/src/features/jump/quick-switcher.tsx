import { type KeyboardEvent, type ReactNode, useId, useState } from "react";
import { jumpWords } from "words/jump";
import { ChannelType } from "../../core/model/types";
import { directWith } from "../../core/relationships";
import { addressOf, channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Crest, Face } from "../../ui/avatar";
import { Modal } from "../../ui/dialog";
import { Icon } from "../../ui/icon";
import { Said } from "../../ui/live-region";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import type { Match } from "./match";
import { type Target, targets } from "./targets";

/** A field that finds any channel, person or community, and goes there. */
export function Jump({ onClose }: { onClose(): void }) {
  const words = useWords(jumpWords);
  const id = useId();
  const [typed, setTyped] = useState("");
  const [now] = useState(Date.now);
  const [chosen, setChosen] = useState(0);
  const list = useValue(() => targets(typed.replace(/^[#@]/, ""), now), [typed, now]);
  const open = (target: Target) => {
    onClose();
    if (target.kind === "channel") go(channelAddress(target.channel));
    else if (target.kind === "guild") go(addressOf({ at: "channel", guild: target.guild.id }));
    else {
      attempt(words.notOpened, async () =>
        go(addressOf({ at: "channel", guild: null, channel: await directWith(target.user.id) })),
      );
    }
  };
  const press = (event: KeyboardEvent) => {
    const by = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    const target = list[chosen];
    if (by && list.length > 0) setChosen((chosen + by + list.length) % list.length);
    else if (event.key === "Enter" && target) open(target);
    else return;
    event.preventDefault();
  };
  const isThere = list.length > 0;
  return (
    <Modal className="dialog jump" label={words.title} onClose={onClose}>
      <input
        data-autofocus
        role="combobox"
        aria-label={words.field}
        placeholder={words.field}
        aria-expanded={isThere}
        aria-controls={isThere ? `${id}list` : undefined}
        aria-activedescendant={isThere ? `${id}${chosen}` : undefined}
        aria-autocomplete="list"
        autoComplete="off"
        spellCheck={false}
        value={typed}
        onKeyDown={press}
        onChange={(event) => {
          setTyped(event.target.value);
          setChosen(0);
        }}
      />
      {isThere ? (
        <div role="listbox" id={`${id}list`} aria-label={words.places} tabIndex={-1}>
          {list.map((target, index) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field hears the keys
            // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the field
            <div
              key={target.key}
              role="option"
              id={`${id}${index}`}
              aria-selected={index === chosen}
              onMouseMove={() => setChosen(index)}
              onClick={() => open(target)}
            >
              <Sign target={target} />
              <span className="jump-name" dir="auto">
                <Marked text={target.name} match={target.match} />
              </span>
              <small dir="auto">{target.near || (target.kind === "guild" ? words.community : "")}</small>
              <Calls target={target} />
            </div>
          ))}
        </div>
      ) : (
        <Said className="nothing">
          <b>{typed ? words.none : ""}</b>
          <p>{words.noneHint}</p>
        </Said>
      )}
    </Modal>
  );
}

export function Sign({ target }: { target: Target }) {
  if (target.kind === "guild") return <Crest guild={target.guild} size="little" />;
  if (target.kind === "person") return <Face user={target.user} size="little" />;
  const { channel } = target;
  const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
  if (peer) return <Face user={peer} size="little" />;
  const icons = {
    [ChannelType.voice]: "sound",
    [ChannelType.stage]: "stage",
    [ChannelType.news]: "news",
    [ChannelType.group]: "members",
  } as const;
  return <Icon name={icons[channel.type as keyof typeof icons] ?? "text"} />;
}

function Calls({ target }: { target: Target }) {
  const words = useWords(jumpWords);
  const count = useValue(
    () => (target.kind === "channel" ? client.store.unread({ channel: target.key }).mentions : 0),
    [target],
  );
  return count > 0 ? (
    <span className="count">
      {count}
      <span className="hidden"> {words.unread}</span>
    </span>
  ) : null;
}

function Marked({ text, match: { marks } }: { text: string; match: Match }) {
  const parts: ReactNode[] = [];
  let at = 0;
  for (const [from, to] of marks) {
    parts.push(text.slice(at, from), <mark key={from}>{text.slice(from, to)}</mark>);
    at = to;
  }
  return (
    <>
      {parts}
      {text.slice(at)}
    </>
  );
}
