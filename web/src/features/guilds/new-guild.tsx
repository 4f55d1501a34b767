import { useState } from "react";
import { guildWords } from "words/guild";
import { reason } from "../../core/i18n/error-messages";
import type { Guild } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { Way } from "../../ui/option-card";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { inviteIn } from "./invite-link";

/** Make a community, or join one by its invitation. */
export function NewGuild({ step: first = "choose", onClose }: { step?: "make" | "join" | "choose"; onClose(): void }) {
  const words = useWords(guildWords);
  const [step, setStep] = useState(first);
  if (step === "make") return <Make onClose={onClose} onBack={() => setStep("choose")} />;
  if (step === "join") return <Join onClose={onClose} onBack={() => setStep("choose")} />;
  return (
    <Dialog title={words.title} onClose={onClose}>
      <div className="ways">
        <Way icon="add" title={words.make} hint={words.makeHint} onClick={() => setStep("make")} first />
        <Way icon="link" title={words.join} hint={words.linkHint(exampleLink())} onClick={() => setStep("join")} />
      </div>
    </Dialog>
  );
}

function exampleLink(): string {
  return `${location.host}/invite/k7x…`;
}

interface StepProps {
  onClose(): void;
  onBack(): void;
}

function Make({ onClose, onBack }: StepProps) {
  const words = useWords(guildWords);
  const me = client.store.me.get();
  const [name, setName] = useState(me ? words.suggestion(me.global_name || me.username) : "");
  const [error, setError] = useState<string>();
  const [busy, setBusy] = useState(false);
  const make = async () => {
    if (busy) return;
    if ([...name.trim()].length < 2) {
      setError(words.nameMissing);
      return;
    }
    setBusy(true);
    try {
      const guild = await client.api.post<Guild>("/guilds", {
        name: name.trim(),
      });
      onClose();
      go(addressOf({ at: "channel", guild: guild.id }));
    } catch (problem) {
      setError(`${words.notMade}: ${reason(problem)}`);
      setBusy(false);
    }
  };
  return (
    <Dialog title={words.makeTitle} onClose={onClose} onSubmit={make}>
      <Field
        label={words.name}
        hint={words.nameHint}
        error={error}
        value={name}
        onChange={setName}
        maxLength={100}
        autoComplete="off"
        dir="auto"
        data-autofocus
        onFocus={(event) => event.currentTarget.select()}
      />
      <div className="answers">
        <Button kind="plain" onClick={onBack}>
          {words.back}
        </Button>
        <Button submit busy={busy}>
          {words.makeIt}
        </Button>
      </div>
    </Dialog>
  );
}

function Join({ onClose, onBack }: StepProps) {
  const words = useWords(guildWords);
  const [link, setLink] = useState("");
  const [error, setError] = useState<string>();
  const look = () => {
    const code = inviteIn(link);
    if (!code) {
      setError(words.linkWrong);
      return;
    }
    onClose();
    go(addressOf({ at: "invite", code }));
  };
  return (
    <Dialog title={words.join} onClose={onClose} onSubmit={look}>
      <Field
        label={words.link}
        hint={words.linkHint(exampleLink())}
        error={error}
        value={link}
        onChange={setLink}
        autoComplete="off"
        spellCheck={false}
        data-autofocus
      />
      <div className="answers">
        <Button kind="plain" onClick={onBack}>
          {words.back}
        </Button>
        <Button submit>{words.look}</Button>
      </div>
    </Dialog>
  );
}
