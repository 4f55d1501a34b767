import { useEffect } from "react";
import { pluginStrings } from "strings/plugin";
import { ApiError } from "../../core/api/api";
import { subscribe } from "../../core/event-bus";
import { errorMessage } from "../../core/i18n/error-messages";
import { serverMessage } from "../../core/i18n/server-message";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { PluginForm } from "./form";
import { type Plugin, pluginsOf, pluginsPath, translated, updatePlugin } from "./plugin";
import { Summary } from "./summary";
import { findProblems, formValues } from "./values";

/** No event tells of a new error or of newly installed code. */
const refreshMs = 15_000;

/** Keeps a guild's plugins and their logs current. Roles and channels decide who may manage them. Returns the function that stops it. */
function followPlugins(guild: Id): () => void {
  const refresh = () => client.queries.invalidate(`plugins/${guild}`);
  let soon: ReturnType<typeof setTimeout> | undefined;
  // Moving one role sends an event for each role that it passes.
  const changed = ({ guild_id }: { guild_id?: Id }) => {
    if (guild_id !== guild) return;
    clearTimeout(soon);
    soon = setTimeout(refresh, 100);
  };
  const memberChanged = (d: { guild_id: Id; user: { id: Id; bot?: boolean } }) =>
    (d.user.bot || d.user.id === client.store.me.get()?.id) && changed(d);
  const timer = setInterval(() => document.hidden || pluginsOf(guild).loading || refresh(), refreshMs);
  const unsubscribe = subscribe({
    READY: refresh,
    GUILD_INTEGRATIONS_UPDATE: changed,
    GUILD_MEMBER_REMOVE: memberChanged,
    GUILD_MEMBER_UPDATE: memberChanged,
    GUILD_ROLE_CREATE: changed,
    GUILD_ROLE_UPDATE: changed,
    GUILD_ROLE_DELETE: changed,
    CHANNEL_CREATE: changed,
    CHANNEL_DELETE: changed,
  });
  return () => {
    clearInterval(timer);
    clearTimeout(soon);
    unsubscribe();
    refresh();
  };
}

/** A community's plugins, or the one that the address names. */
export function PluginsPage({ guild, item }: { guild: Id; item: string | undefined }) {
  const t = useStrings(pluginStrings);
  const { data, error } = useValue(() => pluginsOf(guild), [guild]);
  const plugins = useValue(() => data?.map(translated).sort((a, b) => a.name.localeCompare(b.name)), [data]);
  useEffect(() => followPlugins(guild), [guild]);
  if (!plugins)
    return error ? <p role="alert">{`${t.notLoaded}: ${errorMessage(error)}`}</p> : <p aria-busy="true">{t.about}</p>;
  const open = plugins.find(({ id }) => id === item);
  if (open) return <PluginForm key={`${guild} ${open.id}`} guild={guild} plugin={open} />;
  return (
    <div className="sheet">
      <p>{t.about}</p>
      <ul className="plugin-list">
        {plugins.map((plugin) => (
          <Entry key={plugin.id} guild={guild} plugin={plugin} />
        ))}
      </ul>
    </div>
  );
}

function Entry({ guild, plugin }: { guild: Id; plugin: Plugin }) {
  const t = useStrings(pluginStrings);
  const path = pluginsPath(guild, plugin.id);
  const isIncomplete = findProblems(plugin.fields, formValues(plugin.fields, plugin.settings)).length > 0;
  const change = async (enabled: boolean) => {
    if (enabled && isIncomplete) return navigate(path);
    try {
      await updatePlugin(guild, plugin, { enabled });
    } catch (error) {
      toast(serverMessage(t.notSaved, error));
      if (error instanceof ApiError && error.status === 400) navigate(path);
    }
  };
  const warning =
    (plugin.status === "paused" && t.paused) ||
    (plugin.status === "needs_consent" && t.needsConsent) ||
    ((isIncomplete || plugin.status === "needs_settings") && t.incomplete) ||
    (plugin.error_count > 0 && t.errors);
  return (
    <li>
      <Summary plugin={plugin} onSwitch={change}>
        <div className="start-line">
          <Link className="button plain" to={path} aria-label={`${t.settings}: ${plugin.name}`}>
            {t.settings}
          </Link>
          {plugin.enabled && warning && <b className="plugin-warning">{warning}</b>}
        </div>
      </Summary>
    </li>
  );
}
