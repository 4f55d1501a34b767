import { useId, useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { permissionStrings } from "strings/permission";
import { type OverwriteState, overwriteFor, stateOf, withOverwrite, withState } from "../../core/model/overwrites";
import { channelPermissionNames, dangerousPermissions } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import type { Overwrite } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import type { OverwritesProps } from "./channel-access";
import { SubjectPicker, useSubjectName } from "./subject-picker";

/** The roles and members whose permissions differ in a channel. A new override changes nothing. */
export function Overrides({ guild, channel, disabled, onChange }: OverwritesProps) {
  const t = useStrings(guildSettingsStrings);
  const list = channel.permission_overwrites ?? [];
  const others = list.filter(({ id }) => id !== guild);
  return (
    <section aria-label={t.overrides}>
      <h2>{t.overrides}</h2>
      <p>{t.overridesText}</p>
      {[overwriteFor(list, { id: guild, type: 0 }), ...others].map((overwrite) => (
        <Override
          key={overwrite.id}
          guild={guild}
          channel={channel}
          overwrite={overwrite}
          disabled={disabled}
          onChange={onChange}
        />
      ))}
      {!disabled && (
        <SubjectPicker
          guild={guild}
          label={t.addOverride}
          isOffered={({ id }) => !list.some((one) => one.id === id)}
          onPick={(subject) => onChange([...list, overwriteFor(list, subject)])}
        />
      )}
    </section>
  );
}

const answers: readonly OverwriteState[] = ["allow", "follow", "deny"];

function Override({ guild, channel, overwrite, disabled, onChange }: OverwritesProps & { overwrite: Overwrite }) {
  const t = useStrings(guildSettingsStrings);
  const said = useStrings(permissionStrings);
  const id = useId();
  const shown = useSubjectName(guild, overwrite);
  const list = channel.permission_overwrites ?? [];
  const mine = useValue(() => client.store.permissions({ channel: channel.id }), [channel.id]);
  const names = channelPermissionNames(channel);
  const set = names.filter((one) => stateOf(overwrite, Permission[one]) !== "follow").length;
  const [isOpen, setOpen] = useState(overwrite.id !== guild && set === 0);
  return (
    <details className="rules" open={isOpen} onToggle={(event) => setOpen((event.target as HTMLDetailsElement).open)}>
      <summary>
        <b dir="auto">{shown}</b>
        {set > 0 && <span className="tag">{set}</span>}
        <Icon name="down" />
      </summary>
      {isOpen &&
        names.map((one) => {
          const now = stateOf(overwrite, Permission[one]);
          const { name: label, hint: meaning } = said.names[one];
          return (
            <fieldset key={one} disabled={disabled || !(mine & Permission[one])}>
              <legend>
                {label}
                <small>
                  {meaning}
                  {dangerousPermissions.has(one) && <span className="danger"> {said.danger}</span>}
                </small>
              </legend>
              <div className="answers-of-three">
                {answers.map((answer) => (
                  <label key={answer} className={answer} title={t[answer]}>
                    <input
                      type="radio"
                      name={`${id}${one}`}
                      aria-label={t[answer]}
                      checked={now === answer}
                      onChange={() => onChange(withOverwrite(list, withState(overwrite, Permission[one], answer)))}
                    />
                  </label>
                ))}
              </div>
            </fieldset>
          );
        })}
      {overwrite.id !== guild && !disabled && (
        <Button kind="quiet" icon="close" onClick={() => onChange(list.filter((one) => one !== overwrite))}>
          {t.removeAccess(shown)}
        </Button>
      )}
    </details>
  );
}
