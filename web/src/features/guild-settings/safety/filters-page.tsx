import { safetyWords } from "words/safety";
import { reason } from "../../../core/i18n/error-messages";
import type { Id } from "../../../core/model/types";
import { client } from "../../../core/start";
import { Button, Tool } from "../../../ui/button";
import { AskButton } from "../../../ui/confirm-button";
import { open } from "../../../ui/dialog-host";
import { useQuery } from "../../../ui/query";
import { useWords } from "../../../ui/strings";
import { attempt } from "../../../ui/toast";
import type { Rule } from "./rule";
import { RuleDialog } from "./rule-dialog";

/** The community's filters for words, links and mentions. */
export function FiltersPage({ guild }: { guild: Id }) {
  const words = useWords(safetyWords);
  const path = `/guilds/${guild}/auto-moderation/rules`;
  const { data, error } = useQuery(path, (signal) => client.api.get<Rule[]>(path, {}, signal), 0);
  const edit = (rule: Partial<Rule>) =>
    open((close) => <RuleDialog guild={guild} path={path} rule={rule} onClose={close} />);
  const remove = (rule: Rule) =>
    attempt(words.notSaved, async () => {
      await client.api.delete(`${path}/${rule.id}`);
      client.queries.invalidate(path);
    });
  const count = (trigger: number) => data?.filter((rule) => rule.trigger_type === trigger).length ?? 0;
  return (
    <div className="sheet">
      <p>{words.filtersText}</p>
      {error && !data && <p role="alert">{`${words.loadFailed}: ${reason(error)}`}</p>}
      {data && data.length > 0 && (
        <ul className="options">
          {data.map((rule) => (
            <li className="option" key={rule.id}>
              <span dir="auto">
                <b>{rule.name}</b>
                <small>{rule.enabled ? words.on : words.off}</small>
              </span>
              <Tool icon="edit" label={words.edit(rule.name)} onClick={() => edit(rule)} />
              <AskButton
                icon="delete"
                label={words.delete}
                title={words.deleteTitle(rule.name)}
                hard
                onAnswer={() => remove(rule)}
              >
                <p>{words.deleteText}</p>
              </AskButton>
            </li>
          ))}
        </ul>
      )}
      <div className="start-line">
        <Button icon="add" disabled={count(1) >= 6} onClick={() => edit({ trigger_type: 1 })}>
          {words.newWords}
        </Button>
        <Button kind="plain" icon="mention" disabled={count(5) >= 1} onClick={() => edit({ trigger_type: 5 })}>
          {words.newMentions}
        </Button>
      </div>
    </div>
  );
}
