import { adminWords } from "words/admin";
import { words } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field } from "../../ui/field";
import { when } from "./parts";

/** An account as administrators see it in lists. */
export interface Account {
  id: string;
  username: string;
  global_name: string | null;
  email: string | null;
  bot: boolean;
  administrator: boolean;
  locked: boolean;
  lock_reason: string | null;
  created_at: string;
  last_seen_at: string | null;
}

export function factsOf(account: Account) {
  const say = words(adminWords);
  return [
    account.locked && say.locked,
    account.lock_reason,
    account.administrator && say.administrator,
    account.bot && say.bot,
    account.global_name,
    account.email,
    account.last_seen_at && say.seen(when(account.last_seen_at)),
  ];
}

/** Makes a request for which the server draws a password, and shows that. */
export async function drawPassword(path: string, body: object): Promise<void> {
  const { username, password } = await client.api.post<Account & { password: string }>(path, body);
  const say = words(adminWords);
  open((close) => (
    <Dialog title={say.passwordOf(username)} isFirm onClose={close}>
      <Field label={say.password} hint={say.passwordOnce} value={password} readOnly />
      <div className="answers">
        <Button icon="copy" onClick={() => copy(password, say.copied)} data-autofocus>
          {say.copy}
        </Button>
      </div>
    </Dialog>
  ));
}
