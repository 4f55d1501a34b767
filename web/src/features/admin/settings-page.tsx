import { adminStrings } from "strings/admin";
import type { BodyOf } from "../../core/api/route-types";
import type { ExpiringText } from "../../core/server-status";
import { client } from "../../core/start";
import { RadioGroup, Select, Switch } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { formatTimestamp, List, Prompt, Query, Row } from "./parts";
import { mutate } from "./requests";

const registration = "auth.registration";
const publicPages = "public_pages.enabled";
const guildCreation = "guilds.creation";
const levels = ["trace", "debug", "info", "notice", "warning", "error", "critical"];

const save = (key: string, value: string) => client.api.post("/admin/settings", { key, value });

/** The settings that all nodes share, and the log level. */
export function SettingsPage() {
  const t = useStrings(adminStrings);
  return (
    <Query<{ settings: { key: string; value: string; default: string }[] }> path="/admin/settings">
      {({ settings }) => (
        <div className="sheet">
          <RadioGroup
            label={t.registration}
            value={settings.find(({ key }) => key === registration)?.value ?? ""}
            onChange={(mode) => mutate(() => save(registration, mode))}
            options={[
              { value: "open", label: t.anybody },
              { value: "invitation", label: t.invited },
              { value: "approval", label: t.approved },
              { value: "closed", label: t.nobody },
            ]}
          />
          <RadioGroup
            label={t.guildCreation}
            value={settings.find(({ key }) => key === guildCreation)?.value ?? "everyone"}
            onChange={(mode) => mutate(() => save(guildCreation, mode))}
            options={[
              { value: "everyone", label: t.everyAccount },
              { value: "restricted", label: t.allowedAccounts },
            ]}
          />
          <div className="options">
            <Switch
              label={t.publicPages}
              hint={t.publicPagesHint}
              checked={settings.some(({ key, value }) => key === publicPages && value === "on")}
              onChange={(isOn) => mutate(() => save(publicPages, isOn ? "on" : "off"))}
            />
          </div>
          <LogLevel />
          <section>
            <h2>{t.limits}</h2>
            <List>
              {settings
                .filter(({ key }) => ![registration, publicPages, guildCreation].includes(key))
                .map((setting) => (
                  <Row key={setting.key} title={setting.key} facts={[setting.value]}>
                    <Prompt
                      label={t.change}
                      subject={setting.key}
                      field={t.value}
                      hint={t.emptyMeans(setting.default)}
                      initial={setting.value}
                      submitLabel={t.save}
                      onSubmit={(value) => save(setting.key, value || setting.default)}
                    />
                  </Row>
                ))}
            </List>
          </section>
        </div>
      )}
    </Query>
  );
}

function LogLevel() {
  const t = useStrings(adminStrings);
  const path = "/admin/log-level";
  return (
    <Query<{ log_level: ExpiringText | null }> path={path}>
      {({ log_level: order }) => (
        <div className="short">
          <Select
            label={t.logLevel}
            hint={order?.expires_at ? t.until(formatTimestamp(order.expires_at)) : t.logLevelHint}
            value={order?.text ?? ""}
            onChange={(text) =>
              mutate(() =>
                text ? client.api.put(path, { text } as BodyOf<"PUT", typeof path>) : client.api.delete(path),
              )
            }
            options={[{ value: "", label: t.configured }, ...levels.map((value) => ({ value, label: value }))]}
          />
        </div>
      )}
    </Query>
  );
}
