import { voiceStrings } from "strings/voice";
import { Permission } from "../../core/model/permissions";
import { ChannelType, isVoice, type VoiceState } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { Icon, type IconName } from "../../ui/icon";
import { Popover } from "../../ui/popover";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { icons } from "./icons";
import { useName, useQuality } from "./indicators";
import { changeMember, changeSpeaker } from "./moderation";
import { volumes } from "./preferences";
import { maxVolume } from "./settings";
import { VolumeSlider } from "./slider";
import { myId } from "./state";
import { WatchButton } from "./stream-preview";
import type { TrackKey } from "./tracks";
import { mutedPeople, toggleMuteOf } from "./volume";

/** A person's connection and volume, and a moderator's tools for them. */
export function ParticipantOptions({ state, at, onClose }: { state: VoiceState; at: Element; onClose(): void }) {
  const t = useStrings(voiceStrings);
  const { store } = client;
  const { user_id: user, guild_id: guild, mute, deaf, suppress } = state;
  const channel = state.channel_id ?? "";
  const name = useName(state);
  const rated = useQuality(state);
  const bits = useValue(() => store.permissions({ channel }), [channel]);
  const targets = useValue(
    () =>
      (guild ? store.channelsOf(guild) : []).filter(
        (one) => isVoice(one) && one.id !== channel && store.permissions({ channel: one.id }) & Permission.connect,
      ),
    [guild, channel],
  );
  const may = (right: keyof typeof Permission) => Boolean(bits & Permission[right]);
  const isStage = store.channels.peek(channel)?.type === ChannelType.stage;
  const isHeard = user !== myId() && !suppress;
  const isMuted = useValue(() => mutedPeople.get().includes(user), [user]);
  const item = (icon: IconName, label: string, run: () => unknown, key = label) => (
    <button
      key={key}
      type="button"
      className={icon === icons.hangUp ? "hard" : undefined}
      onClick={() => {
        onClose();
        run();
      }}
    >
      <Icon name={icon} />
      {label}
    </button>
  );
  return (
    <Popover className="menu voice-options" label={name} at={at} onClose={onClose}>
      <p>
        <b dir="auto">{name}</b>
        {rated && !suppress && <small>{rated.label}</small>}
      </p>
      {isHeard && <Volume label={t.volume} track={`${user} microphone`} />}
      {isHeard && state.self_stream && <Volume label={t.screenVolume} track={`${user} screen_sound`} />}
      {isHeard && item(isMuted ? icons.microphone : icons.muted, isMuted ? t.unmute : t.mute, () => toggleMuteOf(user))}
      <WatchButton state={state} onClose={onClose} />
      <hr />
      {!document.fullscreenElement &&
        item("person", t.profile, () => showOverlay({ type: "person", user, at, ...(guild && { guild }) }))}
      {isStage &&
        may("muteMembers") &&
        item("stage", suppress ? t.invite : t.toAudience, () => changeSpeaker(state, { suppress: !suppress }))}
      {may("muteMembers") &&
        item(icons.muted, mute ? t.unmuteForAll : t.muteForAll, () => changeMember(state, { mute: !mute }))}
      {may("deafenMembers") &&
        item(icons.deaf, deaf ? t.undeafenMember : t.deafenMember, () => changeMember(state, { deaf: !deaf }))}
      {may("moveMembers") &&
        targets.map(({ id, name }) =>
          item("passOn", t.moveTo(name ?? ""), () => changeMember(state, { channel_id: id }), id),
        )}
      {may("moveMembers") && item(icons.hangUp, t.disconnect, () => changeMember(state, { channel_id: null }))}
    </Popover>
  );
}

function Volume({ label, track }: { label: string; track: TrackKey }) {
  return (
    <VolumeSlider
      label={label}
      value={useValue(() => volumes.get()[track] ?? 1, [track])}
      max={maxVolume}
      onChange={(volume) => volumes.update((all) => ({ ...all, [track]: volume }))}
    />
  );
}
