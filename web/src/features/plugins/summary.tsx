import { type ReactNode, useState } from "react";
import { pluginStrings } from "strings/plugin";
import { Switch } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { GrantList } from "./grant";
import { Origin } from "./origin";
import type { Plugin } from "./plugin";

interface SummaryProps {
  plugin: Plugin;
  onSwitch(enabled: boolean): Promise<unknown>;
  children?: ReactNode;
}

/** A plugin's switch, always beside what it would allow. */
export function Summary({ plugin, onSwitch, children }: SummaryProps) {
  const t = useStrings(pluginStrings);
  const [pending, setPending] = useState<boolean>();
  const change = (enabled: boolean) => {
    if (pending !== undefined) return;
    setPending(enabled);
    void onSwitch(enabled).finally(() => setPending(undefined));
  };
  return (
    <div className="options plugin-card" aria-busy={pending !== undefined}>
      <Switch
        label={plugin.name}
        hint={plugin.description}
        checked={pending ?? plugin.enabled}
        disabled={!plugin.manageable && !plugin.enabled}
        onChange={change}
      />
      <Origin of={plugin} />
      <GrantList of={plugin} />
      {plugin.manageable ? children : <p>{t.notManageable}</p>}
    </div>
  );
}
