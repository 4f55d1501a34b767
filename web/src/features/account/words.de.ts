import { inGerman } from "../../core/language/words";
import { accountWords } from "./words";

inGerman(accountWords, {
  register: "Konto anlegen",
  logIn: "Anmelden",
  headline: ["Ein ", "eigener Ort", " zum Reden"],
  welcome: "Schön, dass du da bist",
  name: "Name",
  foundAs: (name: string) => `Andere finden dich als @${name}. Du kannst das später ändern.`,
  nameHint: "So nennen dich die anderen.",
  nameMissing: "Wie sollen dich die anderen nennen?",
  nameTaken: (name: string) => `@${name} ist vergeben. Hänge etwas an deinen Namen an.`,
  password: "Passwort",
  passwordHint: "Mindestens 8 Zeichen. Vier zufällige Wörter merkt man sich leicht.",
  passwordShort: (missing: number) => (missing === 1 ? "Ein Zeichen fehlt noch." : `${missing} Zeichen fehlen noch.`),
  make: "Mein Konto anlegen",
  login: "Name oder E-Mail-Adresse",
  loginMissing: "Der Name oder die Adresse, mit der du dich registriert hast.",
  passwordMissing: "Es braucht dein Passwort.",
  wrong: "Kein Konto hat diesen Namen und dieses Passwort.",
  locked: "Dieses Konto ist gesperrt. Frag, wer den Server betreibt.",
  failed: "Das hat nicht geklappt",
  closed: "Dieser Server nimmt keine neuen Konten an. Frag, wer ihn betreibt.",
  haveOne: "Hast du ein Konto?",
  haveNone: "Neu hier?",
});
