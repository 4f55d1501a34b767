import { claimWords } from "words/claim";
import { words } from "../../core/language/words";
import { open } from "../../ui/over";
import { lazily } from "../../ui/part";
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
