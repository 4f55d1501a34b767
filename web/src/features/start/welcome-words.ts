import { table } from "../../core/language/words";

export const welcomeWords = table(
  {
    welcome: (name: string) => `Welcome, ${name}`,
    text: "This place is empty, and yours to fill. How do you want to begin?",
    make: "Make a community",
    makeHint: "For friends, a club, a project: with channels and roles. You can have several.",
    join: "I have an invitation",
    joinHint: "Open the link that you got, or paste it here.",
    friend: "Find a friend",
    friendHint: "Write to somebody whose name you know.",
    settings: "Settings",
  },
  {
    welcome: (name: string) => `Willkommen, ${name}`,
    text: "Hier ist noch nichts. Womit möchtest du anfangen?",
    make: "Eine Gemeinschaft gründen",
    makeHint: "Für Freunde, einen Verein, ein Projekt: mit Kanälen und Rollen. Du kannst mehrere haben.",
    join: "Ich habe eine Einladung",
    joinHint: "Öffne den Link, den du bekommen hast, oder füge ihn hier ein.",
    friend: "Jemanden finden",
    friendHint: "Schreib jemandem, dessen Namen du kennst.",
    settings: "Einstellungen",
  },
);
