import { useState } from "react";
import { notificationWords } from "words/notification";
import { saveChannelSettings, saveGuildSettings } from "../../core/actions";
import { serverNow } from "../../core/clock";
import { dateAndTime, duration } from "../../core/i18n/times";
import type { GuildSettings, Id, NoticeChoice } from "../../core/model/types";
import { client } from "../../core/start";
import { isMuting } from "../../core/store/muting";
import { Dialog } from "../../ui/dialog";
import { Choices, Select, Switch } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";

interface NotificationsProps {
  guild: Id | undefined;
  /** Without it, the settings are those of the whole guild. */
  channel?: Id;
  onClose(): void;
}

/** The notification settings of a guild, a category, a channel, a thread or a conversation. Each change is saved at once. */
export function Notifications({ guild = "", channel: id = "", onClose }: NotificationsProps) {
  const words = useWords(notificationWords);
  const { store } = client;
  const channel = useValue(() => store.channels.get(id), [id]);
  const name = useValue(() => (channel ?? store.guilds.get(guild))?.name, [channel, guild]);
  const settings = useValue(() => store.guildSettings.get(guild), [guild]);
  if (id && !channel) return null;
  const choice = channel ? store.choicesFor(channel)[0] : settings;
  const level = choice?.message_notifications ?? 3;
  const save = (change: Partial<GuildSettings>) =>
    attempt(words.notKept, () => (channel ? saveChannelSettings(channel, change) : saveGuildSettings(guild, change)));
  return (
    <Dialog title={name ? words.of(name) : words.title} onClose={onClose}>
      <Mute choice={choice} onChange={save} />
      {guild && (
        <Choices
          label={words.level}
          value={String(!channel && level === 3 ? 1 : level)}
          onChange={(value) => save({ message_notifications: Number(value) })}
          options={[
            ...(channel ? [{ value: "3", label: words.inherited, hint: words.inheritedHint }] : []),
            { value: "0", label: words.all },
            { value: "1", label: words.mentions },
            { value: "2", label: words.nothing },
          ]}
        />
      )}
      {!channel && (
        <div className="options">
          <Switch
            label={words.noEveryone}
            checked={settings?.suppress_everyone ?? false}
            onChange={(suppress_everyone) => save({ suppress_everyone })}
          />
          <Switch
            label={words.noRoles}
            checked={settings?.suppress_roles ?? false}
            onChange={(suppress_roles) => save({ suppress_roles })}
          />
        </div>
      )}
    </Dialog>
  );
}

function Mute({ choice, onChange }: { choice: NoticeChoice | undefined; onChange(change: NoticeChoice): void }) {
  const words = useWords(notificationWords);
  const isMuted = useValue(() => isMuting(choice), [choice]);
  // The chosen duration stays selected, so that arrow keys can go on to the next one.
  const [chosen, setChosen] = useState<string>();
  const end = isMuted && choice?.mute_config?.end_time;
  const until = end && words.until(dateAndTime(Date.parse(end)));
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
      label={words.mute}
      hint={chosen && until}
      value={until ? (chosen ?? "until") : isMuted ? "always" : "no"}
      onChange={choose}
      options={[
        { value: "no", label: words.notMuted },
        ...(until && !chosen ? [{ value: "until", label: until }] : []),
        ...[15, 60, 480, 1440].map((minutes) => ({
          value: String(minutes),
          label: words.during(duration(minutes * 60)),
        })),
        { value: "always", label: words.always },
      ]}
    />
  );
}
