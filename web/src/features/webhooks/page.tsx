import { webhookWords } from "words/webhook";
import { reason } from "../../core/i18n/error-messages";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button, Tool } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { WebhookForm } from "./form";
import { faceOf, type Webhook } from "./webhook";

/** A community's webhooks. The list follows WEBHOOKS_UPDATE. */
export function WebhooksPage({ guild }: { guild: Id }) {
  const words = useWords(webhookWords);
  const { data, error } = useQuery(`webhooks/${guild}`, (signal) =>
    client.api.get<Webhook[]>(`/guilds/${guild}/webhooks`, {}, signal),
  );
  const edit = (webhook?: Webhook) => open((close) => <WebhookForm guild={guild} webhook={webhook} onClose={close} />);
  return (
    <div className="sheet">
      <p>{words.about}</p>
      <div className="start-line">
        <Button icon="add" onClick={() => edit()}>
          {words.make}
        </Button>
      </div>
      {error && !data && <p role="alert">{`${words.notLoaded}: ${reason(error)}`}</p>}
      {data?.length === 0 && <p>{words.none}</p>}
      {data && data.length > 0 && (
        <ul className="options">
          {data.map((webhook) => (
            <Entry key={webhook.id} webhook={webhook} onEdit={() => edit(webhook)} />
          ))}
        </ul>
      )}
    </div>
  );
}

function Entry({ webhook, onEdit }: { webhook: Webhook; onEdit(): void }) {
  const words = useWords(webhookWords);
  const { id, name, url, user } = webhook;
  const channel = useValue(() => client.store.channels.get(webhook.channel_id)?.name, [webhook.channel_id]);
  const remove = () =>
    open((close) => (
      <Ask
        title={words.remove(name)}
        answer={words.removeAnswer}
        hard
        onClose={close}
        onAnswer={() => attempt(words.notRemoved, () => client.api.delete(`/webhooks/${id}`))}
      >
        <p>{words.removeText}</p>
      </Ask>
    ));
  return (
    <li className="option">
      <Face user={faceOf(webhook)} />
      <span dir="auto">
        <b>{name}</b>
        <small>
          #{channel} · {words.madeBy(user.global_name || user.username)}
        </small>
      </span>
      <Tool icon="copy" label={words.copy(name)} onClick={() => copy(url, words.copied)} />
      <Tool icon="edit" label={words.edit(name)} onClick={onEdit} />
      <Tool icon="delete" label={words.remove(name)} onClick={remove} />
    </li>
  );
}
