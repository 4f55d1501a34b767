import { table } from "../../core/language/words";

export const guildProfileWords = table(
  {
    title: "Your name and picture here",
    name: "Name in this community",
    nameHint: "Leave it empty to use your usual name.",
    fixedName: "This community does not let you change your name.",
    picture: "Picture in this community",
    save: "Save",
    notSaved: "Nothing was saved",
  },
  {
    title: "Dein Name und Bild hier",
    name: "Name in dieser Gemeinschaft",
    nameHint: "Lass ihn leer, um deinen üblichen Namen zu verwenden.",
    fixedName: "In dieser Gemeinschaft darfst du deinen Namen nicht ändern.",
    picture: "Bild in dieser Gemeinschaft",
    save: "Speichern",
    notSaved: "Nichts wurde gespeichert",
  },
);
