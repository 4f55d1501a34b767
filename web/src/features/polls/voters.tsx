import { useId, useState } from "react";
import { pollWords } from "words/poll";
import { reason } from "../../core/i18n/error-messages";
import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";

const limit = 25;

interface Place {
  path: string;
  guild: Id | undefined;
}

/** The people who chose each answer. */
export function Voters({
  path,
  guild,
  answers,
  onClose,
}: Place & { answers: readonly { id: number; text: string; count: number }[]; onClose(): void }) {
  const words = useWords(pollWords);
  return (
    <Dialog title={words.voters} onClose={onClose}>
      {answers
        .filter(({ count }) => count > 0)
        .map(({ id, text, count }) => (
          <section key={id} className="poll-voters">
            <h3>
              <bdi>{text}</bdi> <small>{words.votes(count)}</small>
            </h3>
            <ul>
              <VotersAfter path={`${path}/answers/${id}`} guild={guild} after="0" />
            </ul>
          </section>
        ))}
    </Dialog>
  );
}

function VotersAfter({ path, guild, after }: Place & { after: Id }) {
  const words = useWords(pollWords);
  const [goesOn, setGoesOn] = useState(false);
  // A key of its own, so that each opening of the dialog asks anew.
  const { data, error } = useQuery(`voters/${useId()}`, (signal) =>
    client.api.get<{ users: User[] }>(path, { after, limit }, signal),
  );
  if (!data) return error && <li>{reason(error)}</li>;
  const last = data.users[limit - 1];
  const name = (user: User) =>
    client.store.users.peek(user.id) ? client.store.nameOf(user.id, guild) : user.global_name || user.username;
  return (
    <>
      {data.users.map((user) => (
        <li key={user.id}>
          <Face user={client.store.faceOf(user, guild)} size="little" />
          <bdi>{name(user)}</bdi>
        </li>
      ))}
      {last && goesOn && <VotersAfter path={path} guild={guild} after={last.id} />}
      {last && !goesOn && (
        <li>
          <Button kind="quiet" onClick={() => setGoesOn(true)}>
            {words.more}
          </Button>
        </li>
      )}
    </>
  );
}
