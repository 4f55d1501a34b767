import { previewStrings } from "strings/preview";
import { getStrings } from "../../core/i18n/strings";
import { contribute, mount } from "../slots/slots";
import { Previews } from "./previews";
import { confirmRemoval } from "./remove";
import { mayRemoveEmbeds, previewsOf } from "./shown";

mount("message", Previews, ({ message }) => previewsOf(message).length > 0);
contribute("message-menu", ({ message }) => [
  mayRemoveEmbeds(message) && {
    label: getStrings(previewStrings).remove,
    icon: "close",
    rare: true,
    run: ({ shiftKey }) => confirmRemoval(message, shiftKey),
  },
]);
