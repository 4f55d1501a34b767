import { securityActionsStrings } from "strings/securityActions";
import type { Id } from "../../../core/model/types";
import { parseRoute, routePath } from "../../../core/routes";
import { Button } from "../../../ui/button";
import { Link } from "../../../ui/link";
import { currentPath } from "../../../ui/router";
import { useStrings } from "../../../ui/strings";
import { useValue } from "../../../ui/value";
import { mayLockDown, openSecurityActions, useRestrictions } from "./lockdown";

/** Reminds the open community's moderators of a lockdown or a pause. */
export function LockdownBanner() {
  const guild = useValue(() => {
    const route = parseRoute(currentPath.get());
    return route.at === "channel" && route.guild && mayLockDown(route.guild) ? route.guild : undefined;
  }, []);
  return guild ? <Restrictions guild={guild} /> : null;
}

function Restrictions({ guild }: { guild: Id }) {
  const t = useStrings(securityActionsStrings);
  const restrictions = useRestrictions(guild);
  if (restrictions.length === 0) return null;
  return (
    <div className="strip">
      <b>{restrictions.join(" ")}</b>
      <Link className="button quiet" to={routePath({ at: "guild-settings", guild, page: "members", item: "recent" })}>
        {t.review}
      </Link>
      <Button kind="quiet" onClick={() => openSecurityActions(guild)}>
        {t.change}
      </Button>
    </div>
  );
}
