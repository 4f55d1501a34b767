/** Rounds an estimate up to whole minutes, and beyond two hours to whole hours. In seconds. */
export function roundTimeLeft(seconds: number): number {
  const unit = seconds > 7200 ? 3600 : 60;
  return Math.max(1, Math.ceil(seconds / unit)) * unit;
}
