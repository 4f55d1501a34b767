import { useState } from "react";
import { pushStrings } from "strings/push";
import { ApiError } from "../../core/api/api";
import { errorMessage } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Switch } from "../../ui/field";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { toast, tryOrToast } from "../../ui/toast";
import { fetchPushState, hasPush, subscribeToPush, unsubscribeFromPush } from "./subscription";

/** Switches push on or off for this browser. */
export function PushSection() {
  const t = useStrings(pushStrings);
  const isOn = Boolean(useQuery("push", fetchPushState).data?.endpoint);
  const [pending, setPending] = useState<boolean>();
  const [problem, setProblem] = useState("");
  const choose = async (wanted: boolean) => {
    if (pending !== undefined) return;
    setPending(wanted);
    setProblem("");
    try {
      if (wanted) await client.notifications.requestPermission();
      await (wanted ? subscribeToPush() : unsubscribeFromPush());
      client.queries.set("push", await fetchPushState());
    } catch (error) {
      if (error instanceof ApiError) setProblem(`${t.notDone}: ${errorMessage(error)}`);
      else setProblem(Notification.permission === "granted" ? t.noService : t.denied);
    }
    setPending(undefined);
  };
  const test = () => client.api.post("/users/@me/push/test").then(() => toast(t.sent));
  if (!hasPush) {
    return (
      <section>
        <h2>{t.title}</h2>
        <p>{t.missing}</p>
      </section>
    );
  }
  return (
    <section>
      <h2>{t.title}</h2>
      <div className="options">
        <Switch label={t.label} hint={t.hint} checked={pending ?? isOn} onChange={choose} />
      </div>
      {problem && <p role="alert">{problem}</p>}
      <p>{t.privacy}</p>
      {isOn && (
        <div className="start-line">
          <Button kind="plain" icon="bell" onClick={() => tryOrToast(t.notDone, test)}>
            {t.test}
          </Button>
        </div>
      )}
    </section>
  );
}
