import { useEffect, useState } from "react";
import { claimStrings } from "strings/claim";
import { errorMessage } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { ConfirmButton } from "../../ui/confirm-button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { type Author, authorsOf, type Claim, claimsOf } from "./authors";

const nameOf = (author: Author) => author.user.global_name || author.name;
const pathOf = (guild: Id, author: Author, claimant: string) =>
  `/guilds/${guild}/imported-authors/${author.user.id}/claims/${claimant}`;
const refresh = () => client.queries.invalidate("claims/");

/** Members say which imported author they are, and administrators decide. */
export function Claims({ guild, onClose }: { guild: Id; onClose(): void }) {
  const t = useStrings(claimStrings);
  const [text, setText] = useState("");
  const authors = useValue(() => authorsOf(guild, text.trim()), [guild, text]);
  const claims = useValue(() => claimsOf(guild), [guild]);
  // No event tells of claims.
  useEffect(refresh, []);
  const claim = (author: Author) =>
    tryOrToast(t.failed, () => client.api.put(pathOf(guild, author, "@me")).then(refresh));
  const error = authors.error ?? claims.error;
  return (
    <Dialog title={t.title} className="claims" wide onClose={onClose}>
      <p>{t.explanation}</p>
      {error && <p role="alert">{errorMessage(error)}</p>}
      <ul className="claims-waiting" aria-label={t.waiting} aria-live="polite">
        {claims.data?.map((waiting) => (
          <Waiting key={waiting.user.id} claim={waiting} guild={guild} />
        ))}
      </ul>
      <Field label={t.formerName} value={text} maxLength={100} onChange={setText} data-autofocus />
      {authors.data?.length === 0 && <p>{t.nobody}</p>}
      <ul>
        {authors.data?.map((author) => (
          <li className="claims-row" key={author.user.id}>
            <Avatar user={author.user} />
            <p dir="auto">
              <b>{nameOf(author)}</b>
              <small>{`${author.name} · ${t.messages(author.message_count)}`}</small>
            </p>
            <Button kind="plain" aria-label={`${t.claim}: ${nameOf(author)}`} onClick={() => claim(author)}>
              {t.claim}
            </Button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

function Waiting({ claim: { author, user }, guild }: { claim: Claim; guild: Id }) {
  const t = useStrings(claimStrings);
  const decides = useValue(() => Boolean(client.store.permissions({ guild }) & Permission.administrator), [guild]);
  const roles = useValue(
    () => author.roles.flatMap((id) => client.store.roles(guild).get(id)?.name ?? []).join(", "),
    [author, guild],
  );
  const path = pathOf(guild, author, user.id);
  const confirm = () => tryOrToast(t.failed, () => client.api.post(`${path}/confirm`).then(refresh));
  const drop = () => tryOrToast(t.failed, () => client.api.delete(path).then(refresh));
  return (
    <li className="claims-row">
      <Avatar user={user} />
      <p dir="auto">
        <b>{t.says({ member: user.username, author: `${nameOf(author)} (${author.name})` })}</b>
        <small>{t.waiting}</small>
      </p>
      {decides && (
        <ConfirmButton icon="check" label={t.confirm} title={t.question} onConfirm={confirm}>
          {t.effect({ member: user.username, messages: t.messages(author.message_count) })} {roles && t.roles(roles)}
        </ConfirmButton>
      )}
      <Button kind="plain" onClick={drop}>
        {decides ? t.decline : t.withdraw}
      </Button>
    </li>
  );
}
