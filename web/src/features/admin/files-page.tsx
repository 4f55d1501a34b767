import { useState } from "react";
import { adminStrings } from "strings/admin";
import { client } from "../../core/start";
import { ConfirmButton } from "../../ui/confirm-button";
import { useDebounced } from "../../ui/debounced";
import { Field } from "../../ui/field";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { formatBytes } from "../files/size";
import { formatTimestamp, List, Query, QuotaRow, Row } from "./parts";
import { QuarantineButton, QuarantineList } from "./quarantine";
import { megabyte, mutate, parseAmount, withQuery } from "./requests";

/** Who stores how much, the default quota, and the removal of files. With a user, only their files. */
export function FilesPage({ user }: { user: string }) {
  const t = useStrings(adminStrings);
  return (
    <div className="sheet">
      {!user && (
        <Query path="/admin/files/usage?limit=10">
          {(usage) => (
            <>
              <ul className="options">
                <QuotaRow
                  title={t.defaultQuota}
                  bytes={usage.quota_bytes}
                  otherwise={t.noLimit}
                  onSave={(body) => client.api.put("/admin/files/quota", body)}
                />
              </ul>
              <section>
                <h2>{t.usage}</h2>
                <List>
                  {usage.users.map((one) => (
                    <Row
                      key={one.user_id}
                      title={<Link to={`/admin/files/${one.user_id}`}>{one.username ?? one.user_id}</Link>}
                      facts={[
                        t.total({ count: one.count, size: formatBytes(one.bytes) }),
                        one.quota_bytes !== null && `${t.quota}: ${formatBytes(one.quota_bytes)}`,
                      ]}
                    />
                  ))}
                </List>
              </section>
            </>
          )}
        </Query>
      )}
      {!user && <QuarantineList />}
      <CleanUp initialUser={user} />
    </div>
  );
}

function CleanUp({ initialUser }: { initialUser: string }) {
  const t = useStrings(adminStrings);
  const [user, setUser] = useState(initialUser);
  const [days, setDays] = useState("");
  const [size, setSize] = useState("");
  const [seconds, bytes] = [parseAmount(days, 86_400), parseAmount(size, megabyte)];
  const conditions = { user: user.trim(), older_than_seconds: `${seconds ?? ""}`, larger_than_bytes: `${bytes ?? ""}` };
  const wanted = withQuery("/admin/files", conditions);
  const path = useDebounced(wanted);
  const mayRemove = path === wanted && Object.values(conditions).some(Boolean);
  return (
    <section>
      <h2>{t.cleanUp}</h2>
      <div className="admin-fields">
        <Field label={t.user} value={user} onChange={setUser} />
        <Field label={t.olderThan} inputMode="decimal" value={days} onChange={setDays} />
        <Field label={t.largerThan} inputMode="decimal" value={size} onChange={setSize} />
      </div>
      {[seconds, bytes].some(Number.isNaN) ? (
        <p role="alert">{t.notNumber}</p>
      ) : (
        <Query path={path}>
          {(found) => (
            <>
              <div className="start-line">
                <p>{t.total({ count: found.count, size: formatBytes(found.bytes) })}</p>
                {mayRemove && found.count > 0 && (
                  <Remove
                    label={t.removeAll}
                    subject={t.total({ count: found.count, size: formatBytes(found.bytes) })}
                    path={path}
                  />
                )}
              </div>
              <List>
                {found.files.map((file) => (
                  <Row
                    key={file.id}
                    title={file.filename ?? t.privateFile}
                    facts={[
                      file.quarantined && t.quarantined,
                      formatBytes(file.bytes),
                      file.username,
                      formatTimestamp(file.created_at),
                    ]}
                  >
                    <QuarantineButton file={file} isThere={file.quarantined} />
                    <Remove
                      label={t.remove}
                      subject={file.filename ?? t.privateFile}
                      path={`/admin/files?file_id=${file.id}`}
                    />
                  </Row>
                ))}
              </List>
            </>
          )}
        </Query>
      )}
    </section>
  );
}

function Remove({ label, subject, path }: { label: string; subject: string; path: `/admin/files?${string}` }) {
  const t = useStrings(adminStrings);
  // One request removes a hundred files. Others come of age meanwhile, so one walk may leave some.
  const remove = async (step = path, removed = 0): Promise<void> => {
    const done = await client.api.delete(step);
    if (done.cursor) return remove(`${path}&cursor=${done.cursor}`, removed + done.removed);
    if (!done.remaining) return;
    if (removed + done.removed === 0) throw new RangeError(t.filesRemain);
    return remove();
  };
  return (
    <ConfirmButton
      danger
      icon="delete"
      label={label}
      title={`${t.remove}: ${subject}`}
      onConfirm={() => mutate(remove)}
    >
      <p>{t.removeHint}</p>
    </ConfirmButton>
  );
}
