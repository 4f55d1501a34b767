import { droppedCallStrings } from "strings/droppedCall";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { toast } from "../../ui/toast";
import { dropCall, isCallWorking, join } from "./call";
import { type DroppedCall, droppedCall, saveCall, savedCall } from "./dropped-call";
import { shareScreen } from "./local-media";
import { reconnectTimeoutMs } from "./membership";
import { updateVoiceSettings } from "./preferences";
import { myId, myVoiceStates, voiceSession, voiceStatesIn } from "./state";
import { watch } from "./watch";
import { startWatching } from "./watching";

// Takes a call over a reload, and back after it was dropped.

export function rejoin(call: DroppedCall, { rings = true } = {}): void {
  const channel = client.store.channels.peek(call.channel);
  if (!channel) return;
  // Another tab may have changed the settings, so this only ever mutes.
  updateVoiceSettings({ ...(call.isMuted && { isMuted: true }), ...(call.isDeaf && { isDeaf: true }) });
  join(channel, { rings });
  for (const user of call.watched) startWatching(user);
  // Browsers capture a screen only after a click.
  const t = getStrings(droppedCallStrings);
  if (call.wasSharing) toast(t.streamEnded, { label: t.shareAgain, run: () => voiceSession.get() && shareScreen() });
}

/** Takes up the call of this tab's previous page. Only a prompt reload rejoins without a click. */
export function restoreCall(): void {
  const call = savedCall();
  if (!call) return;
  if (!client.isSynced.get()) {
    const stop = client.isSynced.subscribe(() => {
      stop();
      queueMicrotask(restoreCall);
    });
    return;
  }
  saveCall(undefined);
  if (!client.hasLogin || call.user !== myId() || voiceSession.get() || isElsewhere(call)) return;
  const [load] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  droppedCall.set(call.why === "unloaded" ? { ...call, why: "lost" } : call);
  if (call.why === "unloaded" && load?.type === "reload" && Date.now() - call.at < reconnectTimeoutMs)
    rejoin(call, { rings: false });
}

function isElsewhere(call: DroppedCall | undefined): boolean {
  return call !== undefined && myVoiceStates().some(({ session_id }) => !call.sessions.includes(session_id));
}

/** Set while the page reloads itself, as for an update. */
let isReloading = false;
/** Firefox closes a page's sockets as soon as the next one begins to load, so `pagehide` is too late to ask. */
let wasWorking: boolean | undefined;

function onBeforeUnload(event: Event): void {
  wasWorking = isCallWorking();
  if (!isReloading && voiceStatesIn(voiceSession.get()?.channel ?? "").length > 1) event.preventDefault();
  isReloading = false;
}

watch(
  () => isElsewhere(droppedCall.get()),
  (isTaken) => isTaken && droppedCall.set(undefined),
);
watch(
  () => Boolean(voiceSession.get() ?? droppedCall.get()),
  (hasCall) => (hasCall ? addEventListener : removeEventListener)("beforeunload", onBeforeUnload),
);
subscribe({ LOGGED_OUT: () => droppedCall.set(undefined) });
(globalThis as { navigation?: EventTarget }).navigation?.addEventListener("navigate", (event) => {
  isReloading = (event as { navigationType?: string }).navigationType === "reload";
});
addEventListener("pagehide", () => {
  const isWorking = wasWorking ?? isCallWorking();
  dropCall();
  const call = droppedCall.get();
  if (call) saveCall(isWorking ? { ...call, why: "unloaded", port: undefined } : call);
});
// A page from the back/forward cache still has its notice.
addEventListener("pageshow", ({ persisted }) => persisted && saveCall(undefined));
