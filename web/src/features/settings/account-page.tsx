import { type ReactNode, useState } from "react";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/language/reasons";
import type { OwnUser } from "../../core/model/types";
import { addressOf } from "../../core/places";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { useEdit } from "../../ui/edit";
import { Field } from "../../ui/field";
import { Link } from "../../ui/link";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useWords } from "../../ui/words";
import { settingsWords } from "./words";

/** The page for the login credentials: user name, e-mail address, password. */
export function AccountPage() {
  const words = useWords(settingsWords);
  const me = useValue(() => client.store.me.get(), []);
  const edit = useEdit("account", { username: me?.username ?? "", email: me?.email ?? "" });
  const [asks, setAsks] = useState<"password" | "save" | "delete">();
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
            {words.changePassword}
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
      {asks === "password" && <ChangePassword onClose={close} />}
      {asks === "delete" && <DeleteAccount onClose={close} />}
    </div>
  );
}

interface Complaints {
  password?: string;
  fresh?: string;
  other?: string;
}

/** Returns the errors of a form whose password the server checks. */
function complaints(
  error: unknown,
  words: { passwordWrong: string; userNameTaken: string; notSaved: string },
): Complaints {
  const fields = error instanceof ApiError ? error.fields : {};
  if (fields.password) return { password: words.passwordWrong };
  if (fields.new_password) return { fresh: fields.new_password.message };
  if (fields.username) return { other: words.userNameTaken };
  return { other: `${words.notSaved}: ${reason(error)}` };
}

interface WithPasswordProps {
  title: string;
  /** The button's label. */
  answer: string;
  hard?: boolean;
  /** The explanation of the action's effect. */
  text?: string;
  /** The label of the password field. */
  label?: string;
  /** Checks what else there is to fill in; answers what is wrong with it. */
  check?: () => Complaints | undefined;
  run(password: string): Promise<void>;
  /** Says why it failed, where that is not what `complaints` tells. */
  complain?: (error: unknown) => Complaints | undefined;
  onClose(): void;
  children?: (wrong: Complaints) => ReactNode;
}

/** A question that only somebody who knows the password can answer. It stays open, and says why, when the server refuses. */
function WithPassword(props: WithPasswordProps) {
  const { title, answer, hard, text, label, check, run, complain, onClose, children } = props;
  const words = useWords(settingsWords);
  const [password, setPassword] = useState("");
  const [wrong, setWrong] = useState<Complaints>({});
  const [busy, setBusy] = useState(false);
  const submit = async () => {
    const found = check?.();
    setWrong(found ?? {});
    if (found || busy) return;
    setBusy(true);
    try {
      await run(password);
      onClose();
    } catch (error) {
      setWrong(complain?.(error) ?? complaints(error, words));
      setBusy(false);
    }
  };
  return (
    <Dialog title={title} onClose={onClose} onSubmit={submit}>
      {text && <p>{text}</p>}
      <Field
        label={label ?? words.password}
        hint={words.passwordHint}
        error={wrong.password}
        type="password"
        value={password}
        onChange={setPassword}
        autoComplete="current-password"
        data-autofocus
      />
      {children?.(wrong)}
      {wrong.other && <p role="alert">{wrong.other}</p>}
      <div className="answers">
        <Button kind={hard ? "hard" : "main"} submit busy={busy}>
          {answer}
        </Button>
      </div>
    </Dialog>
  );
}

interface ConfirmProps {
  changes: { username?: string; email?: string };
  onDone(): void;
  onClose(): void;
}

function Confirm({ changes, onDone, onClose }: ConfirmProps) {
  const words = useWords(settingsWords);
  const save = async (password: string) => {
    const email = "email" in changes ? { email: changes.email?.trim() || null } : {};
    const me = await client.api.patch<OwnUser>("/users/@me", { ...changes, ...email, password });
    client.foresee("USER_UPDATE", { ...client.store.me.get(), ...me });
    onDone();
    toast(words.saved);
  };
  return <WithPassword title={words.save} answer={words.save} run={save} onClose={onClose} />;
}

function ChangePassword({ onClose }: { onClose(): void }) {
  const words = useWords(settingsWords);
  const [fresh, setFresh] = useState("");
  const change = async (password: string) => {
    await client.api.patch("/users/@me", { password, new_password: fresh });
    toast(words.passwordChanged);
  };
  return (
    <WithPassword
      title={words.changePassword}
      answer={words.changePassword}
      label={words.oldPassword}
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
