import { paletteStrings } from "strings/palette";
import { settingsStrings } from "strings/settings";
import { textSizeStrings } from "strings/textSize";
import { saveGuildSettings, saveSettings } from "../../core/actions";
import { languageName } from "../../core/i18n/language-name";
import { type Language, languages } from "../../core/i18n/strings";
import type { Guild, Settings } from "../../core/model/types";
import { defaultLevel } from "../../core/notifications/should-notify";
import { serverColors } from "../../core/server-colors";
import { client } from "../../core/start";
import { isMuteActive } from "../../core/store/muting";
import { GuildIcon } from "../../ui/avatar";
import { RadioGroup, Select, Switch, SwitchRow } from "../../ui/field";
import { isDarkColor, parseColors, standardColors } from "../../ui/palette";
import { PaletteField } from "../../ui/palette-field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { Slot } from "../slots/slots";

/** The settings, and how to change them: at once, without a button. */
function useSettings(): [Settings, (change: Settings) => void] {
  const t = useStrings(settingsStrings);
  const settings = useValue(() => client.store.settings.get(), []);
  return [settings, (change) => tryOrToast(t.notKept, () => saveSettings(change))];
}

export function AppearancePage() {
  const sizes = useStrings(textSizeStrings);
  const t = useStrings(settingsStrings);
  const [settings, save] = useSettings();
  const colors = useStrings(paletteStrings);
  const inherited = useValue(() => serverColors.get(), []);
  const saveColors = (client_colors: string | null) => {
    const background = parseColors(client_colors)?.background;
    // A dark background would not show in the light theme, nor any with high contrast.
    const wanted = background !== undefined && isDarkColor(background) ? "dark" : "light";
    const { theme, contrast } = document.documentElement.dataset;
    const isNew = background !== parseColors(settings.client_colors || inherited || standardColors)?.background;
    const isHidden = background !== undefined && (contrast === "more" || (isNew && wanted !== theme));
    save({ client_colors, ...(isHidden && { client_theme: wanted }) });
  };
  return (
    <div className="sheet">
      <RadioGroup<NonNullable<Settings["client_theme"]>>
        label={t.theme}
        value={settings.client_theme ?? "system"}
        onChange={(client_theme) => save({ client_theme })}
        options={[
          { value: "system", label: t.system },
          { value: "light", label: t.light },
          { value: "dark", label: t.dark },
          { value: "contrast", label: t.contrast, hint: t.contrastHint },
        ]}
      />
      <PaletteField
        label={colors.label}
        hint={colors.hint}
        value={settings.client_colors ?? null}
        inherited={inherited || undefined}
        onChange={saveColors}
      />
      <div className="short">
        <Select<NonNullable<Settings["text_size"]>>
          label={sizes.label}
          value={settings.text_size ?? "normal"}
          onChange={(text_size) => save({ text_size })}
          options={(["small", "normal", "large", "larger"] as const).map((value) => ({ value, label: sizes[value] }))}
        />
      </div>
      <div className="options">
        <Switch
          label={t.compact}
          hint={t.compactHint}
          checked={settings.message_display_compact ?? false}
          onChange={(message_display_compact) => save({ message_display_compact })}
        />
        <Switch
          label={t.emoticons}
          hint={t.emoticonsHint}
          checked={settings.convert_emoticons !== false}
          onChange={(convert_emoticons) => save({ convert_emoticons })}
        />
        <Switch
          label={t.still}
          hint={t.stillHint}
          checked={settings.less_motion ?? false}
          onChange={(less_motion) => save({ less_motion })}
        />
      </div>
    </div>
  );
}

export function NotificationsPage() {
  const t = useStrings(settingsStrings);
  const { notifications, store } = client;
  const choice = useValue(() => notifications.preferences.get(), []);
  const permission = useValue(() => notifications.permission.get(), []);
  const guilds = useValue(() => store.guildOrder.get().flatMap((id) => store.guilds.get(id) ?? []), []);
  return (
    <div className="sheet">
      <Slot name="notifications" props={{}} />
      <div className="options">
        {permission === "granted" && (
          <Switch
            label={t.desktop}
            hint={t.desktopHint}
            checked={choice.desktop}
            onChange={(desktop) => notifications.setPreferences({ desktop })}
          />
        )}
        <Switch
          label={t.sound}
          hint={t.soundHint}
          checked={choice.sound}
          onChange={(sound) => notifications.setPreferences({ sound })}
        />
      </div>
      <Slot name="notifications-end" props={{}} />
      {guilds.length > 0 && (
        <section>
          <h2>{t.perGuild}</h2>
          <p>{t.perGuildHint}</p>
          <ul className="options">
            {guilds.map((guild) => (
              <GuildNotifications key={guild.id} guild={guild} />
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

function GuildNotifications({ guild }: { guild: Guild }) {
  const t = useStrings(settingsStrings);
  const settings = useValue(() => client.store.guildSettings.get(guild.id), [guild.id]);
  const isMuted = useValue(() => isMuteActive(settings), [settings]);
  const level = settings?.message_notifications ?? 3;
  const value = isMuted ? "2" : String(level === 3 ? defaultLevel(guild) : level);
  const save = (chosen: string) =>
    tryOrToast(t.notKept, () =>
      saveGuildSettings(guild.id, { message_notifications: Number(chosen), muted: chosen === "2", mute_config: null }),
    );
  return (
    <li className="option guild-level">
      <GuildIcon guild={guild} size="little" />
      <span dir="auto">{guild.name}</span>
      <select aria-label={t.of(guild.name)} value={value} onChange={(event) => save(event.target.value)}>
        <option value="0">{t.everything}</option>
        <option value="1">{t.mentions}</option>
        <option value="2">{t.nothing}</option>
      </select>
    </li>
  );
}

export function PrivacyPage() {
  const t = useStrings(settingsStrings);
  const [settings, save] = useSettings();
  const takesMessages = !settings.default_guilds_restricted;
  const closeGuilds = (isOpen: boolean) =>
    save({
      default_guilds_restricted: !isOpen,
      restricted_guilds: isOpen ? [] : [...client.store.guildOrder.get()],
    });
  return (
    <div className="sheet">
      <div className="options">
        <Switch
          label={t.receipts}
          hint={t.receiptsHint}
          checked={settings.read_receipts ?? true}
          onChange={(read_receipts) => save({ read_receipts })}
        />
        <Switch label={t.dms} hint={t.dmsHint} checked={takesMessages} onChange={closeGuilds} />
        <Switch
          label={t.messageRequests}
          hint={t.messageRequestsHint}
          checked={settings.message_requests !== false}
          onChange={(message_requests) => save({ message_requests })}
        />
        <Switch
          label={t.requests}
          hint={t.requestsHint}
          checked={settings.friend_source_flags?.all ?? true}
          onChange={(all) => save({ friend_source_flags: { all, mutual_friends: true, mutual_guilds: true } })}
        />
        <Switch
          label={t.hidePublicName}
          hint={t.hidePublicNameHint}
          checked={settings.hide_public_name ?? false}
          onChange={(hide_public_name) => save({ hide_public_name })}
        />
      </div>
    </div>
  );
}

/** A language leaves this list when a person who speaks it has reviewed its catalogue. */
const machineTranslated: readonly Language[] = ["de", "es", "fr", "ja", "pt-BR"];

export function LanguagePage() {
  const t = useStrings(settingsStrings);
  const [settings, save] = useSettings();
  const chosen = languages.find((one) => one === settings.client_language);
  return (
    <div className="sheet">
      <p>{t.languageText}</p>
      <div className="short">
        <Select<Language | "">
          label={t.language}
          value={chosen ?? ""}
          onChange={(value) => save({ client_language: value || null })}
          options={[
            { value: "", label: t.asBrowser },
            ...languages.map((value) => ({
              value,
              label: machineTranslated.includes(value) ? t.machineTranslated(languageName(value)) : languageName(value),
            })),
          ]}
        />
      </div>
      <SwitchRow
        label={t.mirrored}
        hint={t.mirroredHint}
        checked={settings.right_to_left ?? false}
        onChange={(right_to_left) => save({ right_to_left })}
      />
    </div>
  );
}
