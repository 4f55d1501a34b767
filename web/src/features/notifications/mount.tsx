import { notificationWords } from "words/notification";
import { words } from "../../core/i18n/strings";
import { lazily } from "../../ui/boundary";
import { open } from "../../ui/dialog-host";
import { offer } from "../slots/slots";

const Notifications = lazily(() => import("./notifications").then((room) => room.Notifications));

for (const menu of ["guild-menu", "channel-menu"] as const) {
  offer(menu, (place) => [
    {
      label: words(notificationWords).title,
      icon: "bell",
      run: () => open((close) => <Notifications {...place} onClose={close} />),
    },
  ]);
}
