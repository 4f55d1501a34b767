import { previewStrings } from "strings/preview";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { contribute, mount } from "../slots/slots";
import { Previews } from "./previews";
import { confirmRemoval } from "./remove";
import { mayRemoveEmbeds, previewsOf } from "./shown";

mount("message", Previews, ({ message }) => previewsOf(message).length > 0);
contribute("message-menu", ({ message }) => [
  mayRemoveEmbeds(message) && {
    label: getStrings(previewStrings).remove,
    icon: "close",
    run: ({ shiftKey }) => confirmRemoval(message, shiftKey),
  },
]);

const refresh = ({ id, ids = [id] }: { id: Id; ids?: Id[] }) => {
  for (const one of ids) client.queries.invalidate(`linked/${one}`);
};
subscribe({
  MESSAGE_UPDATE: refresh,
  MESSAGE_DELETE: refresh,
  MESSAGE_DELETE_BULK: refresh,
  READY: () => client.queries.invalidate("linked/"),
});
