import { useId, useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { permissionStrings } from "strings/permission";
import { type OverwriteState, stateOf, withOverwrite, withState } from "../../core/model/overwrites";
import { channelPermissionNames, dangerousPermissions } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import type { Guild, Id, Overwrite } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useRoles } from "./roles-page";

interface AccessListProps {
  guild: Guild;
  list: readonly Overwrite[];
  disabled: boolean;
  onChange(list: Overwrite[]): void;
}

/** The roles and people for whom a channel has rules of its own. */
export function AccessList({ guild, list, disabled, onChange }: AccessListProps) {
  const t = useStrings(guildSettingsStrings);
  const everyone = list.find(({ id }) => id === guild.id) ?? { id: guild.id, type: 0, allow: "0", deny: "0" };
  const others = list.filter(({ id }) => id !== guild.id);
  return (
    <section>
      <h2>{t.access}</h2>
      <p>{t.accessText}</p>
      {[everyone, ...others].map((overwrite) => (
        <Rules
          key={overwrite.id}
          guild={guild}
          overwrite={overwrite}
          disabled={disabled}
          onChange={(next) => onChange(withOverwrite(list, next))}
          {...(overwrite.id === guild.id
            ? {}
            : { onRemove: () => onChange(list.filter(({ id }) => id !== overwrite.id)) })}
        />
      ))}
      {!disabled && (
        <AddAccess guild={guild} known={new Set(list.map(({ id }) => id))} onAdd={(one) => onChange([...list, one])} />
      )}
    </section>
  );
}

interface RulesProps {
  guild: Guild;
  overwrite: Overwrite;
  disabled: boolean;
  onChange(overwrite: Overwrite): void;
  onRemove?: () => void;
}

const answers: readonly OverwriteState[] = ["allow", "follow", "deny"];

function Rules({ guild, overwrite, disabled, onChange, onRemove }: RulesProps) {
  const t = useStrings(guildSettingsStrings);
  const said = useStrings(permissionStrings);
  const id = useId();
  const name = useValue(() => {
    if (overwrite.id === guild.id) return undefined;
    const { store } = client;
    return overwrite.type === 0 ? store.roles(guild.id).get(overwrite.id)?.name : store.nameOf(overwrite.id, guild.id);
  }, [overwrite.id, overwrite.type, guild.id]);
  const mine = useValue(() => client.store.permissions({ guild: guild.id }), [guild.id]);
  const shown = name ?? t.everyone;
  const set = channelPermissionNames.filter((one) => stateOf(overwrite, Permission[one]) !== "follow").length;
  return (
    <details className="rules" open={overwrite.id !== guild.id && set === 0}>
      <summary>
        <b dir="auto">{shown}</b>
        {set > 0 && <span className="tag">{set}</span>}
        <Icon name="down" />
      </summary>
      {channelPermissionNames.map((one) => {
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
                    onChange={() => onChange(withState(overwrite, Permission[one], answer))}
                  />
                </label>
              ))}
            </div>
          </fieldset>
        );
      })}
      {onRemove && !disabled && (
        <Button kind="quiet" icon="close" onClick={onRemove}>
          {t.removeAccess(shown)}
        </Button>
      )}
    </details>
  );
}

interface AddAccessProps {
  guild: Guild;
  known: ReadonlySet<Id>;
  onAdd(overwrite: Overwrite): void;
}

/** A field that finds roles and members by name. */
function AddAccess({ guild, known, onAdd }: AddAccessProps) {
  const t = useStrings(guildSettingsStrings);
  const id = useId();
  const [typed, setTyped] = useState("");
  const roles = useRoles(guild.id);
  const found = useValue(() => {
    const wanted = typed.trim().toLowerCase().replace(/^@/, "");
    if (!wanted) return [];
    const ofRoles = roles
      .filter(({ name }) => name.toLowerCase().includes(wanted))
      .map(({ id, name }) => ({ id, name, type: 0 as const }));
    const members = [...client.store.members(guild.id).values()]
      .map(({ user }) => ({
        id: user.id,
        name: client.store.nameOf(user.id, guild.id),
        other: user.username,
        type: 1 as const,
      }))
      .filter(({ name, other }) => `${name} ${other}`.toLowerCase().includes(wanted));
    return [...ofRoles, ...members].filter((one) => !known.has(one.id)).slice(0, 8);
  }, [typed, roles, guild.id, known]);
  const search = (text: string) => {
    setTyped(text);
    if (text && guild.large) client.loadMembers(guild.id, { query: text }).catch(() => {});
  };
  return (
    <div className="field short">
      <label htmlFor={id}>{t.addAccess}</label>
      <input
        id={id}
        type="search"
        placeholder={t.chooseWhom}
        autoComplete="off"
        value={typed}
        onChange={(event) => search(event.target.value)}
      />
      {found.length > 0 && (
        <ul className="found">
          {found.map((one) => (
            <li key={one.id}>
              <Button
                kind="plain"
                icon={one.type === 0 ? "shield" : "person"}
                onClick={() => {
                  const view = String(Permission.viewChannel);
                  onAdd({ id: one.id, type: one.type, allow: view, deny: "0" });
                  setTyped("");
                }}
              >
                {one.name}
              </Button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
