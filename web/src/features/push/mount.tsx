import { subscribe } from "../../core/event-bus";
import { mount } from "../slots/slots";
import { PushSection } from "./section";
import { closeNotifications, hasPush, renew, unsubscribeLocally } from "./subscription";

mount("notifications", PushSection);

/** Nobody has asked for this work, and the next connection repeats it. */
const quietly = (work: Promise<void>) => void work.catch(() => {});

if (hasPush) {
  quietly(renew());
  subscribe({
    READY: () => quietly(renew()),
    LOGGED_OUT: () => quietly(unsubscribeLocally()),
    MESSAGE_ACK: ({ channel_id }: { channel_id: string }) => quietly(closeNotifications(channel_id)),
  });
}
