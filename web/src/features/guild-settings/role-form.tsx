import { guildSettingsStrings } from "strings/guildSettings";
import { permissionStrings } from "strings/permission";
import { deleteRole } from "../../core/deletions";
import { dangerousPermissions, permissionGroups } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import type { Guild, Role } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { ColorField } from "../../ui/color-field";
import { ConfirmButton } from "../../ui/confirm-button";
import { Field, Switch } from "../../ui/field";
import { UnsavedBar, useFormEdits } from "../../ui/form-edits";
import { Link } from "../../ui/link";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { discardChanges } from "../../ui/unsaved-changes";
import { useValue } from "../../ui/value";
import { useRank } from "./roles-page";
import { save } from "./saving";

/** A role's name, colour and permissions. */
export function RoleForm({ guild, role }: { guild: Guild; role: Role }) {
  const t = useStrings(guildSettingsStrings);
  const said = useStrings(permissionStrings);
  const rank = useRank(guild);
  const mine = useValue(() => client.store.permissions({ guild: guild.id }), [guild.id]);
  const { name, color, hoist, mentionable, permissions } = role;
  const edit = useFormEdits(`role ${role.id}`, { name, color, hoist, mentionable, permissions });
  const { value } = edit;
  const bits = BigInt(value.permissions);
  const isEveryone = role.id === guild.id;
  const list = routePath({ at: "guild-settings", guild: guild.id, page: "roles" });
  const isLocked = !(mine & Permission.manageRoles) || (!isEveryone && role.position >= rank);

  const submit = () => {
    const path = `/guilds/${guild.id}/roles/${role.id}`;
    return save(t.notSaved, path, role, edit.changes, (next) => [
      "GUILD_ROLE_UPDATE",
      { guild_id: guild.id, role: next },
    ]);
  };
  const remove = () => {
    void tryOrToast(t.notDeleted, () => deleteRole(guild.id, role));
    discardChanges();
    navigate(list);
  };
  return (
    <div className="sheet">
      <p>
        <Link to={list}>{t.allRoles}</Link>
      </p>
      <h2 dir="auto">{isEveryone ? t.everyone : role.name}</h2>
      {isLocked && <p>{t.above}</p>}
      {role.managed && <p>{t.botRole}</p>}
      {!isEveryone && (
        <>
          <div className="short">
            <Field
              label={t.name}
              value={value.name}
              disabled={isLocked}
              onChange={(name) => edit.change({ name })}
              maxLength={100}
              autoComplete="off"
              dir="auto"
            />
          </div>
          <ColorField
            label={t.color}
            value={value.color}
            disabled={isLocked}
            onChange={(color) => edit.change({ color })}
          />
          <div className="options">
            <Switch
              label={t.hoist}
              hint={t.hoistHint}
              checked={value.hoist}
              disabled={isLocked}
              onChange={(hoist) => edit.change({ hoist })}
            />
            <Switch
              label={t.mentionable}
              hint={t.mentionableHint}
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
              const granting = Permission[one] | (one === "createEmoji" ? Permission.manageEmoji : 0n);
              const isLacking = !(mine & granting) && !isOn;
              return (
                <Switch
                  key={one}
                  label={label}
                  hint={
                    <>
                      {meaning}
                      {dangerousPermissions.has(one) && (
                        <span className="danger"> {one === "administrator" ? said.dangerAll : said.danger}</span>
                      )}
                      {isLacking && !isLocked && ` ${t.lacking}`}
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
          <ConfirmButton
            icon="delete"
            label={t.deleteRole}
            title={t.deleteRoleTitle(role.name)}
            danger
            onConfirm={remove}
          >
            <p>{t.deleteRoleText}</p>
          </ConfirmButton>
        </div>
      )}
      <UnsavedBar edit={edit} onSave={submit} />
    </div>
  );
}
