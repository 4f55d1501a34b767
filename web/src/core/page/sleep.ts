const checkIntervalMs = 1000;
const sleepThresholdMs = 10_000;

/** Tells when the machine has slept. Timers stand still then while the clock goes on, and a page that stays visible gets no event. */
export function watchSleep(onWake: () => void): void {
  let last = Date.now();
  setInterval(() => {
    // Timers of a hidden page are always late; it tests its line when it is shown.
    if (!document.hidden && Date.now() - last > sleepThresholdMs) onWake();
    last = Date.now();
  }, checkIntervalMs);
}
