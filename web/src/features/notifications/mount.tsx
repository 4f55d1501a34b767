import { notificationStrings } from "strings/notification";
import { getStrings } from "../../core/i18n/strings";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { contribute, mount } from "../slots/slots";
import { announceMentions } from "./announce-mentions";

const NotificationsDialog = lazy(() => import("./notifications").then((module) => module.NotificationsDialog));
const KeywordSection = lazy(async () => (await import("./keywords")).KeywordSection);
const QuietHoursSection = lazy(async () => (await import("./quiet-hours")).QuietHoursSection);

mount("notifications-end", KeywordSection);
mount("notifications-end", QuietHoursSection);

for (const menu of ["guild-menu", "channel-menu"] as const) {
  contribute(menu, (place) => [
    {
      label: getStrings(notificationStrings).title,
      icon: "bell",
      run: () => openDialog((close) => <NotificationsDialog {...place} onClose={close} />),
    },
  ]);
}
announceMentions();
