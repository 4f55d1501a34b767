import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { Choices, Select } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { List, Loaded, Prompt, Row, when } from "./parts";
import { change } from "./requests";
import type { Order } from "./server-status";

const registration = "auth.registration";
const levels = ["trace", "debug", "info", "notice", "warning", "error", "critical"];

const save = (key: string, value: string) => client.api.post("/admin/settings", { key, value });

/** The settings that all nodes share, and the log level. */
export function SettingsPage() {
  const words = useWords(adminWords);
  return (
    <Loaded<{ settings: { key: string; value: string; default: string }[] }> path="/admin/settings">
      {({ settings }) => (
        <div className="sheet">
          <Choices
            label={words.registration}
            value={settings.find(({ key }) => key === registration)?.value ?? ""}
            onChange={(mode) => change(() => save(registration, mode))}
            options={[
              { value: "open", label: words.anybody },
              { value: "invitation", label: words.invited },
              { value: "closed", label: words.nobody },
            ]}
          />
          <LogLevel />
          <section>
            <h2>{words.limits}</h2>
            <List>
              {settings
                .filter(({ key }) => key !== registration)
                .map((setting) => (
                  <Row key={setting.key} title={setting.key} facts={[setting.value]}>
                    <Prompt
                      label={words.change}
                      subject={setting.key}
                      field={words.value}
                      hint={words.emptyMeans(setting.default)}
                      initial={setting.value}
                      answer={words.save}
                      onAnswer={(value) => save(setting.key, value || setting.default)}
                    />
                  </Row>
                ))}
            </List>
          </section>
        </div>
      )}
    </Loaded>
  );
}

function LogLevel() {
  const words = useWords(adminWords);
  const path = "/admin/log-level";
  return (
    <Loaded<{ log_level: Order | null }> path={path}>
      {({ log_level: order }) => (
        <div className="short">
          <Select
            label={words.logLevel}
            hint={order?.expires_at ? words.until(when(order.expires_at)) : words.logLevelHint}
            value={order?.text ?? ""}
            onChange={(text) => change(() => (text ? client.api.put(path, { text }) : client.api.delete(path)))}
            options={[{ value: "", label: words.configured }, ...levels.map((value) => ({ value, label: value }))]}
          />
        </div>
      )}
    </Loaded>
  );
}
