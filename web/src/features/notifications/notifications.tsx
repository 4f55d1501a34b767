import { useState } from "react";
import { notificationStrings } from "strings/notification";
import { saveChannelSettings, saveGuildSettings } from "../../core/actions";
import { serverNow } from "../../core/clock";
import { formatDateTime, formatDuration } from "../../core/i18n/times";
import type { GuildSettings, Id, NotificationSettings } from "../../core/model/types";
import { defaultLevel } from "../../core/notifications/should-notify";
import { client } from "../../core/start";
import { isMuteActive } from "../../core/store/muting";
import { Dialog } from "../../ui/dialog";
import { RadioGroup, Select, Switch } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";

interface NotificationsDialogProps {
  guild: Id | undefined;
  /** Without it, the settings are those of the whole guild. */
  channel?: Id;
  onClose(): void;
}

/** The notification settings of a guild, a category, a channel, a thread or a conversation. Each change is saved at once. */
export function NotificationsDialog({ guild = "", channel: id = "", onClose }: NotificationsDialogProps) {
  const t = useStrings(notificationStrings);
  const { store } = client;
  const channel = useValue(() => store.channels.get(id), [id]);
  const name = useValue(() => (channel ?? store.guilds.get(guild))?.name, [channel, guild]);
  const settings = useValue(() => store.guildSettings.get(guild), [guild]);
  const inherited = useValue(() => defaultLevel(client.store.guilds.get(guild)), [guild]);
  if (id && !channel) return null;
  const choice = channel ? store.notificationSettings(channel)[0] : settings;
  const level = choice?.message_notifications ?? 3;
  const save = (change: Partial<GuildSettings>) =>
    tryOrToast(t.notKept, () => (channel ? saveChannelSettings(channel, change) : saveGuildSettings(guild, change)));
  return (
    <Dialog title={name ? t.of(name) : t.title} onClose={onClose}>
      <Mute choice={choice} onChange={save} />
      {guild && (
        <RadioGroup
          label={t.level}
          value={String(!channel && level === 3 ? inherited : level)}
          onChange={(value) => save({ message_notifications: Number(value) })}
          options={[
            ...(channel ? [{ value: "3", label: t.inherited, hint: t.inheritedHint }] : []),
            { value: "0", label: t.all },
            { value: "1", label: t.mentions },
            { value: "2", label: t.nothing },
          ]}
        />
      )}
      {!channel && (
        <div className="options">
          <Switch
            label={t.noEveryone}
            checked={settings?.suppress_everyone ?? false}
            onChange={(suppress_everyone) => save({ suppress_everyone })}
          />
          <Switch
            label={t.noRoles}
            checked={settings?.suppress_roles ?? false}
            onChange={(suppress_roles) => save({ suppress_roles })}
          />
        </div>
      )}
    </Dialog>
  );
}

function Mute({
  choice,
  onChange,
}: {
  choice: NotificationSettings | undefined;
  onChange(change: NotificationSettings): void;
}) {
  const t = useStrings(notificationStrings);
  const isMuted = useValue(() => isMuteActive(choice), [choice]);
  // The chosen duration stays selected, so that arrow keys can go on to the next one.
  const [chosen, setChosen] = useState<string>();
  const end = isMuted && choice?.mute_config?.end_time;
  const until = end && t.until(formatDateTime(Date.parse(end)));
  const choose = (value: string) => {
    const minutes = Number(value);
    if (minutes) setChosen(value);
    onChange({
      muted: value !== "no",
      mute_config: minutes ? { end_time: new Date(serverNow() + minutes * 60_000).toISOString() } : null,
    });
  };
  return (
    <Select
      label={t.mute}
      hint={chosen && until}
      value={until ? (chosen ?? "until") : isMuted ? "always" : "no"}
      onChange={choose}
      options={[
        { value: "no", label: t.notMuted },
        ...(until && !chosen ? [{ value: "until", label: until }] : []),
        ...[15, 60, 480, 1440].map((minutes) => ({
          value: String(minutes),
          label: t.during(formatDuration(minutes * 60)),
        })),
        { value: "always", label: t.always },
      ]}
    />
  );
}
