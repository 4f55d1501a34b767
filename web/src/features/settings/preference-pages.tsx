import { settingsWords } from "words/settings";
import { saveGuildSettings, saveSettings } from "../../core/actions";
import { type Language, languages } from "../../core/i18n/strings";
import type { Guild, Settings } from "../../core/model/types";
import { client } from "../../core/start";
import { isMuting } from "../../core/store/muting";
import { Crest } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Choices, Select, Switch } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { Slot } from "../slots/slots";

/** The settings, and how to change them: at once, without a button. */
function useSettings(): [Settings, (change: Settings) => void] {
  const words = useWords(settingsWords);
  const settings = useValue(() => client.store.settings.get(), []);
  return [settings, (change) => attempt(words.notKept, () => saveSettings(change))];
}

export function AppearancePage() {
  const words = useWords(settingsWords);
  const [settings, save] = useSettings();
  return (
    <div className="sheet">
      <Choices<NonNullable<Settings["client_theme"]>>
        label={words.theme}
        value={settings.client_theme ?? "system"}
        onChange={(client_theme) => save({ client_theme })}
        options={[
          { value: "system", label: words.system },
          { value: "light", label: words.light },
          { value: "dark", label: words.dark },
          { value: "contrast", label: words.contrast, hint: words.contrastHint },
        ]}
      />
      <div className="options">
        <Switch
          label={words.compact}
          hint={words.compactHint}
          checked={settings.message_display_compact ?? false}
          onChange={(message_display_compact) => save({ message_display_compact })}
        />
        <Switch
          label={words.still}
          hint={words.stillHint}
          checked={settings.less_motion ?? false}
          onChange={(less_motion) => save({ less_motion })}
        />
      </div>
    </div>
  );
}

export function NotificationsPage() {
  const words = useWords(settingsWords);
  const { notices, store } = client;
  const choice = useValue(() => notices.choice.get(), []);
  const permission = useValue(() => notices.permission.get(), []);
  const guilds = useValue(() => store.guildOrder.get().flatMap((id) => store.guilds.get(id) ?? []), []);
  return (
    <div className="sheet">
      {permission === "granted" ? null : (
        <section>
          <h2>{words.desktop}</h2>
          <p>{permission === "denied" ? words.denied : permission === "missing" ? words.missing : words.desktopHint}</p>
          {permission === "default" && (
            <div className="start-line">
              <Button icon="bell" onClick={() => notices.ask()}>
                {words.allow}
              </Button>
              <small>{words.allowHint}</small>
            </div>
          )}
        </section>
      )}
      <div className="options">
        {permission === "granted" && (
          <Switch
            label={words.desktop}
            hint={words.desktopHint}
            checked={choice.desktop}
            onChange={(desktop) => notices.choose({ desktop })}
          />
        )}
        <Switch
          label={words.sound}
          hint={words.soundHint}
          checked={choice.sound}
          onChange={(sound) => notices.choose({ sound })}
        />
      </div>
      <Slot name="notifications" props={{}} />
      {guilds.length > 0 && (
        <section>
          <h2>{words.perGuild}</h2>
          <p>{words.perGuildHint}</p>
          <ul className="options">
            {guilds.map((guild) => (
              <GuildNotices key={guild.id} guild={guild} />
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

function GuildNotices({ guild }: { guild: Guild }) {
  const words = useWords(settingsWords);
  const settings = useValue(() => client.store.guildSettings.get(guild.id), [guild.id]);
  const isMuted = useValue(() => isMuting(settings), [settings]);
  const value = isMuted ? "2" : String(settings?.message_notifications ?? 1);
  const save = (chosen: string) =>
    attempt(words.notKept, () =>
      saveGuildSettings(guild.id, { message_notifications: Number(chosen), muted: chosen === "2", mute_config: null }),
    );
  return (
    <li className="option">
      <Crest guild={guild} size="little" />
      <span dir="auto">{guild.name}</span>
      <select aria-label={words.of(guild.name)} value={value} onChange={(event) => save(event.target.value)}>
        <option value="0">{words.everything}</option>
        <option value="1">{words.mentions}</option>
        <option value="2">{words.nothing}</option>
      </select>
    </li>
  );
}

export function PrivacyPage() {
  const words = useWords(settingsWords);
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
          label={words.receipts}
          hint={words.receiptsHint}
          checked={settings.read_receipts ?? true}
          onChange={(read_receipts) => save({ read_receipts })}
        />
        <Switch label={words.dms} hint={words.dmsHint} checked={takesMessages} onChange={closeGuilds} />
        <Switch
          label={words.requests}
          hint={words.requestsHint}
          checked={settings.friend_source_flags?.all ?? true}
          onChange={(all) => save({ friend_source_flags: { all, mutual_friends: true, mutual_guilds: true } })}
        />
      </div>
    </div>
  );
}

/** A language leaves this list when a person who speaks it has reviewed its catalogue. */
const machineTranslated: readonly Language[] = ["de", "es", "fr", "ja", "pt-BR"];

/** A language's name in that language. */
function nameOf(language: Language): string {
  const name = new Intl.DisplayNames(language, { type: "language" }).of(language) ?? language;
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

export function LanguagePage() {
  const words = useWords(settingsWords);
  const [settings, save] = useSettings();
  const chosen = languages.find((one) => one === settings.client_language);
  return (
    <div className="sheet">
      <p>{words.languageText}</p>
      <div className="short">
        <Select<Language | "">
          label={words.language}
          value={chosen ?? ""}
          onChange={(value) => save({ client_language: value || null })}
          options={[
            { value: "", label: words.asBrowser },
            ...languages.map((value) => ({
              value,
              label: machineTranslated.includes(value) ? words.machineTranslated(nameOf(value)) : nameOf(value),
            })),
          ]}
        />
      </div>
      <div className="options">
        <Switch
          label={words.mirrored}
          hint={words.mirroredHint}
          checked={settings.right_to_left ?? false}
          onChange={(right_to_left) => save({ right_to_left })}
        />
      </div>
    </div>
  );
}
