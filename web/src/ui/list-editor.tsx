import { type ReactNode, useRef } from "react";
import { flushSync } from "react-dom";
import { listEditorStrings } from "strings/listEditor";
import { Button, IconButton } from "./button";
import { focusable } from "./popover";
import { useStrings } from "./strings";

interface ListEditorProps<T> {
  items: readonly T[];
  limit: number;
  /** The title of the item with this number, from 1. */
  nameOf(number: number): string;
  addLabel: string;
  create(): T;
  onChange(items: T[]): void;
  children(item: T, change: (item: T) => void, name: string, index: number): ReactNode;
  /** Each item is a single field, labelled by its name. */
  isFlat?: boolean;
}

/** A list whose items can be added, changed, moved up and removed. */
export function ListEditor<T>({
  items,
  limit,
  nameOf,
  addLabel,
  create,
  onChange,
  children,
  isFlat,
}: ListEditorProps<T>) {
  const t = useStrings(listEditorStrings);
  const replace = (index: number, count: number, ...by: T[]) =>
    onChange([...items.slice(0, index), ...by, ...items.slice(index + count)]);
  const list = useRef<HTMLDivElement>(null);
  const add = () => {
    flushSync(() => onChange([...items, create()]));
    const field = `:is(${focusable}):not(.list-editor-tools *)`;
    list.current?.children[items.length]?.querySelector<HTMLElement>(field)?.focus();
  };
  return (
    <div className="list-editor" ref={list}>
      {items.map((item, index) => {
        const name = nameOf(index + 1);
        const raise = () => replace(index - 1, 2, item, ...items.slice(index - 1, index));
        const fields = children(item, (changed) => replace(index, 1, changed), name, index);
        const tools = (
          <div key="tools" className="list-editor-tools">
            <IconButton icon="up" label={t.moveUp(name)} disabled={index === 0} onClick={raise} />
            <IconButton icon="delete" label={t.remove(name)} onClick={() => replace(index, 1)} />
          </div>
        );
        return isFlat ? (
          <div key={name} className="list-editor-row">
            {fields}
            {tools}
          </div>
        ) : (
          <fieldset key={name} className="list-editor-card">
            <legend>{name}</legend>
            {tools}
            {fields}
          </fieldset>
        );
      })}
      {items.length < limit && (
        <Button kind="plain" icon="add" onClick={add}>
          {addLabel}
        </Button>
      )}
    </div>
  );
}

interface ChipsProps {
  values: readonly string[];
  nameOf(value: string): string;
  onChange(values: string[]): void;
}

/** The chosen values below a field, each with a button that removes it. */
export function Chips({ values, nameOf, onChange }: ChipsProps) {
  const t = useStrings(listEditorStrings);
  if (values.length === 0) return null;
  return (
    <ul className="list-chips">
      {values.map((value) => (
        <li key={value}>
          <bdi>{nameOf(value)}</bdi>
          <IconButton
            icon="close"
            label={t.remove(nameOf(value))}
            onClick={() => onChange(values.filter((one) => one !== value))}
          />
        </li>
      ))}
    </ul>
  );
}
