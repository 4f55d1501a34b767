import { adminStrings } from "strings/admin";
import { adminHomeStrings } from "strings/adminHome";
import { adminLimitStrings } from "strings/adminLimit";
import { paletteStrings } from "strings/palette";
import { hostOf } from "../../core/account/home-links";
import type { BodyOf } from "../../core/api/route-types";
import { formatDuration } from "../../core/i18n/times";
import { serverColors } from "../../core/server-colors";
import { client } from "../../core/start";
import { RadioGroup, Select, SwitchRow } from "../../ui/field";
import { HelpLink } from "../../ui/help";
import { standardColors } from "../../ui/palette";
import { PaletteField } from "../../ui/palette-field";
import { useStrings } from "../../ui/strings";
import { formatTimestamp, List, Prompt, Query, Row } from "./parts";
import { mutate, useAdminQuery } from "./requests";

const registration = "auth.registration";
const publicPages = "public_pages.enabled";
const guildCreation = "guilds.creation";
const rateLimits = "rate_limits.enabled";
const homes = { enabled: "auth.homes.enabled", allowed: "auth.homes.allowed", blocked: "auth.homes.blocked" };
const colors = "web.colors";
const restorePeriod = "guilds.restore_period";
const hasOwnControl = [
  registration,
  colors,
  publicPages,
  guildCreation,
  restorePeriod,
  rateLimits,
  // Only for the command line, beside the upgrade that it belongs to.
  "hold_cluster_version",
  ...Object.values(homes),
];
const isRate = (key: string) => key.startsWith("rate_limits.") && key !== rateLimits;
const levels = ["trace", "debug", "info", "notice", "warning", "error", "critical"];

type Setting = { key: string; value: string; default: string };

const find = (settings: readonly Setting[], wanted: string) => settings.find(({ key }) => key === wanted) as Setting;
const save = (key: string, value: string) => client.api.post("/admin/settings", { key, value });

/** The settings that all nodes share, and the log level. */
export function SettingsPage() {
  const t = useStrings(adminStrings);
  const limits = useStrings(adminLimitStrings);
  return (
    <Query path="/admin/settings">
      {({ settings }) => (
        <div className="sheet">
          <RadioGroup
            label={t.registration}
            value={find(settings, registration).value}
            onChange={(mode) => mutate(() => save(registration, mode))}
            options={[
              { value: "open", label: t.anybody },
              { value: "invitation", label: t.invited },
              { value: "approval", label: t.approved },
              { value: "closed", label: t.nobody },
            ]}
          />
          <HelpLink to="/help/operating/administration.html#registration" />
          <RadioGroup
            label={t.guildCreation}
            value={find(settings, guildCreation).value}
            onChange={(mode) => mutate(() => save(guildCreation, mode))}
            options={[
              { value: "everyone", label: t.everyAccount },
              { value: "restricted", label: t.allowedAccounts },
            ]}
          />
          <HelpLink to="/help/operating/administration.html#who-may-create-communities" />
          <SwitchRow
            label={t.publicPages}
            hint={t.publicPagesHint}
            checked={find(settings, publicPages).value === "on"}
            onChange={(isOn) => mutate(() => save(publicPages, isOn ? "on" : "off"))}
          />
          <HelpLink to="/help/using/moderators.html#public-pages" />
          <RestorePeriod setting={find(settings, restorePeriod)} />
          <DefaultColors value={find(settings, colors).value} />
          <LogLevel />
          <Homes settings={settings} />
          <section>
            <h2>{t.limits}</h2>
            <Limits settings={settings.filter(({ key }) => !hasOwnControl.includes(key) && !isRate(key))} />
          </section>
          <section>
            <h2>{limits.rateLimits}</h2>
            <SwitchRow
              label={limits.enforce}
              checked={find(settings, rateLimits).value === "on"}
              onChange={(isOn) => mutate(() => save(rateLimits, isOn ? "on" : "off"))}
            />
            <Limits settings={settings.filter(({ key }) => isRate(key))} />
          </section>
        </div>
      )}
    </Query>
  );
}

function RestorePeriod({ setting }: { setting: Setting }) {
  const t = useStrings(adminStrings);
  const { title, off, field, hint } = useStrings(adminLimitStrings).restorePeriod;
  return (
    <List>
      {[
        <Row key={restorePeriod} title={title} facts={[Number.parseInt(setting.value, 10) ? setting.value : off]}>
          <Prompt
            label={t.change}
            subject={title}
            field={field}
            hint={`${hint} ${t.emptyMeans(setting.default)}`}
            initial={setting.value}
            submitLabel={t.save}
            onSubmit={(text) => save(restorePeriod, text.trim() || setting.default)}
          />
        </Row>,
      ]}
    </List>
  );
}

function DefaultColors({ value }: { value: string }) {
  const t = useStrings(paletteStrings);
  const change = async (chosen: string | null) => {
    await save(colors, chosen ?? standardColors);
    serverColors.set(chosen ?? "");
  };
  return (
    <PaletteField
      label={t.serverLabel}
      hint={t.serverHint}
      value={value}
      onChange={(chosen) => mutate(() => change(chosen))}
    />
  );
}

function Homes({ settings }: { settings: readonly Setting[] }) {
  const t = useStrings(adminHomeStrings);
  const admin = useStrings(adminStrings);
  const read = (key: string) => find(settings, key).value;
  const lists = [
    { key: homes.allowed, title: t.allowed, empty: t.all },
    { key: homes.blocked, title: t.blocked, empty: t.none },
  ];
  const used = useAdminQuery("/admin/homes").data?.homes ?? [];
  const dependent = used.filter((home) => home.dependent_accounts > 0).slice(0, 20);
  return (
    <section>
      <h2>{t.title}</h2>
      {dependent.length > 0 && (
        <p>{t.dependent(dependent.map((home) => `${hostOf(home.origin)} (${home.dependent_accounts})`).join(", "))}</p>
      )}
      <SwitchRow
        label={t.enabled}
        hint={t.enabledHint}
        checked={read(homes.enabled) === "on"}
        onChange={(isOn) => mutate(() => save(homes.enabled, isOn ? "on" : "off"))}
      />
      <HelpLink to="/help/operating/accounts.html#home-servers" />
      <List>
        {lists.map(({ key, title, empty }) => (
          <Row key={key} title={title} facts={[read(key).replace(/, */g, ", ") || empty]}>
            <Prompt
              label={admin.change}
              subject={title}
              field={t.field}
              hint={admin.emptyMeans(empty)}
              initial={read(key)}
              submitLabel={admin.save}
              onSubmit={(text) =>
                save(
                  key,
                  text
                    .split(/[\s,]+/)
                    .filter(Boolean)
                    .join(","),
                )
              }
            />
          </Row>
        ))}
      </List>
    </section>
  );
}

function Limits({ settings }: { settings: readonly Setting[] }) {
  const t = useStrings(adminStrings);
  const limits = useStrings(adminLimitStrings);
  const names: Record<string, string> = limits.names;
  return (
    <List>
      {settings.map(({ key, value, default: usual }) => {
        // A newer node may have a key that this page does not know.
        const name = names[key.split(".")[1] ?? ""] ?? key;
        const [uses = 0, seconds] = value.split("/").map(Number);
        return (
          <Row
            key={key}
            title={name}
            facts={[seconds ? limits.rate({ uses, duration: formatDuration(seconds) }) : value]}
          >
            <Prompt
              label={t.change}
              subject={name}
              field={seconds ? limits.rateField : t.value}
              hint={t.emptyMeans(usual)}
              initial={value}
              submitLabel={t.save}
              onSubmit={(text) => save(key, text.replace(/ *\/ */, "/") || usual)}
            />
          </Row>
        );
      })}
    </List>
  );
}

function LogLevel() {
  const t = useStrings(adminStrings);
  const path = "/admin/log-level";
  return (
    <Query path={path}>
      {({ log_level: order }) => (
        <Select
          isShort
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
      )}
    </Query>
  );
}
