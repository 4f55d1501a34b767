import { useEffect, useRef, useState } from "react";
import { encoderStrings } from "strings/encoder";
import { voiceStrings } from "strings/voice";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType } from "../../core/model/types";
import { client } from "../../core/start";
import { Button, IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import type { Slots } from "../slots/slots";
import { join, playback, ring } from "./call";
import { previewCamera } from "./camera-dialog";
import { ChatButton } from "./chat-button";
import { AudioWarning, Controls, TalkButton } from "./controls";
import { openEncoderDialog } from "./encoder-dialog";
import { useFullScreen } from "./full-screen";
import { icons } from "./icons";
import { featuredTile } from "./layout";
import { screen, voicePermissions, wantsCamera } from "./local-media";
import { OverlayButton } from "./overlay";
import { useSpeakers } from "./participants";
import { openShareDialog } from "./share-dialog";
import { Audience, SpeakButton, StageTopic } from "./stage";
import { myId, voiceSession, voiceStatesIn } from "./state";
import { Tiles } from "./tiles";
import type { TrackKey } from "./tracks";
import { startWatching, watched } from "./watching";

/** A voice channel, a stage or a call. It stands above the channel's messages, and fills the page once the person has joined. */
export function Room(props: Slots["call"]) {
  return <OneRoom key={props.channel.id} {...props} />;
}

function OneRoom({ channel, message }: Slots["call"]) {
  const t = useStrings(voiceStrings);
  const withOBS = useStrings(encoderStrings).title;
  const { id } = channel;
  const element = useRef<HTMLElement>(null);
  const speakers = useSpeakers(channel);
  const status = useValue(() => (voiceSession.get()?.channel === id ? voiceSession.get()?.status : undefined), [id]);
  const mayJoin = useValue(() => Boolean(client.store.permissions({ channel: id }) & Permission.connect), [id]);
  const isLive = useValue(() => Boolean(screen.get()), []);
  const mayEncode = useValue(() => voicePermissions.get().streams && !screen.get(), []);
  const mayPreview = useValue(() => voicePermissions.get().streams && !wantsCamera.get(), []);
  const { isFull, isIdle, toggle } = useFullScreen(element, Boolean(status));
  const isStage = channel.type === ChannelType.stage;

  const [view, setView] = useState<{ isSpeaker: boolean; pressed?: TrackKey }>();
  const streams = useValue(() => watched.get(), []);
  const latest = streams.at(-1);
  useEffect(() => {
    if (latest) setView(undefined);
  }, [latest]);
  // Until the person chooses a view, a stream that they watch is shown large.
  const isSpeaker = Boolean(status) && (view?.isSpeaker ?? streams.length > 0);
  const large = useValue(
    () => (isSpeaker ? featuredTile(speakers, myId(), streams, view?.pressed, playback.speaker.get()) : undefined),
    [isSpeaker, speakers, streams, view],
  );
  // A pressed tile may be drawn anew in another row.
  useEffect(() => element.current?.querySelector<HTMLElement>(`[data-tile="${view?.pressed}"]`)?.focus(), [view]);

  return (
    <section
      ref={element}
      className="voice-room"
      data-joined={status}
      data-full={isFull ? (large ? "tile" : "grid") : undefined}
      data-idle={isIdle || undefined}
      aria-label={t.room}
      tabIndex={-1}
    >
      <div className="voice-head">
        {status && status !== "connected" ? (
          <p>{t.status[status]}</p>
        ) : isStage ? (
          <StageTopic channel={id} />
        ) : (
          <Summary channel={channel} isIn={Boolean(status)} />
        )}
        {status && (
          <>
            {isLive && <IconButton icon="settings" label={t.streamSettings} onClick={openShareDialog} />}
            {mayEncode && <IconButton icon={icons.encoder} label={withOBS} onClick={openEncoderDialog} />}
            {mayPreview && <IconButton icon={icons.preview} label={t.previewCamera} onClick={previewCamera} />}
            <OverlayButton />
            <IconButton
              icon={icons.speakerView}
              label={t.speakerView}
              aria-pressed={isSpeaker}
              onClick={() => setView({ isSpeaker: !isSpeaker })}
            />
            <IconButton icon={icons.fullScreen} label={t.fullScreen} aria-pressed={isFull} onClick={toggle} />
            <ChatButton channel={id} message={message} isCovered={isFull} />
          </>
        )}
      </div>
      {speakers.length > 0 ? (
        <Tiles
          states={speakers}
          large={large}
          // On a tile that fills the screen, a tap only brings the buttons back.
          onChoose={(pressed) => (isFull && large) || setView({ isSpeaker: pressed !== large, pressed })}
          onWatch={(user) => {
            join(channel);
            startWatching(user);
          }}
        />
      ) : (
        <p className="voice-empty">{isStage ? t.noSpeaker : !status && t.nobody}</p>
      )}
      {isStage && <Audience channel={id} />}
      {status && <AudioWarning />}
      <div className="voice-controls">
        {status && isStage && <SpeakButton channel={id} />}
        {status && <TalkButton />}
        {status && (
          <div>
            <Controls />
          </div>
        )}
        {!status && !mayJoin && <p>{t.mayNotJoin}</p>}
        {!status && mayJoin && (
          <Button
            icon={isStage ? icons.headphones : icons.call}
            onClick={() => {
              join(channel);
              element.current?.focus();
            }}
          >
            {isStage ? t.listen : t.join}
          </Button>
        )}
      </div>
    </section>
  );
}

/** Says how many are there, or whom a call rings. */
function Summary({ channel: { id, recipients, user_limit }, isIn }: { channel: Channel; isIn: boolean }) {
  const t = useStrings(voiceStrings);
  const count = useValue(() => voiceStatesIn(id).length, [id]);
  const rung = useValue(
    () =>
      client.store.ringing
        .get(id)
        ?.map((user) => client.store.nameOf(user))
        .join(", "),
    [id],
  );
  const isCaller = isIn && recipients !== undefined;
  const present =
    isCaller && count === 1
      ? t.alone
      : count > 0 && (user_limit ? t.presentOf({ count, most: user_limit }) : t.present(count));
  return (
    <>
      <p aria-live="polite">{rung ? t.ringing(rung) : present}</p>
      {isCaller && !rung && count <= recipients.length && (
        <IconButton icon="bell" label={t.ringAgain} onClick={() => ring(id)} />
      )}
    </>
  );
}
