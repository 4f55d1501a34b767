import { claimStrings } from "strings/claim";
import { getStrings } from "../../core/i18n/strings";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { contribute } from "../slots/slots";
import { authorsOf } from "./authors";

const Claims = lazy(() => import("./claims").then((module) => module.Claims));

contribute("guild-menu", ({ guild }) => [
  Boolean(authorsOf(guild).data?.length) && {
    label: getStrings(claimStrings).title,
    icon: "person",
    run: () => openDialog((close) => <Claims guild={guild} onClose={close} />),
  },
]);
