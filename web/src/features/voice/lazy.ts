// Everything of voice that loads when somebody first needs it, in one file.
export { join } from "./call";
export { DroppedNotice } from "./dropped-notice";
export { EncoderNotice } from "./encoder-notice";
export { IncomingCall } from "./incoming";
export { Panel, PhonePanel } from "./panel";
export { VoiceMembers } from "./participants";
export { restoreCall } from "./rejoin";
export { Room } from "./room";
export { VoicePage } from "./settings-page";
export { SoundsPage } from "./sounds-page";
export { StreamPlayer } from "./stream-player";
