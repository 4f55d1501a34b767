import { useLayoutEffect, useRef } from "react";
import { encoderStrings } from "strings/encoder";
import { voiceStrings } from "strings/voice";
import type { Id, VoiceState } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { EmojiGlyph } from "../emoji/glyph";
import { received } from "./call";
import { LiveBadge, useName, useSpeaking, VoiceAvatar } from "./indicators";
import { orderedTiles, tileWidth } from "./layout";
import { camera, screen } from "./local-media";
import { Participant } from "./participants";
import { playedEmoji } from "./sounds";
import { myId, voiceSession, voiceStatesIn } from "./state";
import { StreamTools } from "./stream-player";
import { StreamPreview, useMayWatch } from "./stream-preview";
import { StreamStatus } from "./stream-status";
import { StreamViewers } from "./stream-viewers";
import type { TrackKey } from "./tracks";
import { Video } from "./video";
import { watched } from "./watching";

interface TilesProps {
  states: readonly VoiceState[];
  /** The large tile of the speaker view. Without one, all stand in a grid. */
  large: TrackKey | undefined;
  onChoose(key: TrackKey): void;
  onWatch(user: Id): void;
}

const gap = 8;
/** In a larger room, tiles show no previews, because everybody would fetch them at once. The channel list still does. */
const previewLimit = 100;

export function Tiles({ states, large, ...handlers }: TilesProps) {
  const element = useRef<HTMLDivElement>(null);
  const tiles = orderedTiles(states).map(({ key, state }) => (
    <Tile key={key} id={key} state={state} isLarge={key === large} {...handlers} />
  ));
  const main = tiles.filter(({ key }) => !large || key === large);
  const count = main.length;
  useLayoutEffect(() => {
    const box = element.current;
    if (!box) return;
    const fit = () =>
      box.style.setProperty("--tile", `${tileWidth(count, box.clientWidth - 1, box.offsetHeight - 1, gap)}px`);
    const watcher = new ResizeObserver(fit);
    watcher.observe(box, { box: "border-box" });
    return () => watcher.disconnect();
  }, [count]);
  return (
    <>
      <div ref={element} className="voice-tiles" data-large={large && ""}>
        {main}
      </div>
      {tiles.length > count && <div className="voice-others">{tiles.filter(({ key }) => key !== large)}</div>}
    </>
  );
}

function Tile({
  id,
  state,
  isLarge,
  onChoose,
  onWatch,
}: Pick<TilesProps, "onChoose" | "onWatch"> & { id: TrackKey; state: VoiceState; isLarge: boolean }) {
  const t = useStrings(voiceStrings);
  const name = useName(state);
  const isSpeaking = useSpeaking(state);
  const isScreen = id.endsWith("screen");
  const isOwn = state.user_id === myId();
  const track = useValue(() => {
    if (voiceSession.get()?.channel !== state.channel_id) return undefined;
    if (isOwn) return isScreen ? screen.get()?.getVideoTracks()[0] : camera.track.get();
    return received.get().get(id);
  }, [id, isOwn, isScreen, state.channel_id]);
  const { fromOBS } = useStrings(encoderStrings);
  // The browser does not get the picture of its own encoder.
  const title = !isScreen ? name : isOwn && state.encoder === "live" ? fromOBS : t.screenOf(name);
  const isWatched = useValue(() => isScreen && watched.get().includes(state.user_id), [isScreen, state.user_id]);
  const isClosed = isScreen && !isOwn && !isWatched;
  const isSmallRoom = useValue(() => voiceStatesIn(state.channel_id ?? "").length <= previewLimit, [state.channel_id]);
  const mayWatch = useMayWatch(state);
  const emoji = useValue(() => (isScreen ? undefined : playedEmoji.get(state.user_id)), [isScreen, state.user_id]);
  return (
    <div className="voice-tile" data-speaking={isScreen ? undefined : isSpeaking}>
      <button
        type="button"
        className="voice-picture"
        data-tile={id}
        aria-label={isClosed ? `${t.watch}: ${name}` : t.enlarge(title)}
        aria-pressed={isClosed ? undefined : isLarge}
        onClick={() => (isClosed ? onWatch(state.user_id) : onChoose(id))}
      >
        {isClosed && mayWatch && isSmallRoom && <StreamPreview state={state} />}
        {isClosed ? <span className="button main">{t.watch}</span> : <VoiceAvatar state={state} size="big" />}
        {track && <Video track={track} reportAs={id} isSharp={isScreen && isLarge} isMirrored={isOwn && !isScreen} />}
      </button>
      {isWatched && <StreamStatus user={state.user_id} />}
      {isWatched && (
        <div className="voice-stream-tools">
          <StreamTools user={state.user_id} />
        </div>
      )}
      {isScreen && (track || isOwn) && <StreamViewers state={state} />}
      {emoji && (
        <span className="voice-effect">
          <EmojiGlyph emoji={emoji} />
        </span>
      )}
      {isScreen ? (
        <span className="voice-person">
          <bdi>{title}</bdi>
          <LiveBadge />
        </span>
      ) : (
        <Participant state={state} />
      )}
    </div>
  );
}
