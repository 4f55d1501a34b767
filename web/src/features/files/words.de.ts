import { inGerman } from "../../core/language/words";
import { fileWords } from "./words";

inGerman(fileWords, {
  picture: "Bild",
  video: "Video",
  sound: "Ton",
  openPicture: (name: string) => `Bild öffnen: ${name}`,
  download: (name: string) => `${name} herunterladen`,
  downloadThis: "Herunterladen",
  covered: "Spoiler anzeigen",
  missing: "Dieses Bild lässt sich nicht zeigen.",
  previous: "Voriges Bild",
  next: "Nächstes Bild",
  larger: "Größer",
  smaller: "Kleiner",
  close: "Schließen",
  position: (now: number, all: number) => `${now} von ${all}`,
  waits: "wartet",
  remove: (name: string) => `${name} entfernen`,
  describe: (name: string) => `${name} beschreiben`,
  description: "Was ist darauf zu sehen?",
  descriptionHint: "Bildschirmleser lesen es Menschen vor, die es nicht sehen.",
  cover: "Verdecken",
  coverHint: "Es zeigt sich, wenn jemand darauf drückt.",
  save: "Speichern",
});
