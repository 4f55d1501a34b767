import { guildSettingsWords } from "words/guildSettings";
import { permissionWords } from "words/permission";
import { deleteRole } from "../../core/deletions";
import { dangerous, permissionGroups } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import type { Guild, Role } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { AskButton } from "../../ui/confirm-button";
import { Field, Switch } from "../../ui/field";
import { Unsaved, useEdit } from "../../ui/form-edits";
import { Link } from "../../ui/link";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { ColorField } from "./color-field";
import { useRank } from "./roles-page";
import { save } from "./saving";

/** A role's name, colour and permissions. */
export function RoleForm({ guild, role }: { guild: Guild; role: Role }) {
  const words = useWords(guildSettingsWords);
  const said = useWords(permissionWords);
  const rank = useRank(guild);
  const mine = useValue(() => client.store.permissions({ guild: guild.id }), [guild.id]);
  const { name, color, hoist, mentionable, permissions } = role;
  const edit = useEdit(`role ${role.id}`, { name, color, hoist, mentionable, permissions });
  const { value } = edit;
  const bits = BigInt(value.permissions);
  const isEveryone = role.id === guild.id;
  const list = addressOf({ at: "guild-settings", guild: guild.id, page: "roles" });
  const isLocked = !(mine & Permission.manageRoles) || (!isEveryone && role.position >= rank);

  const submit = () => {
    const path = `/guilds/${guild.id}/roles/${role.id}`;
    return save(words.notSaved, path, role, edit.changes, (next) => [
      "GUILD_ROLE_UPDATE",
      { guild_id: guild.id, role: next },
    ]);
  };
  const remove = () => {
    void attempt(words.notDeleted, () => deleteRole(guild.id, role));
    go(list);
  };
  return (
    <div className="sheet">
      <p>
        <Link to={list}>{words.allRoles}</Link>
      </p>
      <h2 dir="auto">{isEveryone ? words.everyone : role.name}</h2>
      {isLocked && <p>{words.above}</p>}
      {role.managed && <p>{words.botRole}</p>}
      {!isEveryone && (
        <>
          <div className="short">
            <Field
              label={words.name}
              value={value.name}
              disabled={isLocked}
              onChange={(name) => edit.change({ name })}
              maxLength={100}
              autoComplete="off"
              dir="auto"
            />
          </div>
          <ColorField value={value.color} disabled={isLocked} onChange={(color) => edit.change({ color })} />
          <div className="options">
            <Switch
              label={words.hoist}
              hint={words.hoistHint}
              checked={value.hoist}
              disabled={isLocked}
              onChange={(hoist) => edit.change({ hoist })}
            />
            <Switch
              label={words.mentionable}
              hint={words.mentionableHint}
              checked={value.mentionable}
              disabled={isLocked}
              onChange={(mentionable) => edit.change({ mentionable })}
            />
          </div>
        </>
      )}
      {permissionGroups.map(({ id, names }) => (
        <section key={id}>
          <h2>{said.groups[id]}</h2>
          <div className="options">
            {names.map((one) => {
              const { name: label, hint: meaning } = said.names[one];
              const isOn = Boolean(bits & Permission[one]);
              const isLacking = !(mine & Permission[one]) && !isOn;
              return (
                <Switch
                  key={one}
                  label={label}
                  hint={
                    <>
                      {meaning}
                      {dangerous.has(one) && (
                        <span className="danger"> {one === "administrator" ? said.dangerAll : said.danger}</span>
                      )}
                      {isLacking && !isLocked && ` ${words.lacking}`}
                    </>
                  }
                  checked={isOn}
                  disabled={isLocked || isLacking}
                  onChange={() => edit.change({ permissions: String(bits ^ Permission[one]) })}
                />
              );
            })}
          </div>
        </section>
      ))}
      {!isEveryone && !isLocked && !role.managed && (
        <div className="start-line">
          <AskButton
            icon="delete"
            label={words.deleteRole}
            title={words.deleteRoleTitle(role.name)}
            hard
            onAnswer={remove}
          >
            <p>{words.deleteRoleText}</p>
          </AskButton>
        </div>
      )}
      <Unsaved edit={edit} onSave={submit} />
    </div>
  );
}
