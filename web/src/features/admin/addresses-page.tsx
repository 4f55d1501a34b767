import { useState } from "react";
import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { Duration, List, Loaded, Row, when } from "./parts";
import { change, withQuery } from "./requests";

const path = "/admin/address-bans";

/** Network addresses whose requests are refused. */
export function AddressesPage() {
  const words = useWords(adminWords);
  const [address, setAddress] = useState("");
  const [reason, setReason] = useState("");
  const [seconds, setSeconds] = useState<number | null>(604_800);
  return (
    <div className="sheet">
      <form
        className="sheet"
        onSubmit={(event) => {
          event.preventDefault();
          void change(() => client.api.post(path, { address, reason, seconds }).then(() => setAddress("")));
        }}
      >
        <Field
          label={words.address}
          hint={words.addressHint}
          value={address}
          onChange={setAddress}
          autoComplete="off"
          required
        />
        <div className="admin-fields">
          <Field label={words.reason} maxLength={512} value={reason} onChange={setReason} />
          <Duration value={seconds} onChange={setSeconds} />
          <Button submit>{words.ban}</Button>
        </div>
      </form>
      <Loaded<{ bans: { address: string; reason: string; expires_at: string | null }[] }> path={path}>
        {({ bans }) => (
          <List>
            {bans.map((ban) => (
              <Row
                key={ban.address}
                title={ban.address}
                facts={[ban.reason, ban.expires_at && words.until(when(ban.expires_at))]}
              >
                <Button
                  kind="plain"
                  aria-label={`${words.unban}: ${ban.address}`}
                  onClick={() => change(() => client.api.delete(withQuery(path, { address: ban.address })))}
                >
                  {words.unban}
                </Button>
              </Row>
            ))}
          </List>
        )}
      </Loaded>
    </div>
  );
}
