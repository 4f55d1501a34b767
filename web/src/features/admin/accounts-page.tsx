import { useState } from "react";
import { adminWords } from "words/admin";
import { Field, Select } from "../../ui/field";
import { Link } from "../../ui/link";
import { useWords } from "../../ui/strings";
import { type Account, drawPassword, factsOf } from "./account";
import { Paged, Prompt, Row } from "./parts";
import { useSettled } from "./requests";

/** Finds and makes accounts. */
export function AccountsPage() {
  const words = useWords(adminWords);
  const [text, setText] = useState("");
  const [filter, setFilter] = useState("");
  const query = useSettled(text.trim());
  return (
    <div className="sheet">
      <div className="admin-fields">
        <Field type="search" label={words.findAccount} value={text} onChange={setText} />
        <Select
          label={words.show}
          value={filter}
          onChange={setFilter}
          options={[
            { value: "", label: words.all },
            { value: "active", label: words.active_in_day },
            ...(["people", "bots", "administrators", "locked"] as const).map((value) => ({
              value,
              label: words[value],
            })),
          ]}
        />
        <Prompt
          label={words.newAccount}
          field={words.username}
          answer={words.make}
          onAnswer={(username) => drawPassword("/admin/users", { username })}
        />
      </div>
      <Paged<Account> path="/admin/users" query={{ query, filter }}>
        {(account) => (
          <Row
            key={account.id}
            title={<Link to={`/admin/users/${account.id}`}>{account.username}</Link>}
            facts={factsOf(account)}
          />
        )}
      </Paged>
    </div>
  );
}
