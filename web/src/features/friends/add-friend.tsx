import { useState } from "react";
import { friendWords } from "words/friend";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Field } from "../../ui/field";
import { Said } from "../../ui/live-region";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** Asks somebody by name, whom one shares nothing with yet. */
export function AddFriend() {
  const words = useWords(friendWords);
  const own = useValue(() => client.store.me.get()?.username ?? "", []);
  const [name, setName] = useState("");
  const [error, setError] = useState<string>();
  const [asked, setAsked] = useState<string>();
  const [busy, setBusy] = useState(false);
  const ask = async () => {
    const username = name.trim().replace(/^@/, "").toLowerCase();
    setAsked(undefined);
    setError(username ? undefined : words.nameMissing);
    if (!username || busy) return;
    setBusy(true);
    try {
      await client.api.post("/users/@me/relationships", { username });
      setAsked(username);
      setName("");
    } catch (problem) {
      const code = problem instanceof ApiError ? problem.code : 0;
      if (code === 80004 || code === 10013 || code === 50035) setError(words.nobody(username));
      else if (code === 80000 || code === 80001) setError(words.closed(username));
      else if (code === 80003) setError(words.oneself);
      else setError(`${words.failed}: ${reason(problem)}`);
    } finally {
      setBusy(false);
    }
  };
  return (
    <form
      className="add-friend"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        ask();
      }}
    >
      <Field
        label={words.name}
        hint={words.addHint}
        error={error}
        value={name}
        onChange={setName}
        maxLength={33}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <Button submit busy={busy}>
        {words.ask}
      </Button>
      <Said>{asked && words.asked(asked)}</Said>
      <p>
        {words.yours}{" "}
        <button type="button" className="own-name" onClick={() => copy(own, words.copied)}>
          @{own}
        </button>
      </p>
    </form>
  );
}
