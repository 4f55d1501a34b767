import { inGerman } from "../../core/language/words";
import { channelListWords } from "./list-words";

inGerman(channelListWords, {
  channels: "Kanäle",
  unread: "ungelesen",
  mentions: (count: number) => (count === 1 ? "eine Nachricht für dich" : `${count} Nachrichten für dich`),
  draft: "etwas ist noch nicht gesendet",
  locked: "nur für manche",
  voice: "Sprache",
  muted: "stumm",
  notMoved: "Es blieb, wo es war",
  newIn: (category: string) => `Neuer Kanal in ${category}`,
  none: "Hier ist kein Kanal, den du sehen kannst.",
  noneHint: "Frag, wer dich eingeladen hat, oder lege einen an.",
  makeFirst: "Kanal anlegen",
});
