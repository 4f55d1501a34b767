import { guildProfileWords } from "words/guildProfile";
import { words } from "../../core/i18n/strings";
import { lazily } from "../../ui/boundary";
import { open } from "../../ui/dialog-host";
import { offer } from "../slots/slots";

const ProfileDialog = lazily(async () => (await import("./dialog")).ProfileDialog);

offer("guild-menu", ({ guild }) => [
  {
    label: words(guildProfileWords).title,
    icon: "person",
    run: () => open((close) => <ProfileDialog guild={guild} onClose={close} />),
  },
]);
