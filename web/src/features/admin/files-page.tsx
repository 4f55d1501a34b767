import { useState } from "react";
import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { AskButton } from "../../ui/confirm-button";
import { Field } from "../../ui/field";
import { Link } from "../../ui/link";
import { useWords } from "../../ui/strings";
import { sizeText } from "../files/size";
import { List, Loaded, QuotaRow, Row, when } from "./parts";
import { QuarantineButton, QuarantineList, type StoredFile } from "./quarantine";
import { amount, change, megabyte, useSettled, withQuery } from "./requests";

interface Usage {
  quota_bytes: number | null;
  users: { user_id: string; username: string | null; count: number; bytes: number; quota_bytes: number | null }[];
}

interface Found {
  count: number;
  bytes: number;
  files: (StoredFile & { bytes: number; quarantined: boolean })[];
}

/** Who stores how much, the default quota, and the removal of files. With a user, only their files. */
export function FilesPage({ user }: { user: string }) {
  const words = useWords(adminWords);
  return (
    <div className="sheet">
      {!user && (
        <Loaded<Usage> path="/admin/files/usage?limit=10">
          {(usage) => (
            <>
              <ul className="options">
                <QuotaRow
                  title={words.defaultQuota}
                  bytes={usage.quota_bytes}
                  otherwise={words.noLimit}
                  onSave={(body) => client.api.put("/admin/files/quota", body)}
                />
              </ul>
              <section>
                <h2>{words.usage}</h2>
                <List>
                  {usage.users.map((one) => (
                    <Row
                      key={one.user_id}
                      title={<Link to={`/admin/files/${one.user_id}`}>{one.username ?? one.user_id}</Link>}
                      facts={[
                        words.total({ count: one.count, size: sizeText(one.bytes) }),
                        one.quota_bytes !== null && `${words.quota}: ${sizeText(one.quota_bytes)}`,
                      ]}
                    />
                  ))}
                </List>
              </section>
            </>
          )}
        </Loaded>
      )}
      {!user && <QuarantineList />}
      <CleanUp initialUser={user} />
    </div>
  );
}

function CleanUp({ initialUser }: { initialUser: string }) {
  const words = useWords(adminWords);
  const [user, setUser] = useState(initialUser);
  const [days, setDays] = useState("");
  const [size, setSize] = useState("");
  const [seconds, bytes] = [amount(days, 86_400), amount(size, megabyte)];
  const conditions = { user: user.trim(), older_than_seconds: `${seconds ?? ""}`, larger_than_bytes: `${bytes ?? ""}` };
  const wanted = withQuery("/admin/files", conditions);
  const path = useSettled(wanted);
  const mayRemove = path === wanted && Object.values(conditions).some(Boolean);
  return (
    <section>
      <h2>{words.cleanUp}</h2>
      <div className="admin-fields">
        <Field label={words.user} value={user} onChange={setUser} autoComplete="off" />
        <Field label={words.olderThan} inputMode="decimal" value={days} onChange={setDays} />
        <Field label={words.largerThan} inputMode="decimal" value={size} onChange={setSize} />
      </div>
      {[seconds, bytes].some(Number.isNaN) ? (
        <p role="alert">{words.notNumber}</p>
      ) : (
        <Loaded<Found> path={path}>
          {(found) => (
            <>
              <div className="start-line">
                <p>{words.total({ count: found.count, size: sizeText(found.bytes) })}</p>
                {mayRemove && found.count > 0 && (
                  <Remove
                    label={words.removeAll}
                    subject={words.total({ count: found.count, size: sizeText(found.bytes) })}
                    path={path}
                  />
                )}
              </div>
              <List>
                {found.files.map((file) => (
                  <Row
                    key={file.id}
                    title={file.filename ?? words.privateFile}
                    facts={[
                      file.quarantined && words.quarantined,
                      sizeText(file.bytes),
                      file.username,
                      when(file.created_at),
                    ]}
                  >
                    <QuarantineButton file={file} isThere={file.quarantined} />
                    <Remove
                      label={words.remove}
                      subject={file.filename ?? words.privateFile}
                      path={`/admin/files?file_id=${file.id}`}
                    />
                  </Row>
                ))}
              </List>
            </>
          )}
        </Loaded>
      )}
    </section>
  );
}

function Remove({ label, subject, path }: { label: string; subject: string; path: string }) {
  const words = useWords(adminWords);
  // One request removes a hundred files.
  const remove = async (before = Number.POSITIVE_INFINITY): Promise<void> => {
    const { remaining } = await client.api.delete<{ remaining: number }>(path);
    if (remaining > 0 && remaining < before) await remove(remaining);
  };
  return (
    <AskButton hard icon="delete" label={label} title={`${words.remove}: ${subject}`} onAnswer={() => change(remove)}>
      <p>{words.removeHint}</p>
    </AskButton>
  );
}
