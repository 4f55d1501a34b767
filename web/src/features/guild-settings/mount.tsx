import { securityActionsStrings } from "strings/securityActions";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { client } from "../../core/start";
import { Boundary, lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { contribute } from "../slots/slots";

const SecurityActions = lazy(async () => (await import("./safety/security-actions")).SecurityActions);

contribute("guild-menu", ({ guild }) => [
  Boolean(client.store.permissions({ guild }) & Permission.manageGuild) && {
    label: getStrings(securityActionsStrings).title,
    icon: "lock",
    run: () =>
      openDialog((close) => (
        <Boundary>
          <SecurityActions guild={guild} onClose={close} />
        </Boundary>
      )),
  },
]);
