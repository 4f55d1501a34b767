import { isMobile } from "../notifications/device";

const idleAfterMs = 600_000;
/** The server ignores more than five changes in 20 s. Only returns wait, so that going idle is always heard. */
const returnGapMs = 21_000;

/** Reports whether the user is active. Ten minutes without pointer or key input count as idle, and so does a hidden page on a phone. */
export function watchActivity(onChange: (isActive: boolean) => void): void {
  let last = Date.now();
  let returnedAt = 0;
  let isActive = true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const check = () => {
    clearTimeout(timer);
    const rest = document.hidden && isMobile() ? 0 : last + idleAfterMs - Date.now();
    const mustWait = !isActive && Math.abs(Date.now() - returnedAt) < returnGapMs;
    timer = rest > 0 ? setTimeout(check, mustWait ? 1000 : rest) : undefined;
    if (mustWait) return;
    if (!isActive && rest > 0) returnedAt = Date.now();
    isActive = rest > 0;
    onChange(isActive);
  };
  const onInput = () => {
    last = Date.now();
    if (timer === undefined) check();
  };
  for (const name of ["pointermove", "pointerdown", "keydown", "wheel"]) {
    addEventListener(name, onInput, { passive: true, capture: true });
  }
  document.addEventListener("visibilitychange", () => (document.hidden ? check() : onInput()));
  check();
}
