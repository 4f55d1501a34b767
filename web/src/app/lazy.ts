/**
 * Code that the first channel does not need, in one file that loads when any of it is first used. Many small files would slow the first
 * load: the code that each shares with it would need a file of its own.
 */
export { AgeGate } from "../features/channels/age-gate";
export { DirectList } from "../features/direct/list";
export { DirectTitle } from "../features/direct/title";
export { PostBar } from "../features/forums/post-bar";
export { Friends } from "../features/friends/friends";
export { Invitation } from "../features/invites/invitation";
export { InviteLink } from "../features/invites/invite-link";
export { MessageRequests } from "../features/message-requests/page";
export { UserPage } from "../features/profile/page";
export { GettingStarted } from "../features/start/getting-started";
export { Welcome } from "../features/start/welcome";
export { FindThread, ThreadNote } from "../features/threads/page";
export { ActiveOverlay } from "./active-overlay";
export { ThreadPanel } from "./thread-panel";
