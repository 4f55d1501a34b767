import { guildProfileWords } from "words/guildProfile";
import { words } from "../../core/language/words";
import { open } from "../../ui/over";
import { lazily } from "../../ui/part";
import { offer } from "../slots/slots";

const ProfileDialog = lazily(async () => (await import("./dialog")).ProfileDialog);

offer("guild-menu", ({ guild }) => [
  {
    label: words(guildProfileWords).title,
    icon: "person",
    run: () => open((close) => <ProfileDialog guild={guild} onClose={close} />),
  },
]);
