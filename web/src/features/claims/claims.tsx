import { useEffect, useState } from "react";
import { claimWords } from "words/claim";
import { reason } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { AskButton } from "../../ui/confirm-button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { type Author, authorsOf, type Claim, claimsOf } from "./authors";

const nameOf = (author: Author) => author.user.global_name || author.name;
const pathOf = (guild: Id, author: Author, claimant: string) =>
  `/guilds/${guild}/imported-authors/${author.user.id}/claims/${claimant}`;
const refresh = () => client.queries.invalidate("claims/");

/** Members say which imported author they are, and administrators decide. */
export function Claims({ guild, onClose }: { guild: Id; onClose(): void }) {
  const words = useWords(claimWords);
  const [text, setText] = useState("");
  const authors = useValue(() => authorsOf(guild, text.trim()), [guild, text]);
  const claims = useValue(() => claimsOf(guild), [guild]);
  // No event tells of claims.
  useEffect(refresh, []);
  const claim = (author: Author) =>
    attempt(words.failed, () => client.api.put(pathOf(guild, author, "@me")).then(refresh));
  const error = authors.error ?? claims.error;
  return (
    <Dialog title={words.title} className="claims" wide onClose={onClose}>
      <p>{words.explanation}</p>
      {error && <p role="alert">{reason(error)}</p>}
      <ul className="claims-waiting" aria-label={words.waiting} aria-live="polite">
        {claims.data?.map((waiting) => (
          <Waiting key={waiting.user.id} claim={waiting} guild={guild} />
        ))}
      </ul>
      <Field label={words.formerName} value={text} maxLength={100} onChange={setText} data-autofocus />
      {authors.data?.length === 0 && <p>{words.nobody}</p>}
      <ul>
        {authors.data?.map((author) => (
          <li className="claims-row" key={author.user.id}>
            <Face user={author.user} />
            <p dir="auto">
              <b>{nameOf(author)}</b>
              <small>{`${author.name} · ${words.messages(author.message_count)}`}</small>
            </p>
            <Button kind="plain" aria-label={`${words.claim}: ${nameOf(author)}`} onClick={() => claim(author)}>
              {words.claim}
            </Button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

function Waiting({ claim: { author, user }, guild }: { claim: Claim; guild: Id }) {
  const words = useWords(claimWords);
  const decides = useValue(() => Boolean(client.store.permissions({ guild }) & Permission.administrator), [guild]);
  const roles = useValue(
    () => author.roles.flatMap((id) => client.store.roles(guild).get(id)?.name ?? []).join(", "),
    [author, guild],
  );
  const path = pathOf(guild, author, user.id);
  const confirm = () => attempt(words.failed, () => client.api.post(`${path}/confirm`).then(refresh));
  const drop = () => attempt(words.failed, () => client.api.delete(path).then(refresh));
  return (
    <li className="claims-row">
      <Face user={user} />
      <p dir="auto">
        <b>{words.says({ member: user.username, author: `${nameOf(author)} (${author.name})` })}</b>
        <small>{words.waiting}</small>
      </p>
      {decides && (
        <AskButton icon="check" label={words.confirm} title={words.question} onAnswer={confirm}>
          {words.effect({ member: user.username, messages: words.messages(author.message_count) })}{" "}
          {roles && words.roles(roles)}
        </AskButton>
      )}
      <Button kind="plain" onClick={drop}>
        {decides ? words.decline : words.withdraw}
      </Button>
    </li>
  );
}
