import { table } from "../../core/language/words";

export const mountWords = table(
  {
    administration: "Administration",
    reports: "Reports",
    report: "Report",
    announcement: "Announcement",
    notice: "From the administrators, to you",
    hide: "Got it",
    waiting: (count: number) => `${count === 1 ? "A report waits" : "Reports wait"} for you.`,
    look: "Look at reports",
  },
  {
    administration: "Verwaltung",
    reports: "Meldungen",
    report: "Melden",
    announcement: "Ankündigung",
    notice: "Von der Verwaltung, an dich",
    hide: "Verstanden",
    waiting: (count: number) => `${count === 1 ? "Eine Meldung wartet" : "Meldungen warten"} auf dich.`,
    look: "Meldungen ansehen",
  },
);

export const reasons = table(
  {
    910001: "the server has no room for files. Messages without files still work.",
    910002: "your files fill your quota. Delete some, or ask an administrator.",
    910003: "your network address is banned here.",
    910005: "you have made too many reports today.",
    910007: "there is no such file.",
  },
  {
    910001: "der Server hat keinen Platz für Dateien. Nachrichten ohne Dateien gehen weiter.",
    910002: "deine Dateien füllen dein Kontingent. Lösche einige oder frag die Verwaltung.",
    910003: "deine Netzadresse ist hier gesperrt.",
    910005: "du hast heute zu viel gemeldet.",
    910007: "diese Datei gibt es nicht.",
  },
);
