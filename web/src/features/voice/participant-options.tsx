import { voiceWords } from "words/voice";
import { Permission } from "../../core/model/permissions";
import { ChannelType, isVoice, type VoiceState } from "../../core/model/types";
import { show } from "../../core/overlays";
import { client } from "../../core/start";
import { Icon, type IconName } from "../../ui/icon";
import { Float } from "../../ui/popover";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { icons } from "./icons";
import { useName, useQuality } from "./indicators";
import { changeFloor, changeMember } from "./moderation";
import { volumes } from "./preferences";
import { myId } from "./state";
import type { TrackKey } from "./tracks";

/** A person's connection and volume, and a moderator's tools for them. */
export function PersonOptions({ state, at, onClose }: { state: VoiceState; at: Element; onClose(): void }) {
  const words = useWords(voiceWords);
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
    <Float className="menu voice-options" label={name} at={at} onClose={onClose}>
      <p>
        <b dir="auto">{name}</b>
        {rated && !suppress && <small>{rated.label}</small>}
      </p>
      {isHeard && <Volume label={words.volume} track={`${user} microphone`} />}
      {isHeard && state.self_stream && <Volume label={words.screenVolume} track={`${user} screen_sound`} />}
      <hr />
      {!document.fullscreenElement &&
        item("person", words.profile, () => show({ what: "person", user, at, ...(guild && { guild }) }))}
      {isStage &&
        may("muteMembers") &&
        item("stage", suppress ? words.invite : words.toAudience, () => changeFloor(state, { suppress: !suppress }))}
      {may("muteMembers") &&
        item(icons.muted, mute ? words.unmuteForAll : words.muteForAll, () => changeMember(state, { mute: !mute }))}
      {may("deafenMembers") &&
        item(icons.deaf, deaf ? words.undeafenMember : words.deafenMember, () => changeMember(state, { deaf: !deaf }))}
      {may("moveMembers") &&
        targets.map(({ id, name }) =>
          item("passOn", words.moveTo(name ?? ""), () => changeMember(state, { channel_id: id }), id),
        )}
      {may("moveMembers") && item(icons.hangUp, words.disconnect, () => changeMember(state, { channel_id: null }))}
    </Float>
  );
}

function Volume({ label, track }: { label: string; track: TrackKey }) {
  const percent = Math.round(useValue(() => volumes.get()[track] ?? 1, [track]) * 100);
  return (
    <label className="voice-volume">
      {label}
      <small aria-hidden="true">{percent} %</small>
      <input
        type="range"
        step={5}
        value={percent}
        onChange={({ target }) => volumes.update((all) => ({ ...all, [track]: target.valueAsNumber / 100 }))}
      />
    </label>
  );
}
