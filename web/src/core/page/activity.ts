const longAway = 600_000;

/** Tells whether somebody sits at the page: nobody does who has neither moved nor typed for ten minutes. */
export function watchAttendance(told: (present: boolean) => void): void {
  let last = Date.now();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const look = () => {
    const rest = last + longAway - Date.now();
    timer = rest > 0 ? setTimeout(look, rest) : undefined;
    told(rest > 0);
  };
  const stir = () => {
    last = Date.now();
    if (timer === undefined) look();
  };
  for (const name of ["pointermove", "pointerdown", "keydown", "wheel"]) {
    addEventListener(name, stir, { passive: true, capture: true });
  }
  look();
}
