import type { Id } from "./types";

/** The snowflake epoch, 2015-01-01 UTC. */
const epochMs = 1_420_070_400_000;

/** Below zero when `a` was made before `b`. Ids are numbers beyond what JavaScript counts exactly, so they stay texts. */
export function compareIds(a: Id, b: Id): number {
  if (a === b) return 0;
  return a.length - b.length || (a < b ? -1 : 1);
}

/** Whether the first was made after the second. Nothing was made before everything. */
export function isAfter(a: Id | null | undefined, b: Id | null | undefined): boolean {
  return compareIds(a ?? "0", b ?? "0") > 0;
}

/** Milliseconds since 1970. */
export function timeOf(id: Id): number {
  return Number(BigInt(id) >> 22n) + epochMs;
}

/** A cursor that stands before everything that was made at that moment (milliseconds since 1970) or later. */
export function idAt(time: number): Id {
  return String(BigInt(Math.max(0, Math.floor(time) - epochMs)) << 22n);
}
