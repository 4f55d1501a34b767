import { voiceWords } from "words/voice";
import { Button, Tool } from "../../ui/button";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { leave, playback } from "./call";
import { icons } from "./icons";
import { flags, isPushed, microphone, rights, screen, shareScreen, stopScreen, wantsCamera } from "./local-media";
import { choices, toggleDeaf, toggleMute } from "./preferences";
import { ownState } from "./state";

/** The switches of a call. `isBrief` leaves out camera and screen while they are off. */
export function Controls({ isBrief }: { isBrief?: boolean }) {
  const words = useWords(voiceWords);
  const { speaks, streams } = useValue(() => rights.get(), []);
  const { self_mute, self_deaf, self_stream } = useValue(flags, []);
  const hasCamera = useValue(() => wantsCamera.get(), []);
  const hangUp = () => {
    leave();
    // This button goes, and would take the keyboard's place along.
    document.querySelector("main")?.focus();
  };
  return (
    <>
      {speaks && (
        <Tool
          icon={self_mute ? icons.muted : icons.microphone}
          label={words.mute}
          shortcut="Ctrl+Shift+M"
          aria-pressed={self_mute}
          onClick={() => (microphone.trouble.get() ? microphone.reopen() : toggleMute())}
        />
      )}
      <Tool
        icon={self_deaf ? icons.deaf : icons.headphones}
        label={words.deafen}
        shortcut="Ctrl+Shift+D"
        aria-pressed={self_deaf}
        onClick={toggleDeaf}
      />
      {streams && (!isBrief || hasCamera) && (
        <Tool
          icon={icons.camera}
          label={words.camera}
          aria-pressed={hasCamera}
          onClick={() => wantsCamera.set(!hasCamera)}
        />
      )}
      {streams && (!isBrief || self_stream) && "getDisplayMedia" in (navigator.mediaDevices ?? {}) && (
        <Tool
          icon="screen"
          label={words.share}
          aria-pressed={self_stream}
          onClick={() => (screen.get() ? stopScreen() : shareScreen())}
        />
      )}
      <Tool icon={icons.hangUp} label={words.leave} className="voice-leave" onClick={hangUp} />
    </>
  );
}

/** Push to talk for a finger, the pointer, or the space bar. */
export function TalkButton() {
  const words = useWords(voiceWords);
  const isShown = useValue(() => choices.get().pushToTalk && rights.get().speaks, []);
  const isDown = useValue(() => isPushed.get(), []);
  const release = () => isPushed.set(false);
  if (!isShown) return null;
  return (
    <Button
      kind={isDown ? "main" : "plain"}
      className="voice-talk"
      onPointerDown={() => isPushed.set(true)}
      onPointerUp={release}
      onPointerLeave={release}
      onKeyDown={({ key }) => (key === " " || key === "Enter") && isPushed.set(true)}
      onKeyUp={release}
      onBlur={release}
      onContextMenu={(event) => event.preventDefault()}
    >
      {words.hold}
    </Button>
  );
}

/** Says why the person is not heard, or hears nothing. */
export function Hindrance() {
  const words = useWords(voiceWords);
  const trouble = useValue(() => microphone.trouble.get(), []);
  const state = useValue(ownState, []);
  const { speaks, isAudience } = useValue(() => rights.get(), []);
  const isBlocked = useValue(() => playback.isBlocked.get(), []);
  const text = [
    state?.deaf && words.youDeaf,
    state?.mute && words.youMuted,
    state && !speaks && !isAudience && words.mayNotSpeak,
    trouble && `${words.onlyListening} ${words.microphoneTrouble[trouble]}`,
  ].find(Boolean);
  if (isBlocked)
    return (
      <Button icon="sound" onClick={() => playback.unblock()}>
        {words.playSound}
      </Button>
    );
  return text ? (
    <p className="voice-hindrance" role="alert">
      {text}
    </p>
  ) : null;
}
