import { type KeyboardEvent, useRef, useState } from "react";
import { moveThreadStrings } from "strings/moveThread";
import { foldText, matcher } from "../../core/i18n/fold";
import { type Channel, type Id, isForum } from "../../core/model/types";
import { client } from "../../core/start";
import { Field } from "../../ui/field";
import { Icon } from "../../ui/icon";
import { LiveRegion } from "../../ui/live-region";
import { useStrings } from "../../ui/strings";
import { useSuggestions } from "../../ui/suggestions";

interface DestinationPickerProps {
  channels: readonly Channel[];
  chosen: Channel | undefined;
  hint: string;
  /** Typing takes the choice back. */
  onChoose(id: Id | undefined): void;
}

const categoryOf = ({ parent_id }: Channel) => client.store.channels.peek(parent_id ?? "")?.name;

/** A field that finds a channel by its name or its category's. It lists the matches until one is chosen. */
export function DestinationPicker({ channels, chosen, hint, onChoose }: DestinationPickerProps) {
  const t = useStrings(moveThreadStrings);
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState("");
  const query = typed.trim().replace(/^#/, "");
  const matches = matcher(query);
  const begins = ({ name }: Channel) => Number(foldText(name ?? "").startsWith(foldText(query)));
  const found = chosen
    ? []
    : channels.filter((one) => matches(one.name, categoryOf(one))).sort((a, b) => begins(b) - begins(a));
  const list = useSuggestions({
    field,
    label: t.choose,
    items: found,
    keyOf: ({ id }) => id,
    query,
    followsMouse: true,
    onChoose: ({ id }) => onChoose(id),
  });
  const press = (event: KeyboardEvent) => {
    if (event.key === "Enter" && list.marked) list.choose(list.marked);
    else if (!list.move(event)) return;
    event.preventDefault();
  };
  const type = (text: string) => {
    setTyped(text);
    onChoose(undefined);
  };
  return (
    <div className="destination-picker">
      <Field
        ref={field}
        {...list.comboboxProps}
        label={t.to}
        placeholder={t.choose}
        hint={hint}
        spellCheck={false}
        value={chosen?.name ?? typed}
        onChange={type}
        onKeyDown={press}
        onClick={() => chosen && type("")}
        data-autofocus
      />
      {list.marked && (
        <div {...list.listProps} tabIndex={-1}>
          {found.map((one, index) => (
            <div key={one.id} {...list.optionProps(index)}>
              <Icon name={isForum(one) ? "forum" : "text"} />
              <bdi>{one.name}</bdi>
              <small dir="auto">{categoryOf(one)}</small>
            </div>
          ))}
        </div>
      )}
      <LiveRegion>{query && !chosen && !list.marked && t.noMatch}</LiveRegion>
    </div>
  );
}
