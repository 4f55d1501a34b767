import { adminEntryWords } from "words/adminEntry";
import { adminReasonsWords } from "words/adminReasons";
import { hear } from "../../core/event-bus";
import { explain } from "../../core/i18n/error-messages";
import { words } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { lazily } from "../../ui/boundary";
import { Button } from "../../ui/button";
import { open } from "../../ui/dialog-host";
import { go } from "../../ui/router";
import { mount, offer } from "../slots/slots";
import { AnnouncementStrip, NoticeStrip, ReportsStrip } from "./banners";
import { moderates, type Standing, standing } from "./server-status";

const Administration = lazily(() => import("./lazy").then((all) => all.Administration));
const ReportDialog = lazily(() => import("./lazy").then((all) => all.ReportDialog));
const ReportsPage = lazily(() => import("./lazy").then((all) => all.ReportsPage));

const isOther = (user: string) => user !== client.store.me.get()?.id;

explain(adminReasonsWords);
hear({
  READY: () => client.queries.invalidate("admin"),
  REPORT_UPDATE: () => client.queries.invalidate("admin"),
  ANNOUNCEMENT_UPDATE(news: Partial<Standing>) {
    const known = standing().data;
    if (known) client.queries.set("admin standing", { ...known, ...news });
    else client.queries.invalidate("admin standing");
  },
});

mount("strip", AnnouncementStrip);
mount("strip", NoticeStrip);
mount("strip", ReportsStrip);
mount("screen", Administration, ({ address }) => /^\/admin(\/|$)/.test(address));
mount(
  "person",
  ({ user, guild, onClose }) => (
    <Button
      kind="quiet"
      icon="flag"
      onClick={() => {
        onClose();
        open((close) => <ReportDialog about={`/users/${user}`} guild={guild} onClose={close} />);
      }}
    >
      {words(adminEntryWords).report}
    </Button>
  ),
  ({ user }) => isOther(user),
);

offer("own-menu", () => [
  standing().data?.administrator && {
    label: words(adminEntryWords).administration,
    icon: "shield",
    run: () => go("/admin"),
  },
]);
offer("message-menu", ({ message, guild }) => [
  isOther(message.author.id) && {
    label: words(adminEntryWords).report,
    icon: "flag",
    run: () =>
      open((close) => (
        <ReportDialog about={`/channels/${message.channel_id}/messages/${message.id}`} guild={guild} onClose={close} />
      )),
  },
]);
offer("guild-settings", ({ guild }) => [
  moderates(guild) && {
    id: "reports",
    label: words(adminEntryWords).reports,
    icon: "flag",
    view: () => <ReportsPage guild={guild} />,
  },
]);
