import { useMemo } from "react";
import { quietHoursStrings } from "strings/quietHours";
import { saveSettings } from "../../core/actions";
import { type Id, RelationshipType } from "../../core/model/types";
import { client } from "../../core/start";
import { Field, Select, SwitchRow } from "../../ui/field";
import { UnsavedBar, useFormEdits } from "../../ui/form-edits";
import { Chips } from "../../ui/list-editor";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";

const allowedLimit = 100;
const nobody: Id[] = [];

/** The person's friends, and those with whom they have a conversation. */
function contacts(): Id[] {
  const { store } = client;
  const friends = [...store.relationships.values()].filter(({ type }) => type === RelationshipType.friend);
  const partners = store.directChannels().flatMap(({ recipients = [] }) => recipients);
  return [...new Set([...friends, ...partners].map(({ id }) => id))];
}

/** The time of each day in which only chosen people notify, on all of the person's devices. */
export function QuietHoursSection() {
  const t = useStrings(quietHoursStrings);
  const saved = useValue(() => client.store.settings.get().quiet_hours, []);
  const ownZone = useMemo(() => new Intl.DateTimeFormat().resolvedOptions().timeZone, []);
  const edit = useFormEdits("quiet hours", {
    isOn: Boolean(saved),
    start: saved?.start ?? "22:00",
    end: saved?.end ?? "07:00",
    time_zone: saved?.time_zone ?? ownZone,
    allowed_user_ids: saved?.allowed_user_ids ?? nobody,
  });
  const { isOn, ...hours } = edit.value;
  const { allowed_user_ids: allowed, time_zone: chosenZone } = edit.value;
  const zones = useMemo(
    () => [...new Set([ownZone, chosenZone, "UTC", ...Intl.supportedValuesOf("timeZone")])],
    [ownZone, chosenZone],
  );
  const names = useValue(
    () => new Map([...contacts(), ...allowed].map((id) => [id, client.store.nameOf(id, undefined)])),
    [allowed],
  );
  const others = [...names].filter(([id]) => !allowed.includes(id)).map(([value, label]) => ({ value, label }));
  const isValid = !isOn || Boolean(hours.start && hours.end && hours.start !== hours.end);
  const save = async () => isValid && tryOrToast(t.notSaved, () => saveSettings({ quiet_hours: isOn ? hours : null }));
  return (
    <section className="quiet-hours">
      <h2>{t.title}</h2>
      <SwitchRow label={t.label} hint={t.hint} {...edit.switch("isOn")} />
      {isOn && (
        <>
          <div className="quiet-hours-times">
            <Field type="time" label={t.start} {...edit.field("start")} />
            <Field type="time" label={t.end} error={isValid ? undefined : t.invalid} {...edit.field("end")} />
          </div>
          <Select
            label={t.zone}
            options={zones.map((zone) => ({ value: zone, label: zone.replaceAll("_", " ") }))}
            {...edit.field("time_zone")}
          />
          <Select
            label={t.allowed}
            hint={t.allowedHint}
            value={"" as Id}
            disabled={allowed.length >= allowedLimit}
            options={[{ value: "", label: t.choose }, ...others.sort((a, b) => a.label.localeCompare(b.label))]}
            onChange={(id) => id && edit.change({ allowed_user_ids: [...allowed, id] })}
          />
          <Chips
            nameOf={(id) => names.get(id) ?? id}
            values={allowed}
            onChange={edit.field("allowed_user_ids").onChange}
          />
        </>
      )}
      <UnsavedBar edit={edit} onSave={save} />
    </section>
  );
}
