/** Keeps the screen on until the returned function is called, where the browser allows it. */
export function holdWakeLock(): () => void {
  const { wakeLock } = navigator as { wakeLock?: WakeLock };
  let held: Promise<WakeLockSentinel | undefined> | undefined;
  // The browser releases the lock of a hidden page.
  const request = () => {
    if (!document.hidden) held = wakeLock?.request("screen").catch(() => undefined);
  };
  request();
  document.addEventListener("visibilitychange", request);
  return () => {
    document.removeEventListener("visibilitychange", request);
    void held?.then((lock) => lock?.release());
  };
}
