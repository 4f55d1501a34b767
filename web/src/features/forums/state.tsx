import { postStrings } from "strings/post";
import type { Channel } from "../../core/model/types";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { isNotice, stateOf } from "./filter";

const looks = {
  needs_reply: "needs-reply",
  waiting: "",
  answered: "answered",
  duplicate: "outlined",
  closed: "outlined",
};

/** Where a post stands in the queue. */
export function StateLabel({ post }: { post: Channel }) {
  const t = useStrings(postStrings);
  const state = stateOf(post);
  if (isNotice(post)) return null;
  return (
    <span className={`post-label ${looks[state]}`} title={state === "closed" ? t.closedHint : undefined}>
      {state === "answered" && <Icon name="check" />}
      {t[state]}
    </span>
  );
}
