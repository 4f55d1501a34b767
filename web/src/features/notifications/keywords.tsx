import { useState } from "react";
import { keywordStrings } from "strings/keyword";
import { saveSettings } from "../../core/actions";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Field } from "../../ui/field";
import { Form } from "../../ui/form";
import { Chips } from "../../ui/list-editor";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";

const limit = 50;
const maxLength = 100;

const saved = () => client.store.settings.get().notification_keywords ?? [];

/** The words that notify like a mention. Each change is saved at once. */
export function KeywordSection() {
  const t = useStrings(keywordStrings);
  const keywords = useValue(saved, []);
  const [text, setText] = useState("");
  const isFull = keywords.length >= limit;
  const save = (change: (list: readonly string[]) => string[]) =>
    tryOrToast(t.notSaved, () => saveSettings({ notification_keywords: change(saved()) }));
  const add = async () => {
    const keyword = text.trim();
    if (!keyword || isFull) return;
    const isOther = (one: string) => one.toLowerCase() !== keyword.toLowerCase();
    // The person may have begun the next one meanwhile.
    if (await save((list) => [...list.filter(isOther), keyword])) setText((now) => (now === text ? "" : now));
  };
  return (
    <section className="keywords">
      <h2>{t.title}</h2>
      <p>{t.hint}</p>
      <Form onSubmit={add}>
        <Field label={t.label} value={text} maxLength={maxLength} isVerbatim onChange={setText} />
        <Button kind="plain" submit disabled={isFull}>
          {t.add}
        </Button>
      </Form>
      {isFull && <output>{t.full(limit)}</output>}
      <Chips
        values={keywords}
        nameOf={(keyword) => keyword}
        onChange={(kept) => save((list) => list.filter((one) => kept.includes(one) || !keywords.includes(one)))}
      />
    </section>
  );
}
