import type { Member } from "./types";

/** Whether a member came by a temporary invite, and leaves when they go offline. */
export const isGuest = (member: Member | undefined) => Boolean((member?.flags ?? 0) & (1 << 30));
