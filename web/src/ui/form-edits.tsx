import { useEffect } from "react";
import { editStrings } from "strings/edit";
import { Cell } from "../core/reactive";
import { Button } from "./button";
import { useStrings } from "./strings";
import { useValue } from "./value";

/** Unsaved edits, by the name of their form. They are kept while the person looks at another page. */
const edits = new Cell<Readonly<Record<string, object>>>({});

export interface FormEdits<T extends object> {
  /** The saved values with the changes over them. */
  readonly value: T;
  /** How many of them differ. */
  readonly count: number;
  change(part: Partial<T>): void;
  undo(): void;
  /** Only what differs: what a PATCH takes. */
  readonly changes: Partial<T>;
}

/** Tracks a form's unsaved changes. They are kept under `name` while the user visits other pages. */
export function useFormEdits<T extends object>(name: string, saved: T): FormEdits<T> {
  const edited = useValue(() => edits.get()[name], [name]) as Partial<T> | undefined;
  const changes = changedFields(edited ?? {}, saved);
  const put = (part: Partial<T> | undefined) =>
    edits.update((all) => {
      const { [name]: _, ...rest } = all;
      return part ? { ...rest, [name]: part } : rest;
    });
  return {
    value: { ...saved, ...edited },
    count: Object.keys(changes).length,
    changes,
    change: (part) => put({ ...(edits.get()[name] as Partial<T> | undefined), ...part }),
    undo: () => put(undefined),
  };
}

/** Returns the edits that differ from the saved values. */
export function changedFields<T extends object>(edited: Partial<T>, saved: T): Partial<T> {
  const kept = Object.entries(edited).filter(([key, value]) => !isSame(value, saved[key as keyof T]));
  return Object.fromEntries(kept) as Partial<T>;
}

function isSame(a: unknown, b: unknown): boolean {
  return Object.is(a, b) || JSON.stringify(a) === JSON.stringify(b);
}

interface UnsavedBarProps {
  edit: FormEdits<object>;
  /** Answers whether it worked; then the changes are forgotten. */
  onSave: () => Promise<boolean>;
}

/** The bar that saves or discards a form's changes. */
export function UnsavedBar({ edit, onSave }: UnsavedBarProps) {
  const t = useStrings(editStrings);
  const isChanged = edit.count > 0;
  useEffect(() => {
    if (!isChanged) return;
    // The browser asks before it closes a page on which something waits.
    const ask = (event: BeforeUnloadEvent) => event.preventDefault();
    addEventListener("beforeunload", ask);
    return () => removeEventListener("beforeunload", ask);
  }, [isChanged]);
  if (!isChanged) return null;
  const save = async () => {
    if (await onSave()) edit.undo();
  };
  return (
    <section className="unsaved" aria-label={t.unsaved(edit.count)}>
      <b>{t.unsaved(edit.count)}</b>
      <Button kind="plain" onClick={edit.undo}>
        {t.undo}
      </Button>
      <Button onClick={save}>{t.save}</Button>
    </section>
  );
}
