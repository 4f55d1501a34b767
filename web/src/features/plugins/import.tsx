import { type ReactNode, useRef, useState } from "react";
import { pluginImportStrings } from "strings/pluginImport";
import { retryRateLimited } from "../../core/api/rate-limit";
import type { PluginImport, PluginImportResult } from "../../core/api/routes.generated";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { ErrorText, useAttempt } from "../../ui/attempt";
import { Button } from "../../ui/button";
import { Select, SwitchRow } from "../../ui/field";
import { FileInput } from "../../ui/file-input";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { type MemberNumber, mergeRows, readMembers, readRows, withoutRepeats } from "./import-rows";
import type { Plugin } from "./plugin";
import { decode, encodings, FileProblem, maxFileBytes, maxRows } from "./table";
import type { Values } from "./values";

/** The most that one request takes. */
const batchSize = 10_000;
const shownChanges = 100;

interface ImportProps {
  guild: Id;
  plugin: Plugin;
  declared: PluginImport;
  /** The form's values, with its unsaved changes. */
  values: Values;
  onChange(changed: Values): void;
}

/** What an import would do, and the function that does it. */
interface Preview {
  count: number;
  changed: number;
  waiting: number;
  changes: [name: string, before: string, after: string][];
  apply(): Promise<unknown>;
}

/** Reads files, shows what they would change, and imports them. */
export function Import({ guild, plugin, declared, values, onChange }: ImportProps) {
  const t = useStrings(pluginImportStrings);
  const input = useRef<HTMLInputElement>(null);
  const { busy, error, setError, attempt } = useAttempt(t.failed);
  const [members, setMembers] = useState<{ all: MemberNumber[]; replace: boolean; result: PluginImportResult }>();
  const [rows, setRows] = useState<Values[]>();
  const [source, setSource] = useState({ files: [] as readonly File[], encoding: "utf-8" });
  const list = declared.into === "settings" ? plugin.fields.find(({ key }) => key === declared.key) : undefined;
  const present = values[declared.key] as readonly Values[];
  const close = () => {
    setSource({ files: [], encoding: "utf-8" });
    setMembers(undefined);
    setRows(undefined);
  };

  const send = async (all: readonly MemberNumber[], replace: boolean, dry_run: boolean) => {
    const total: PluginImportResult = { changed: 0, waiting: 0, changes: [] };
    for (let start = 0; start < all.length; start += batchSize) {
      const batch = all.slice(start, start + batchSize).map(({ id, value }) => ({ user_id: id, value }));
      const body = { key: declared.key, values: batch, replace, dry_run };
      const { changed, waiting, changes } = await retryRateLimited(() =>
        client.api.post(`/guilds/${guild}/plugins/${plugin.id}/import`, body),
      );
      total.changed += changed;
      total.waiting += waiting;
      total.changes = [...total.changes, ...changes].sort((a, b) => b.new_value - a.new_value).slice(0, shownChanges);
    }
    return total;
  };
  const compare = async (all: MemberNumber[], replace: boolean) =>
    setMembers({ all, replace, result: await send(all, replace, true) });

  const read = async (files: readonly File[], encoding: string) => {
    close();
    setSource({ files, encoding });
    let name = "";
    const readAll = async <T,>(readOne: (text: string) => T[]) => {
      if (files.reduce((sum, { size }) => sum + size, 0) > maxFileBytes)
        throw new FileProblem("tooLarge", { limit: maxFileBytes / 1e6 });
      const parts: T[][] = [];
      for (const file of files) {
        name = file.name;
        parts.push(readOne(decode(new Uint8Array(await file.arrayBuffer()), encoding)));
      }
      return parts.flat();
    };
    try {
      if (list) return setRows(await readAll((text) => readRows(text, list, declared.columns)));
      const { key, columns, max = 0 } = declared;
      const all = withoutRepeats(await readAll((text) => readMembers(text, key, columns, max)));
      if (all.length > maxRows) throw new FileProblem("tooManyRows", { limit: maxRows });
      await compare(all, false);
    } catch (problem) {
      if (!(problem instanceof FileProblem)) throw problem;
      setError(explain(problem, name));
    }
  };

  let preview: Preview | undefined;
  let problem = error;
  if (members) {
    const { all, replace, result } = members;
    const names = new Map(all.map(({ id, name }) => [id, name]));
    preview = {
      ...result,
      count: all.length,
      changes: result.changes.map((one) => [
        names.get(one.user_id) || one.user_id,
        String(one.old_value ?? ""),
        String(one.new_value),
      ]),
      apply: async () => toast(t.done((await send(all, replace, false)).changed)),
    };
  } else if (list && rows) {
    const merged = mergeRows(list, present, rows);
    const limit = list.max_items ?? 0;
    const rest = (row: Values = {}) => Object.values(row).slice(1).join(" · ");
    if (merged.rows.length > limit) problem = explain(new FileProblem("tooManyRows", { limit }), "");
    else
      preview = {
        count: rows.length,
        changed: merged.changes.length,
        waiting: 0,
        changes: merged.changes.map(({ before, after }) => [
          String(Object.values(after)[0]),
          rest(before),
          rest(after),
        ]),
        apply: async () => onChange({ [list.key]: merged.rows }),
      };
  }

  return (
    <section className="plugin-import">
      <h2>{declared.label}</h2>
      {declared.help && <p>{declared.help}</p>}
      <div className="start-line">
        <Button kind="plain" icon="add" busy={busy && !preview} onClick={() => input.current?.click()}>
          {t.choose}
        </Button>
        <FileInput
          ref={input}
          accept=".csv,.tsv,.txt,.json"
          multiple
          onChoose={(chosen) => attempt(() => read(chosen, "utf-8"))}
        />
      </div>
      {source.files.length > 0 && (
        <Select
          label={t.encoding}
          isShort
          options={encodings}
          value={source.encoding}
          onChange={(encoding) => attempt(() => read(source.files, encoding))}
        />
      )}
      <ErrorText text={problem} />
      {!list && !!plugin.pending_imports && <output>{t.pending(plugin.pending_imports)}</output>}
      {preview && (
        <Changes {...preview}>
          {members && (
            <SwitchRow
              label={t.replace}
              checked={members.replace}
              onChange={(replace) => attempt(() => compare(members.all, replace))}
            />
          )}
          <div className="start-line">
            <Button
              busy={busy}
              disabled={preview.changed === 0}
              onClick={() => attempt(() => preview.apply().then(close))}
            >
              {list ? t.addToForm : t.import}
            </Button>
            <Button kind="plain" disabled={busy} onClick={close}>
              {t.cancel}
            </Button>
          </div>
        </Changes>
      )}
    </section>
  );
}

function Changes({ count, changed, waiting, changes, children }: Preview & { children: ReactNode }) {
  const t = useStrings(pluginImportStrings);
  return (
    <>
      <output>
        {t.summary({ changed, total: count })} {waiting > 0 && t.waiting(waiting)}{" "}
        {changed > changes.length && t.highest(changes.length)}
      </output>
      {changed > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it.
        <div className="plugin-changes" tabIndex={0}>
          <table>
            <thead>
              <tr>
                <th>{t.name}</th>
                <th>{t.before}</th>
                <th>{t.after}</th>
              </tr>
            </thead>
            <tbody>
              {[...changes.entries()].map(([place, [name, before, after]]) => (
                <tr key={place}>
                  <td dir="auto">{name}</td>
                  <td dir="auto">{before || "–"}</td>
                  <td dir="auto">{after}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {children}
    </>
  );
}

function explain({ kind, details: { place, column = "", value = "", limit = "" } }: FileProblem, file: string): string {
  const t = getStrings(pluginImportStrings);
  const where = [file, place && ("line" in place ? t.line(place.line) : t.entry(place.entry))].filter(Boolean);
  const excerpt = value.slice(0, 100);
  const cause = {
    tooLarge: t.tooLarge(limit),
    notText: t.notText,
    notJson: t.notJson(excerpt),
    noRows: t.noRows,
    tooManyRows: t.tooManyRows(limit),
    noHeader: t.noHeader(column),
    twoColumns: t.twoColumns(column),
    quote: t.quote,
    extraCells: t.extraCells,
    empty: t.empty(column),
    notId: t.notId(excerpt),
    roundedId: t.roundedId(excerpt),
    notNumber: t.notNumber({ value: excerpt, limit }),
    tooLong: t.tooLong({ column, limit }),
    notChoice: t.notChoice({ value: excerpt, limit }),
    repeated: t.repeated(excerpt),
  }[kind];
  return where.length > 0 ? `${where.join(", ")}: ${cause}` : cause;
}
