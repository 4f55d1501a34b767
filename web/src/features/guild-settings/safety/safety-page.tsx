import { fieldStrings } from "strings/field";
import { safetyStrings } from "strings/safety";
import { securityActionsStrings } from "strings/securityActions";
import { errorMessage } from "../../../core/i18n/error-messages";
import { formatDateTime } from "../../../core/i18n/times";
import type { Id } from "../../../core/model/types";
import { client } from "../../../core/start";
import { Button } from "../../../ui/button";
import { openDialog } from "../../../ui/dialog-host";
import { Field, Switch } from "../../../ui/field";
import { UnsavedBar, useFormEdits } from "../../../ui/form-edits";
import { useQuery } from "../../../ui/query";
import { useStrings } from "../../../ui/strings";
import { tryOrToast } from "../../../ui/toast";
import { DurationSelect } from "./duration-select";
import { SecurityActions } from "./security-actions";

interface Safety {
  new_member_minutes: number;
  new_member_links: boolean;
  new_member_files: boolean;
  new_member_mentions: number;
  new_member_pause: number;
  lockdown_from: string | null;
}

/** The switch against a raid and, for those who manage the community, the limits for new members. */
export function SafetyPage({ guild, manages }: { guild: Id; manages: boolean }) {
  const t = useStrings(safetyStrings);
  const actions = useStrings(securityActionsStrings);
  const [path, lockdown] = [`/guilds/${guild}/safety`, `/guilds/${guild}/lockdown`];
  const { data, error } = useQuery(path, (signal) => client.api.get<Safety>(path, {}, signal), 0);
  const change = (request: () => Promise<unknown>) =>
    tryOrToast(t.notSaved, async () => client.queries.set(path, await request()));
  return (
    <div className="sheet">
      {error && !data && <p role="alert">{`${t.loadFailed}: ${errorMessage(error)}`}</p>}
      {data && (
        <div className="options">
          <Switch
            label={t.lockdown}
            hint={data.lockdown_from ? t.lockedFrom(formatDateTime(Date.parse(data.lockdown_from))) : t.lockdownHint}
            checked={Boolean(data.lockdown_from)}
            onChange={(isOn) => change(() => (isOn ? client.api.put(lockdown, {}) : client.api.delete(lockdown)))}
          />
        </div>
      )}
      {manages && (
        <div className="start-line">
          <Button
            kind="plain"
            icon="lock"
            onClick={() => openDialog((close) => <SecurityActions guild={guild} onClose={close} />)}
          >
            {actions.title}
          </Button>
        </div>
      )}
      {data && manages && (
        <Limits name={path} saved={data} onSave={(changes) => change(() => client.api.patch(path, changes))} />
      )}
    </div>
  );
}

function Limits({ name, saved, onSave }: { name: string; saved: Safety; onSave(changes: object): Promise<boolean> }) {
  const t = useStrings(safetyStrings);
  const fields = useStrings(fieldStrings);
  const edit = useFormEdits(name, saved);
  const { value } = edit;
  return (
    <>
      <h2>{t.newMembers}</h2>
      <DurationSelect
        label={fields.new_member_minutes}
        hint={t.newHint}
        seconds={value.new_member_minutes * 60}
        choices={[600, 3600, 86_400, 604_800]}
        onChange={(seconds) => edit.change({ new_member_minutes: seconds / 60 })}
      />
      {value.new_member_minutes > 0 && (
        <>
          <div className="options">
            {(["new_member_links", "new_member_files"] as const).map((key) => (
              <Switch
                key={key}
                label={fields[key]}
                checked={value[key]}
                onChange={(isOn) => edit.change({ [key]: isOn })}
              />
            ))}
          </div>
          <Field
            label={fields.new_member_mentions}
            type="number"
            min={0}
            max={100}
            value={value.new_member_mentions}
            onChange={(count) => edit.change({ new_member_mentions: Number(count) })}
          />
          <DurationSelect
            label={fields.new_member_pause}
            seconds={value.new_member_pause}
            choices={[5, 15, 60, 300]}
            onChange={(seconds) => edit.change({ new_member_pause: seconds })}
          />
        </>
      )}
      <UnsavedBar edit={edit} onSave={() => onSave(edit.changes)} />
    </>
  );
}
