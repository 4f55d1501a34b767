import { newMemberStrings } from "strings/newMember";
import { newMemberMenuStrings } from "strings/newMemberMenu";
import { isGuest } from "../../core/model/guests";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { openDialog } from "../../ui/dialog-host";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { ChannelsAndRoles } from "./channels-and-roles";
import { isOn, waitingApplications } from "./queries";
import { openRules } from "./rules";
import { ownMember } from "./steps";

/** The rows above a guild's channels. */
export function SidebarLinks({ guild }: { guild: Id }) {
  const t = useStrings(newMemberStrings);
  const isPending = useValue(() => ownMember(guild)?.pending, [guild]);
  const asGuest = useValue(() => isGuest(ownMember(guild)), [guild]);
  const hasOnboarding = useValue(() => isOn(guild, "onboarding"), [guild]);
  const reviews = useValue(
    () => isOn(guild, "approval") && Boolean(client.store.permissions({ guild }) & Permission.kickMembers),
    [guild],
  );
  const customize = () => openDialog((close) => <ChannelsAndRoles guild={guild} onClose={close} />);
  return (
    <>
      {asGuest && <p className="guest-note">{t.guest}</p>}
      {isPending && (
        <button type="button" className="channel unread" onClick={() => openRules(guild)}>
          <Icon name="check" />
          <span className="name">{t.acceptRules}</span>
        </button>
      )}
      {hasOnboarding && (
        <button type="button" className="channel" onClick={customize}>
          <Icon name="search" />
          <span className="name">{t.channelsAndRoles}</span>
        </button>
      )}
      {reviews && <Queue guild={guild} />}
    </>
  );
}

function Queue({ guild }: { guild: Id }) {
  const t = useStrings(newMemberMenuStrings);
  const total = useValue(() => waitingApplications(guild), [guild]);
  return (
    <Link className="channel" to={routePath({ at: "guild-settings", guild, page: "applications" })}>
      <Icon name="personAdd" />
      <span className="name">{t.applications}</span>
      {Boolean(total) && <span className="count">{total}</span>}
    </Link>
  );
}
