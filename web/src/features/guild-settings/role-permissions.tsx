import { useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { permissionStrings } from "strings/permission";
import { matcher } from "../../core/i18n/fold";
import { dangerousPermissions, permissionGroups } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import { Switch } from "../../ui/field";
import { SearchField } from "../../ui/search-field";
import { useStrings } from "../../ui/strings";

interface RolePermissionsProps {
  bits: bigint;
  /** The person's own permissions: they can grant no others. */
  held: bigint;
  isLocked: boolean;
  onChange(bits: bigint): void;
}

export function RolePermissions({ bits, held, isLocked, onChange }: RolePermissionsProps) {
  const t = useStrings(guildSettingsStrings);
  const said = useStrings(permissionStrings);
  const [query, setQuery] = useState("");
  const matches = matcher(query);
  const groups = permissionGroups
    .map(({ id, names }) => ({ id, names: names.filter((one) => matches(said.names[one].name, said.names[one].hint)) }))
    .filter(({ names }) => names.length > 0);
  return (
    <>
      <SearchField label={t.findPermission} value={query} onChange={setQuery} />
      {groups.length === 0 && <p>{t.noResults}</p>}
      {groups.map(({ id, names }) => (
        <section key={id}>
          <h2>{said.groups[id]}</h2>
          <div className="options">
            {names.map((one) => {
              const { name: label, hint: meaning } = said.names[one];
              const isOn = Boolean(bits & Permission[one]);
              const granting = Permission[one] | (one === "createEmoji" ? Permission.manageEmoji : 0n);
              const isLacking = !(held & granting) && !isOn;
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
                  onChange={() => onChange(bits ^ Permission[one])}
                />
              );
            })}
          </div>
        </section>
      ))}
    </>
  );
}
