import { claimStrings } from "strings/claim";
import { Avatar } from "../../../ui/avatar";
import { useStrings } from "../../../ui/strings";
import { type Author, nameOf } from "./authors";

/** An imported author, in an element of class `claims-row`. */
export function AuthorLine({ author }: { author: Author }) {
  const t = useStrings(claimStrings);
  return (
    <>
      <Avatar user={author.user} />
      <p dir="auto">
        <b>{nameOf(author)}</b>
        <small>{`${author.name} · ${t.messages(author.message_count)}`}</small>
      </p>
    </>
  );
}
