import type { Id, Role } from "../../core/model/types";
import { Switch } from "../../ui/field";

interface RoleSwitchesProps {
  label: string;
  roles: readonly Role[];
  chosen: readonly Id[];
  onChange(chosen: Id[]): void;
}

/** Any number of roles. Shows nothing where there are none. */
export function RoleSwitches({ label, roles, chosen, onChange }: RoleSwitchesProps) {
  if (roles.length === 0) return null;
  return (
    <fieldset className="field">
      <legend>{label}</legend>
      <div className="options">
        {roles.map(({ id, name }) => (
          <Switch
            key={id}
            label={name}
            checked={chosen.includes(id)}
            onChange={(isOn) => onChange(isOn ? [...chosen, id] : chosen.filter((one) => one !== id))}
          />
        ))}
      </div>
    </fieldset>
  );
}
