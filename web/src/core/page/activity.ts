import { isMobile } from "../notifications/device";

const idleAfterMs = 600_000;

/** Reports whether the user is active. Ten minutes without pointer or key input count as idle, and so does a hidden page on a phone. */
export function watchActivity(onChange: (isActive: boolean) => void): void {
  let last = Date.now();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const check = () => {
    clearTimeout(timer);
    const rest = document.hidden && isMobile() ? 0 : last + idleAfterMs - Date.now();
    timer = rest > 0 ? setTimeout(check, rest) : undefined;
    onChange(rest > 0);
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
