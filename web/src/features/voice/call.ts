import { voiceWords } from "words/voice";
import { hear } from "../../core/event-bus";
import { Op } from "../../core/gateway/payloads";
import { words } from "../../core/i18n/strings";
import type { Channel, Id, VoiceState } from "../../core/model/types";
import { Cell, Derived, sameList, together } from "../../core/reactive";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Table } from "../../core/store/table";
import { address, go } from "../../ui/router";
import { attempt, toast } from "../../ui/toast";
import { camera, flags, microphone, screen, stopVideo } from "./local-media";
import { type Deed, Membership, type Place, type Signal } from "./membership";
import type { Wishes } from "./peer";
import { Playback, type Sound } from "./playback";
import { choices, choose, volumes } from "./preferences";
import { myId, peopleIn, seat } from "./state";
import { type TrackKey, wantedTracks } from "./tracks";
import { type Quality, VoiceLink } from "./voice-connection";
import { follow } from "./watch";

// The shell around `Membership`: it performs the deeds, and joins the link to devices and views.

export const playback = new Playback();
export const qualities = new Table<Quality>();
export const received = new Cell<ReadonlyMap<TrackKey, MediaStreamTrack>>(new Map());
/** The height of each video on the screen, by track key. */
export const heights = new Table<number>();

const membership = new Membership();
const isVisible = new Cell(!document.hidden);
/** The refusals of a server that will soon be able to answer. */
const busy = [0, 130_000];
/** Refusals of camera and screen alone. The seat stays. */
const picturesRefused = [30101, 50100];
let link: VoiceLink | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
/** A call that this page began, and that has not rung yet. */
let unrung: Id | undefined;

export function join({ id, guild_id: guild }: Channel): void {
  if (!("RTCPeerConnection" in globalThis)) toast(words(voiceWords).unsupported);
  else if (seat.get()?.channel !== id) {
    unrung = !guild && peopleIn(id).length === 0 ? id : undefined;
    take({ is: "joined", place: { guild: guild ?? null, channel: id } });
  }
}

export function leave(): void {
  take({ is: "left" });
}

export function ring(channel: Id): Promise<boolean> {
  return attempt(words(voiceWords).notRung, () =>
    client.api.post(`/channels/${channel}/call/ring`, { recipients: null }),
  );
}

function take(signal: Signal): void {
  together(() => {
    const former = membership.seat;
    const deeds = membership.take(signal, Date.now());
    const { seat: next, due } = membership;
    const isMoved = former && next && former.channel !== next.channel && signal.is !== "joined";
    // A listener has never opened their microphone, and a moderator's move must not do it for them.
    if (isMoved && !microphone.track.get() && signal.is !== "refused") choose({ isMuted: true });
    seat.set(next);
    if (former && former.channel !== next?.channel) {
      hangUp();
      stopVideo();
      // The page follows a person who is moved while they look at their room.
      if (isMoved && address.get() === addressOf(former)) go(addressOf(next));
    }
    for (const deed of deeds) perform(deed);
    clearTimeout(timer);
    if (Number.isFinite(due)) timer = setTimeout(() => take({ is: "due" }), due - Date.now());
  });
}

export function addressOf({ guild, channel }: Place): string {
  return channelAddress({ id: channel, ...(guild && { guild_id: guild }) });
}

/** Firefox pairs with no loopback address, which is where a node that listens on one takes its media. */
const isFirefoxOnLoopback =
  navigator.userAgent.includes("Firefox/") && /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/.test(location.hostname);

function perform(deed: Deed): void {
  if (deed.do === "ask") {
    // The main gateway may have died with the media, and its own pauses are too long for a conversation.
    if (client.line.get().state === "away") client.wake();
    tell(deed.place.guild, deed.place.channel, deed.reconnect);
  } else if (deed.do === "leave") tell(deed.guild, null);
  else if (deed.do === "dial") dial(deed.place, deed.token);
  else if (deed.why === "unreachable" && isFirefoxOnLoopback) toast(words(voiceWords).loopback);
  else if (deed.why !== "left" && deed.why !== "refused") toast(words(voiceWords).ended[deed.why]);
}

function tell(guild_id: Id | null, channel_id: Id | null, reconnect = false): void {
  client.tell({ op: Op.voiceState, d: { guild_id, channel_id, ...flags(), reconnect } });
}

function dial({ guild, channel }: Place, token: string): void {
  hangUp();
  link = new VoiceLink(
    { server_id: guild ?? channel, user_id: myId(), session_id: client.store.session.get(), token },
    {
      wishes,
      received: (tracks) => received.set(tracks),
      rated: (quality) => qualities.put(quality.user_id, quality),
      limited: () => toast(words(voiceWords).tooMuch),
      connected: () => take({ is: "connected" }),
      lost: (code) => take({ is: "lost", code }),
    },
  );
  if (unrung === channel) void ring(channel);
  unrung = undefined;
}

function hangUp(): void {
  link?.close();
  link = undefined;
  received.set(new Map());
  qualities.clear();
}

const wanted = new Derived(() => wantedTracks(peopleIn(seat.get()?.channel ?? ""), myId()), sameList);

function wishes(): Wishes {
  const shared = screen.get();
  return {
    send: {
      microphone: microphone.track.get(),
      camera: camera.track.get(),
      screen: shared?.getVideoTracks()[0],
      screen_sound: shared?.getAudioTracks()[0],
    },
    receive: wanted.get(),
    heights: isVisible.get() ? Object.fromEntries(heights.entries()) : {},
    bitrate: client.store.channels.get(seat.get()?.channel ?? "")?.bitrate,
  };
}

function sounds(): Sound[] {
  const own = microphone.track.get();
  const { isDeaf } = choices.get();
  const others = [...received.get()]
    .filter(([, { kind }]) => kind === "audio")
    .map(([key, track]) => ({ key, track, volume: isDeaf ? 0 : (volumes.get()[key] ?? 1) }));
  return own ? [...others, { key: `${myId()} microphone`, track: own }] : others;
}

follow(wishes, () => link?.update());
follow(sounds, (all) => playback.set(all, choices.get().speaker));
follow(
  () => JSON.stringify(flags()),
  () => membership.seat && tell(membership.seat.guild, membership.seat.channel),
);

hear({
  READY: () => take({ is: "gateway", isNew: true }),
  RESUMED: () => take({ is: "gateway", isNew: false }),
  LOGGED_OUT: leave,
  CHANNEL_DELETE: (d: Channel) => d.id === membership.seat?.channel && leave(),
  GUILD_DELETE: (d: { id: Id; unavailable?: boolean }) => d.id === membership.seat?.guild && !d.unavailable && leave(),
  VOICE_STATE_UPDATE({ user_id, guild_id: guild = null, channel_id: channel, session_id }: VoiceState) {
    if (user_id === myId()) take({ is: "state", guild, channel, isOurs: session_id === client.store.session.get() });
  },
  VOICE_SERVER_UPDATE(d: { token: string; guild_id?: Id | null; channel_id: Id }) {
    take({ is: "server", place: { guild: d.guild_id ?? null, channel: d.channel_id }, token: d.token });
  },
  VOICE_REFUSAL({ channel_id: channel, code, message }: { channel_id: Id; code: number; message: string }) {
    if (busy.includes(code) || channel !== membership.seat?.channel) return;
    toast(words(voiceWords).refusals[code] ?? message);
    if (picturesRefused.includes(code)) stopVideo();
    else take({ is: "refused", channel });
  },
});

document.addEventListener("visibilitychange", () => isVisible.set(!document.hidden));
addEventListener("pagehide", leave);
