import { type ReactNode, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { listEditorStrings } from "strings/listEditor";
import { pluginStrings } from "strings/plugin";
import { Button, IconButton } from "../../ui/button";
import { Field } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { newItem, type Setting, type Value } from "./values";

/** A list with more items than this is folded. */
export const longList = 5;
const pageSize = 25;

interface LongListProps {
  setting: Setting;
  items: readonly Value[];
  /** The list's path, and the errors of the last save by their paths. */
  path: string;
  errors: ReadonlyMap<string, string> | undefined;
  onChange(items: Value[]): void;
  children(item: Value, change: (item: Value) => void, name: string, index: number): ReactNode;
}

/** What somebody has typed into an item. Ids and the values of choices would mean nothing to them. */
function texts({ fields, of, type }: Setting, value: Value | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => texts({ fields, type: of ?? type } as Setting, item));
  if (fields) return fields.flatMap((field) => texts(field, (value as Record<string, Value>)[field.key]));
  return ["text", "number"].includes(of ?? type) && value !== "" ? [String(value)] : [];
}

/** Shows a line for each item, of which one can be open, and a search over their texts. */
export function LongList({ setting, items, path, errors, onChange, children }: LongListProps) {
  const t = useStrings(pluginStrings);
  const tools = useStrings(listEditorStrings);
  const [query, setQuery] = useState("");
  const [shown, setShown] = useState(pageSize);
  // The item that has made the list long is still to be filled in.
  const [open, setOpen] = useState(() => (texts(setting, items.at(-1)).length > 0 ? -1 : items.length - 1));
  const [seenErrors, setSeenErrors] = useState<typeof errors>();
  if (errors !== seenErrors) {
    setSeenErrors(errors);
    const wrong = [...(errors?.keys() ?? [])].find((one) => one.startsWith(`${path}.`));
    if (wrong) setOpen(Number.parseInt(wrong.slice(path.length + 1), 10));
  }
  const list = useRef<HTMLDivElement>(null);
  const replace = (index: number, count: number, ...by: Value[]) =>
    onChange([...items.slice(0, index), ...by, ...items.slice(index + count)]);
  const add = () => {
    flushSync(() => {
      onChange([...items, newItem(setting)]);
      setOpen(items.length);
    });
    list.current?.querySelector<HTMLElement>(".plugin-item :is(input, textarea, select)")?.focus();
  };
  const wanted = query.trim().toLowerCase();
  const lines = items.map((item, index) => ({ item, index, text: texts(setting, item).join(" · ") }));
  const found = lines.filter(({ text }) => text.toLowerCase().includes(wanted));
  const visible = new Set([...found.slice(0, shown).map(({ index }) => index), open]);
  return (
    <div className="list-editor plugin-long-list" ref={list}>
      <Field type="search" label={t.searchIn(setting.label)} value={query} onChange={setQuery} />
      {lines
        .filter(({ index }) => visible.has(index))
        .map(({ item, index, text }) => {
          const name = t.item({ label: setting.label, number: index + 1 });
          const raise = () => {
            replace(index - 1, 2, item, ...items.slice(index - 1, index));
            setOpen(open === index ? index - 1 : open === index - 1 ? index : open);
          };
          const remove = () => {
            replace(index, 1);
            setOpen(open === index ? -1 : open - Number(open > index));
          };
          return (
            <div key={index} className="plugin-item">
              <button type="button" aria-expanded={open === index} onClick={() => setOpen(open === index ? -1 : index)}>
                <bdi>{text.slice(0, 200) || name}</bdi>
              </button>
              <IconButton icon="up" label={tools.moveUp(name)} disabled={index === 0} onClick={raise} />
              <IconButton icon="delete" label={tools.remove(name)} onClick={remove} />
              {open === index && (
                <fieldset aria-label={name}>
                  {children(item, (changed) => replace(index, 1, changed), name, index)}
                </fieldset>
              )}
            </div>
          );
        })}
      {found.length === 0 && <p>{t.noResults}</p>}
      <div className="start-line">
        {found.length > shown && (
          <Button kind="plain" onClick={() => setShown(shown * 4)}>
            {t.showMore(found.length - shown)}
          </Button>
        )}
        {items.length < (setting.max_items ?? Number.POSITIVE_INFINITY) && (
          <Button kind="plain" icon="add" onClick={add}>
            {t.addTo(setting.label)}
          </Button>
        )}
      </div>
    </div>
  );
}
