import { guildProfileStrings } from "strings/guildProfile";
import { getStrings } from "../../core/i18n/strings";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { contribute } from "../slots/slots";

const ProfileDialog = lazy(async () => (await import("./dialog")).ProfileDialog);

contribute("guild-menu", ({ guild }) => [
  {
    label: getStrings(guildProfileStrings).title,
    icon: "person",
    run: () => openDialog((close) => <ProfileDialog guild={guild} onClose={close} />),
  },
]);
