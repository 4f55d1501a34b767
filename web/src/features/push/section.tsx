import { useState } from "react";
import { pushWords } from "words/push";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Switch } from "../../ui/field";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { attempt, toast } from "../../ui/toast";
import { askServer, hasPush, subscribe, unsubscribe } from "./subscription";

/** Switches push on or off for this browser. */
export function PushSection() {
  const words = useWords(pushWords);
  const isOn = Boolean(useQuery("push", askServer).data?.endpoint);
  const [pending, setPending] = useState<boolean>();
  const [problem, setProblem] = useState("");
  const choose = async (wanted: boolean) => {
    if (pending !== undefined) return;
    setPending(wanted);
    setProblem("");
    try {
      if (wanted) await client.notices.ask();
      await (wanted ? subscribe() : unsubscribe());
      client.queries.set("push", await askServer());
    } catch (error) {
      if (error instanceof ApiError) setProblem(`${words.notDone}: ${reason(error)}`);
      else setProblem(Notification.permission === "granted" ? words.noService : words.denied);
    }
    setPending(undefined);
  };
  const test = () => client.api.post("/users/@me/push/test").then(() => toast(words.sent));
  if (!hasPush) {
    return (
      <section>
        <h2>{words.title}</h2>
        <p>{words.missing}</p>
      </section>
    );
  }
  return (
    <section>
      <h2>{words.title}</h2>
      <div className="options">
        <Switch label={words.label} hint={words.hint} checked={pending ?? isOn} onChange={choose} />
      </div>
      {problem && <p role="alert">{problem}</p>}
      <p>{words.privacy}</p>
      {isOn && (
        <div className="start-line">
          <Button kind="plain" icon="bell" onClick={() => attempt(words.notDone, test)}>
            {words.test}
          </Button>
        </div>
      )}
    </section>
  );
}
