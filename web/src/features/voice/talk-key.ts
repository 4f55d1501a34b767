import { batch, Cell } from "../../core/reactive";
import { voicePermissions } from "./local-media";
import { toggleMicrophone } from "./microphone";
import { toggleDeaf, voiceSettings } from "./preferences";
import { isPushedInApp } from "./push-to-talk";
import { voiceSession } from "./state";
import { watch } from "./watch";

// The connection to Flux Talk Key (web/talk-key), which reports three keys while another program has the focus.

const address = "http://127.0.0.1:17402/keys";
/** The program repeats the key's state four times a second. After this long without it, the key counts as released. */
const timeoutMs = 1000;
const retryMs = 2000;

export const isAppConnected = new Cell(false);
/** The settings show the connection's state, so it is also needed outside a call. */
export const isAppShown = new Cell(false);

function report(state: "down" | "up" | "lost"): void {
  batch(() => {
    isAppConnected.set(state !== "lost");
    isPushedInApp.set(state === "down");
  });
}

/** Stays connected until the returned function is called. */
function connect(): () => void {
  let source: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const close = () => {
    source.close();
    clearTimeout(timer);
    report("lost");
  };
  const open = () => {
    source = new EventSource(address);
    source.onmessage = ({ data }) => {
      // Tabs share the mute setting, so only the one in the call may toggle it.
      if (data === "mute" && voiceSession.get() && voicePermissions.get().speaks) toggleMicrophone();
      if (data === "deafen" && voiceSession.get()) toggleDeaf();
      if (data !== "down" && data !== "up") return;
      report(data);
      clearTimeout(timer);
      timer = setTimeout(() => report("lost"), timeoutMs);
    };
    // The browser would not retry after a refusal, and the person may still be adding this server.
    source.onerror = () => {
      close();
      timer = setTimeout(open, retryMs);
    };
  };
  open();
  return close;
}

export function listenToTalkKey(): void {
  let disconnect: (() => void) | undefined;
  watch(
    () => voiceSettings.get().talkKeyApp && (isAppShown.get() || Boolean(voiceSession.get())),
    (isWanted) => {
      disconnect?.();
      disconnect = isWanted ? connect() : undefined;
    },
  );
}
