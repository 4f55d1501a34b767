import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { useWords } from "../../ui/strings";
import { Paged, Prompt, Row, when } from "./parts";
import { change } from "./requests";

export interface StoredFile {
  id: string;
  filename: string | null;
  username: string | null;
  created_at: string;
}

/** Takes an id, or a link, which ends in the file's id and name. */
const pathOf = (file: string) => `/admin/quarantine/${encodeURIComponent(file.split("/").at(-2) ?? file)}`;

/** Puts a file into quarantine, or releases one that is there. */
export function QuarantineButton({ file, isThere }: { file: StoredFile; isThere: boolean }) {
  const words = useWords(adminWords);
  const [name, path] = [file.filename ?? file.id, pathOf(file.id)];
  return isThere ? (
    <Button kind="plain" aria-label={`${words.release}: ${name}`} onClick={() => change(() => client.api.delete(path))}>
      {words.release}
    </Button>
  ) : (
    <Prompt
      label={words.quarantine}
      subject={name}
      field={words.reason}
      hint={words.quarantineHint}
      onAnswer={(reason) => client.api.put(path, { reason })}
    />
  );
}

export function QuarantineList() {
  const words = useWords(adminWords);
  return (
    <section>
      <h2>{words.quarantined}</h2>
      <div className="start-line">
        <Prompt
          label={words.quarantineByLink}
          field={words.fileLink}
          hint={words.quarantineHint}
          answer={words.quarantine}
          onAnswer={(link) => client.api.put(pathOf(link), {})}
        />
      </div>
      <Paged<StoredFile & { reason: string }> path="/admin/quarantine" list="files">
        {(file) => (
          <Row
            key={file.id}
            title={file.filename ?? file.id}
            facts={[file.username, when(file.created_at), file.reason]}
          >
            <QuarantineButton file={file} isThere />
          </Row>
        )}
      </Paged>
    </section>
  );
}
