import { hear } from "../../core/hear";
import { words } from "../../core/language/words";
import { offer } from "../slots/slots";
import { PushPage } from "./push-page";
import { closeNotifications, forget, hasPush, renew } from "./subscription";
import { pushWords } from "./words";

offer("settings", () => [{ id: "push", label: words(pushWords).title, icon: "send", view: () => <PushPage /> }]);

/** Nobody has asked for this work, and the next connection repeats it. */
const quietly = (work: Promise<void>) => void work.catch(() => {});

if (hasPush) {
  quietly(renew());
  hear({
    READY: () => quietly(renew()),
    LOGGED_OUT: () => quietly(forget()),
    MESSAGE_ACK: ({ channel_id }: { channel_id: string }) => quietly(closeNotifications(channel_id)),
  });
}
