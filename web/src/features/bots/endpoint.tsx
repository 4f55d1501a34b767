import { type FormEvent, useState } from "react";
import { botWords } from "words/bot";
import { reason } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { type Application, refreshApplications } from "./applications";

/** The address at which a bot takes its interactions by HTTP, and the key that it checks them with. */
export function Endpoint({ application }: { application: Application }) {
  const words = useWords(botWords);
  const [url, setUrl] = useState(application.interactions_endpoint_url ?? "");
  const [error, setError] = useState<string>();
  const [busy, setBusy] = useState(false);
  const save = async (event: FormEvent) => {
    event.preventDefault();
    setBusy(true);
    setError(undefined);
    try {
      await client.api.patch(`/applications/${application.id}`, { interactions_endpoint_url: url.trim() });
      refreshApplications();
      toast(words.endpointSaved);
    } catch (problem) {
      setError(reason(problem));
    }
    setBusy(false);
  };
  return (
    <section>
      <h2>{words.endpoint}</h2>
      <p>{words.endpointText}</p>
      <form className="bot-endpoint" noValidate onSubmit={save}>
        <Field label={words.applicationId} readOnly value={application.id} />
        <Field label={words.publicKey} readOnly value={application.verify_key} />
        <Field label={words.endpointUrl} type="url" error={error} value={url} onChange={setUrl} />
        <div className="start-line">
          <Button kind="plain" submit busy={busy}>
            {words.endpointSave}
          </Button>
        </div>
      </form>
    </section>
  );
}
