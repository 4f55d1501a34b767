import { Cell } from "../../core/reactive";
import { voicePermissions } from "./local-media";
import { voiceSettings } from "./preferences";
import { watch } from "./watch";

/** The button on the screen is down. */
export const isPushed = new Cell(false);
/** The key of Flux Talk Key is down. It does not depend on this window's focus. */
export const isPushedInApp = new Cell(false);
/** The keys and mouse buttons that are down, as `codeOf` names them. */
const heldKeys = new Cell<readonly string[]>([]);

/** The left and right buttons are needed to work the page. */
const mouseButtons: Readonly<Record<number, string>> = { 1: "Mouse3", 3: "Mouse4", 4: "Mouse5" };

/** The name under which a key or mouse button is stored, or "" if it cannot be used. */
export function codeOf(event: KeyboardEvent | MouseEvent): string {
  return ("button" in event ? mouseButtons[event.button] : event.code) ?? "";
}

export function usesPushToTalk(): boolean {
  return voiceSettings.get().pushToTalk || voicePermissions.get().needsPushToTalk;
}

/** Follows a key, but stays true for the release delay, because people let go during their last word. */
function withReleaseDelay(isDown: () => boolean): Cell<boolean> {
  const delayed = new Cell(false);
  let timer: ReturnType<typeof setTimeout> | undefined;
  watch(isDown, (now) => {
    const { releaseDelay } = voiceSettings.get();
    clearTimeout(timer);
    if (now || releaseDelay === 0) delayed.set(now);
    else timer = setTimeout(() => delayed.set(false), releaseDelay);
  });
  return delayed;
}

export const isTalkKeyHeld = withReleaseDelay(
  () => isPushed.get() || isPushedInApp.get() || heldKeys.get().includes(voiceSettings.get().talkKey),
);
export const isPriorityKeyHeld = withReleaseDelay(
  () => voicePermissions.get().hasPriority && heldKeys.get().includes(voiceSettings.get().priorityKey),
);

function onKey(event: KeyboardEvent | MouseEvent): void {
  const code = codeOf(event);
  if (!code) return;
  const { talkKey, priorityKey } = voiceSettings.get();
  const { speaks, hasPriority } = voicePermissions.get();
  const isBound = speaks && ((code === talkKey && usesPushToTalk()) || (code === priorityKey && hasPriority));
  const isDown = isBound && event.type.endsWith("down");
  const held = heldKeys.get();
  if (isDown !== held.includes(code)) heldKeys.set(isDown ? [...held, code] : held.filter((one) => one !== code));
  if (!isBound) return;
  // A letter that is held to talk must not go to the message field, and a side button must not leave the page.
  const isWriting = event.target instanceof Element && event.target.matches("input, textarea");
  if ("button" in event || (!isWriting && /^\S$/.test(event.key))) event.preventDefault();
}

for (const type of ["keydown", "keyup", "mousedown", "mouseup", "auxclick"] as const)
  addEventListener(type, onKey, true);
// A key that is let go in another window is never reported.
addEventListener("blur", () => {
  heldKeys.set([]);
  isPushed.set(false);
});
