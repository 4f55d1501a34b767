export { MoveDialog } from "./by-token/dialog";
export { MoveNotices, MovePolling } from "./by-token/notices";
export { Claims } from "./claims/claims";
export { BridgeNote, ImportNotice } from "./notices";
