import { adminEntryWords } from "words/adminEntry";
import { saveSettings } from "../../core/actions";
import { addressOf, placeAt } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { address } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { moderates, openReports, standing } from "./server-status";

declare module "../../core/model/types" {
  interface Settings {
    readonly hidden_announcement?: string;
  }
}

/** The administrators' announcement, until the person hides it on any device. */
export function AnnouncementStrip() {
  const words = useWords(adminEntryWords);
  const announcement = useValue(() => standing().data?.announcement, []);
  const hidden = useValue(() => client.store.settings.get().hidden_announcement, []);
  if (!announcement || announcement.id === hidden) return null;
  return (
    <div className="strip admin-strip">
      <p>
        <b>{words.announcement}</b> <bdi>{announcement.text}</bdi>
      </p>
      <Button kind="quiet" onClick={() => saveSettings({ hidden_announcement: announcement.id })}>
        {words.hide}
      </Button>
    </div>
  );
}

/** The oldest notice that waits for this person. */
export function NoticeStrip() {
  const words = useWords(adminEntryWords);
  const notice = useValue(() => standing().data?.notices?.[0], []);
  if (!notice) return null;
  const reload = () => client.queries.invalidate("admin standing");
  return (
    <div className="strip admin-strip">
      <p>
        <b>{words.notice}</b> <bdi>{notice.text}</bdi>
      </p>
      <Button kind="quiet" onClick={() => client.api.delete(`/users/@me/notices/${notice.id}`).then(reload, reload)}>
        {words.hide}
      </Button>
    </div>
  );
}

/** Tells administrators, and the moderators of the open guild, that reports wait. */
export function ReportsStrip() {
  const words = useWords(adminEntryWords);
  const guild = useValue(() => {
    const place = placeAt(address.get());
    return place.at === "channel" && place.guild && moderates(place.guild) ? place.guild : undefined;
  }, []);
  const inGuild = useValue(() => (guild ? openReports(guild) : 0), [guild]);
  const onServer = useValue(() => (standing().data?.administrator ? openReports() : 0), []);
  if (inGuild + onServer === 0) return null;
  const to = guild && inGuild ? addressOf({ at: "guild-settings", guild, page: "reports" }) : "/admin/reports";
  return (
    <div className="strip">
      <b>{words.waiting(inGuild + onServer)}</b>
      <Link className="button quiet" to={to}>
        {words.look}
      </Link>
    </div>
  );
}
