import { callNoticeStrings } from "strings/callNotice";
import { getStrings } from "./i18n/strings";

// What the page and the service worker share about a call's notification.

/** A ring has a tag of its own, so that a message does not replace it. */
export const callTag = (channel: string): string => `call ${channel}`;

export const callWords = () => getStrings(callNoticeStrings);

/** The page sends this to the worker, which replies with `{ answered: CHANNEL }` if the person has just pressed Answer. */
export const answeredQuestion = "answered?";
