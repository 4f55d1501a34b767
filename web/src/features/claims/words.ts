import { table } from "../../core/language/words";

export const claimWords = table(
  {
    title: "Imported authors",
    explanation:
      "This community has moved here. Find your former name. Its messages and roles become yours when an administrator confirms it.",
    formerName: "Former name",
    nobody: "No unclaimed author has that name.",
    messages: (count: number): string => (count === 1 ? "1 message" : `${count.toLocaleString("en")} messages`),
    claim: "This is me",
    waiting: "Waiting for an administrator",
    says: (member: string, author: string) => `${member} claims to be ${author}`,
    confirm: "Confirm",
    decline: "Decline",
    withdraw: "Withdraw",
    question: "Is this the same person?",
    effect: (member: string, messages: string) => `${member} becomes the author of ${messages}. This cannot be undone.`,
    roles: (names: string) => `They also get these roles, as far as you may give them: ${names}.`,
    failed: "The claim was not changed",
  },
  {
    title: "Importierte Personen",
    explanation:
      "Diese Community ist hierher umgezogen. Suche deinen früheren Namen. Seine Nachrichten und Rollen gehören dir, sobald ein Admin es bestätigt.",
    formerName: "Früherer Name",
    nobody: "Unter diesem Namen ist niemand mehr offen.",
    messages: (count: number) => (count === 1 ? "1 Nachricht" : `${count.toLocaleString("de")} Nachrichten`),
    claim: "Das bin ich",
    waiting: "Wartet auf einen Admin",
    says: (member: string, author: string) => `${member} gibt an, ${author} zu sein`,
    confirm: "Bestätigen",
    decline: "Ablehnen",
    withdraw: "Zurückziehen",
    question: "Ist das dieselbe Person?",
    effect: (member: string, messages: string) =>
      `${member} übernimmt ${messages}. Das lässt sich nicht rückgängig machen.`,
    roles: (names: string) => `Dazu kommen diese Rollen, soweit du sie vergeben darfst: ${names}.`,
    failed: "Die Anfrage wurde nicht geändert",
  },
);
