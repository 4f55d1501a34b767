import { table } from "../../core/language/words";

export const notificationWords = table(
  {
    title: "Notifications",
    of: (name: string) => `Notifications: ${name}`,
    level: "Notify me of",
    inherited: "The default",
    inheritedHint: "As the channel, category or community around it.",
    all: "All messages",
    mentions: "Mentions only",
    nothing: "Nothing",
    mute: "Mute",
    notMuted: "Not muted",
    during: (minutes: number) =>
      `For ${minutes < 60 ? `${minutes} minutes` : minutes === 60 ? "1 hour" : `${minutes / 60} hours`}`,
    until: (time: string) => `Until ${time}`,
    always: "Until I turn it back on",
    noEveryone: "Ignore @everyone and @here",
    noRoles: "Ignore mentions of my roles",
    notKept: "The setting was not saved",
  },
  {
    title: "Benachrichtigungen",
    of: (name: string) => `Benachrichtigungen: ${name}`,
    level: "Benachrichtige mich bei",
    inherited: "Der Voreinstellung",
    inheritedHint: "Wie der Kanal, die Kategorie oder die Gemeinschaft darüber.",
    all: "Allen Nachrichten",
    mentions: "Erwähnungen",
    nothing: "Nichts",
    mute: "Stummschalten",
    notMuted: "Nicht stumm",
    during: (minutes: number) =>
      `Für ${minutes < 60 ? `${minutes} Minuten` : minutes === 60 ? "1 Stunde" : `${minutes / 60} Stunden`}`,
    until: (time: string) => `Bis ${time}`,
    always: "Bis ich es wieder einschalte",
    noEveryone: "@everyone und @here übergehen",
    noRoles: "Erwähnungen meiner Rollen übergehen",
    notKept: "Die Einstellung wurde nicht gespeichert",
  },
);
