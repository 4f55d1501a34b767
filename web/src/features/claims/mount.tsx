import { claimWords } from "words/claim";
import { words } from "../../core/i18n/strings";
import { lazily } from "../../ui/boundary";
import { open } from "../../ui/dialog-host";
import { offer } from "../slots/slots";
import { authorsOf } from "./authors";

const Claims = lazily(() => import("./claims").then((room) => room.Claims));

offer("guild-menu", ({ guild }) => [
  Boolean(authorsOf(guild).data?.length) && {
    label: words(claimWords).title,
    icon: "person",
    run: () => open((close) => <Claims guild={guild} onClose={close} />),
  },
]);
