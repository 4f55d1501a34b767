import { useState } from "react";
import { securityWords } from "words/security";
import { settingsWords } from "words/settings";
import { ApiError } from "../../core/api/api";
import type { OwnUser } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useEdit } from "../../ui/form-edits";
import { Link } from "../../ui/link";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { complaints, WithPassword } from "./password-dialog";
import { sendVerification, useMethods, useSecurity } from "./security";

/** The page for the login credentials: user name, e-mail address, password. */
export function AccountPage() {
  const words = useWords(settingsWords);
  const me = useValue(() => client.store.me.get(), []);
  const edit = useEdit("account", { username: me?.username ?? "", email: me?.email ?? "" });
  const [asks, setAsks] = useState<"password" | "save" | "delete" | "archive">();
  const more = useWords(securityWords);
  const passwordTitle = useSecurity().data?.has_password === false ? more.setPassword : words.changePassword;
  if (!me) return null;
  const close = () => setAsks(undefined);
  return (
    <div className="sheet">
      <section>
        <Field
          label={words.userName}
          hint={words.userNameHint}
          value={edit.value.username}
          onChange={(username) => edit.change({ username: username.toLowerCase() })}
          maxLength={32}
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
        />
        <Field
          label={words.email}
          hint={words.emailHint}
          type="email"
          value={edit.value.email}
          onChange={(email) => edit.change({ email })}
          autoComplete="email"
        />
        <div className="start-line">
          <Button disabled={edit.count === 0} onClick={() => setAsks("save")}>
            {words.save}
          </Button>
        </div>
      </section>
      <section>
        <h2>{words.password}</h2>
        <div className="start-line">
          <Button kind="plain" icon="lock" onClick={() => setAsks("password")}>
            {passwordTitle}
          </Button>
        </div>
      </section>
      <section>
        <h2>{more.archive}</h2>
        <p>{more.archiveText}</p>
        <div className="start-line">
          <Button kind="plain" onClick={() => setAsks("archive")}>
            {more.download}
          </Button>
        </div>
      </section>
      <section>
        <h2>{words.deleteAccount}</h2>
        <p>{words.deleteText}</p>
        <div className="start-line">
          <Button kind="plain" icon="delete" onClick={() => setAsks("delete")}>
            {words.deleteAccount}
          </Button>
        </div>
      </section>
      {asks === "save" && <Confirm changes={edit.changes} onDone={edit.undo} onClose={close} />}
      {asks === "password" && <ChangePassword title={passwordTitle} onClose={close} />}
      {asks === "archive" && (
        <WithPassword title={more.archive} answer={more.download} run={download} onClose={close} />
      )}
      {asks === "delete" && <DeleteAccount onClose={close} />}
    </div>
  );
}

async function download(password: string): Promise<void> {
  const { url } = await client.api.post<{ url: string }>("/users/@me/archive", { password });
  Object.assign(document.createElement("a"), { href: url, download: "" }).click();
}

interface ConfirmProps {
  changes: { username?: string; email?: string };
  onDone(): void;
  onClose(): void;
}

function Confirm({ changes, onDone, onClose }: ConfirmProps) {
  const words = useWords(settingsWords);
  const methods = useMethods();
  const save = async (password: string, code?: string) => {
    const email = "email" in changes ? { email: changes.email?.trim() || null } : {};
    const me = await client.api.patch<OwnUser>("/users/@me", { ...changes, ...email, password, code });
    client.foresee("USER_UPDATE", { ...client.store.me.get(), ...me });
    onDone();
    toast(words.saved);
    if (email.email && methods?.email) sendVerification();
  };
  return (
    <WithPassword
      title={words.save}
      answer={words.save}
      secondFactor={"email" in changes}
      run={save}
      onClose={onClose}
    />
  );
}

function ChangePassword({ title, onClose }: { title: string; onClose(): void }) {
  const words = useWords(settingsWords);
  const [fresh, setFresh] = useState("");
  const change = async (password: string, code?: string) => {
    await client.api.patch("/users/@me", { password, new_password: fresh, code });
    toast(words.passwordChanged);
  };
  return (
    <WithPassword
      title={title}
      answer={title}
      label={words.oldPassword}
      secondFactor
      check={() => ([...fresh].length < 8 ? { fresh: words.passwordShort } : undefined)}
      run={change}
      onClose={onClose}
    >
      {(wrong) => (
        <Field
          label={words.newPassword}
          hint={words.newPasswordHint}
          error={wrong.fresh}
          type="password"
          value={fresh}
          onChange={setFresh}
          autoComplete="new-password"
        />
      )}
    </WithPassword>
  );
}

function DeleteAccount({ onClose }: { onClose(): void }) {
  const words = useWords(settingsWords);
  const own = useValue(() => {
    const me = client.store.me.get()?.id;
    return [...client.store.guilds.values()].filter((guild) => guild.owner_id === me);
  }, []);
  const remove = async (password: string) => {
    await client.api.post("/users/@me/delete", { password });
    await client.logOut();
  };
  const complain = (error: unknown) =>
    error instanceof ApiError && error.status === 404
      ? { other: words.noDeletion }
      : complaints(error, { ...words, notSaved: words.notDeleted });
  if (own.length === 0) {
    return (
      <WithPassword
        title={words.deleteAccount}
        answer={words.deleteIt}
        hard
        run={remove}
        text={words.deleteText}
        complain={complain}
        onClose={onClose}
      />
    );
  }
  return (
    <Dialog title={words.deleteAccount} onClose={onClose}>
      <p>{words.deleteOwn}</p>
      <ul>
        {own.map((guild) => (
          <li key={guild.id}>
            <Link to={addressOf({ at: "guild-settings", guild: guild.id, page: "end" })} dir="auto">
              {guild.name}
            </Link>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
