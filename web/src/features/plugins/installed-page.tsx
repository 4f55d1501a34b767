import { useRef } from "react";
import { pluginStrings } from "strings/plugin";
import { pluginAdminStrings } from "strings/pluginAdmin";
import type { ServerPlugin } from "../../core/api/routes.generated";
import { errorMessage } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { ErrorText, useAttempt } from "../../ui/attempt";
import { Button } from "../../ui/button";
import { ConfirmButton } from "../../ui/confirm-button";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { toast, tryOrToast } from "../../ui/toast";
import { GrantList } from "./grant";
import { translated } from "./plugin";

/** The server's limits, checked before a wrong folder is read. */
const limits = { files: 32, kilobytes: 512 };

const isCode = ({ name, webkitRelativePath: path }: File) =>
  /^[^/]*\/(plugin\.yaml|[^./][^/]*\.lua)$/.test(path) && name !== "test.lua";

/** The route needs the id. Without one the manifest is wrong, and the server says where. */
const idOf = (manifest: string) => /(?:^id|"id") *:\s*["']?([a-z][a-z0-9-]+)/m.exec(manifest)?.[1] ?? "unknown";

/** The server's plugins, for its administrators. */
export function InstalledPage() {
  const t = useStrings(pluginAdminStrings);
  const { notLoaded } = useStrings(pluginStrings);
  const list = useQuery("plugins/installed", (signal) => client.api.get("/admin/plugins", {}, signal), 0);
  const { busy, error, setError, attempt } = useAttempt(t.notInstalled);
  const input = useRef<HTMLInputElement>(null);
  const install = async (chosen: File[]) => {
    const bytes = chosen.reduce((sum, { size }) => sum + size, 0);
    if (chosen.length > limits.files || bytes > limits.kilobytes * 1000) return setError(t.tooLarge(limits));
    const files = Object.fromEntries(
      await Promise.all(chosen.map(async (file) => [file.name, await file.text()] as const)),
    );
    const manifest = files["plugin.yaml"];
    if (manifest === undefined) return setError(t.noManifest);
    const { name, version } = await client.api.put(`/admin/plugins/${idOf(manifest)}`, {
      files,
    });
    client.queries.invalidate("plugins/");
    toast(t.installed({ name, version }));
  };
  return (
    <div className="sheet">
      <p>{t.about}</p>
      <div className="start-line">
        <Button icon="add" busy={busy} onClick={() => input.current?.click()}>
          {t.upload}
        </Button>
        <input
          ref={input}
          type="file"
          hidden
          {...{ webkitdirectory: "" }}
          onChange={({ target }) => {
            const chosen = [...(target.files ?? [])].filter(isCode);
            // The same folder is chosen again after a correction.
            target.value = "";
            void attempt(() => install(chosen));
          }}
        />
      </div>
      <ErrorText text={error ?? (list.error && `${notLoaded}: ${errorMessage(list.error)}`)} />
      <ul className="plugin-list">
        {list.data?.plugins.map((plugin) => (
          <Entry key={plugin.id} plugin={translated(plugin)} />
        ))}
      </ul>
    </div>
  );
}

function Entry({ plugin }: { plugin: ServerPlugin }) {
  const t = useStrings(pluginAdminStrings);
  const remove = () =>
    tryOrToast(t.notRemoved, async () => {
      await client.api.delete(`/admin/plugins/${plugin.id}`);
      client.queries.invalidate("plugins/");
    });
  return (
    <li className="options plugin-card">
      <div className="option">
        <span>
          <b dir="auto">{plugin.name}</b>
          <small>
            {[plugin.version, plugin.bundled && t.bundled, t.usedBy(plugin.guild_count)].filter(Boolean).join(" · ")}
          </small>
          <small dir="auto">{plugin.description}</small>
        </span>
      </div>
      <GrantList of={plugin} />
      {!plugin.bundled && (
        <div className="start-line">
          <ConfirmButton icon="delete" label={t.remove} title={t.removeTitle(plugin.name)} danger onConfirm={remove}>
            <p>{plugin.replaces_bundled ? t.revertText : t.removeText}</p>
          </ConfirmButton>
        </div>
      )}
    </li>
  );
}
