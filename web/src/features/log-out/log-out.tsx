import { useEffect } from "react";
import { homeRecoveryStrings } from "strings/homeRecovery";
import { settingsStrings } from "strings/settings";
import { unsentStrings } from "strings/unsent";
import { hostOf } from "../../core/account/home-links";
import { expectsLogin, homeError } from "../../core/account/homes";
import { otherServers } from "../../core/account/remotes";
import { getStrings } from "../../core/i18n/strings";
import { isOnlyHere } from "../../core/outbox/draft-text";
import { client } from "../../core/start";
import { ConfirmDialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { tryOrToast } from "../../ui/toast";

/** Somebody who has pressed Log out soon walks away. */
const checkTimeoutMs = 3000;
const answerTimeoutMs = 60_000;

/** The home's origin, if that is the only way back in and does not work now. */
async function failingHome(): Promise<string | undefined> {
  if (otherServers()?.data?.home === null) return undefined;
  const { home } = await client.api.get("/users/@me/home");
  if (!home?.only_login) return undefined;
  if (home.recovery?.current) return home.origin;
  const check = client.api.post("/users/@me/home/confirm").then(() => false, homeError);
  const timeout = new Promise((done) => setTimeout(done, checkTimeoutMs, true));
  return (await Promise.race([check, timeout])) ? home.origin : undefined;
}

function run(): Promise<unknown> {
  expectsLogin.set(false);
  return tryOrToast(getStrings(settingsStrings).notLoggedOut, () => client.logOut());
}

/** Logs out, but asks first if the person would lose what they have written, or might never get in again. */
export async function logOut(): Promise<unknown> {
  const home = await failingHome().catch(() => undefined);
  const { drafts, outbox, store } = client;
  const hasUnsent =
    outbox.size > 0 || drafts.channels().some((id) => isOnlyHere(drafts.get(id), store.sharedDrafts.get(id)));
  if (!home && !hasUnsent) return run();
  return openDialog((close) => <LogOutDialog home={home} hasUnsent={hasUnsent} onClose={close} />);
}

function LogOutDialog({ home, hasUnsent, onClose }: { home: string | undefined; hasUnsent: boolean; onClose(): void }) {
  const t = getStrings(unsentStrings);
  const label = getStrings(settingsStrings).logOut;
  const { lastLogin, lastLoginText } = getStrings(homeRecoveryStrings);
  useEffect(() => {
    // A question that nobody has seen must not leave the account open. Only losing the account would be worse.
    const timer = home ? undefined : setTimeout(run, answerTimeoutMs);
    return () => clearTimeout(timer);
  }, [home]);
  return (
    <ConfirmDialog title={home ? lastLogin : t.title} confirmLabel={label} danger onConfirm={run} onClose={onClose}>
      {hasUnsent && <p>{t.text}</p>}
      <p>{home ? lastLoginText(hostOf(home)) : t.timeout}</p>
    </ConfirmDialog>
  );
}
