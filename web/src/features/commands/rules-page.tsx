import { useState } from "react";
import { commandWords } from "words/command";
import { reason } from "../../core/i18n/error-messages";
import { ChannelType, type Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Tool } from "../../ui/button";
import { Select, Switch } from "../../ui/field";
import { Unsaved, useEdit } from "../../ui/form-edits";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { nameOf } from "./entries";
import { labelOf, MenuField } from "./menu-field";
import { CommandType, type Index } from "./types";

const RuleType = { role: 1, user: 2, channel: 3 } as const;

interface RuleSet {
  id: Id;
  permissions: { id: Id; type: number; permission: boolean }[];
}

/** A guild's rules about who may use which command, and where. */
export function RulesPage({ guild }: { guild: Id }) {
  const words = useWords(commandWords);
  const { data, error } = useQuery(`commands/guild/${guild}`, (signal) =>
    client.api.get<Index>(`/guilds/${guild}/application-command-index`, {}, signal),
  );
  const [chosen, setChosen] = useState<Id>();
  if (!data) return <Waiting error={error} />;
  const subjects = data.applications.flatMap(({ id, name }) => [
    { application: id, value: id, label: `${name}: ${words.all}` },
    ...data.application_commands
      .filter((one) => one.application_id === id)
      .map((one) => ({
        application: id,
        value: one.id,
        label: `${name}: ${one.type === CommandType.slash ? "/" : ""}${nameOf(one)}`,
      })),
  ]);
  const subject = subjects.find(({ value }) => value === chosen) ?? subjects[0];
  return (
    <div className="sheet">
      <p>{subject ? words.rulesText : words.none}</p>
      {subject && <Select label={words.rulesFor} value={subject.value} options={subjects} onChange={setChosen} />}
      {subject && <Rules guild={guild} application={subject.application} id={subject.value} />}
    </div>
  );
}

function Waiting({ error }: { error: Error | undefined }) {
  const words = useWords(commandWords);
  return error ? <p role="alert">{`${words.notLoaded}: ${reason(error)}`}</p> : <div aria-busy />;
}

function Rules({ guild, application, id }: { guild: Id; application: Id; id: Id }) {
  const words = useWords(commandWords);
  const path = `/applications/${application}/guilds/${guild}/commands`;
  const { data, error } = useQuery(path, (signal) => client.api.get<RuleSet[]>(`${path}/permissions`, {}, signal));
  const edit = useEdit(`${path}/${id}`, { permissions: data?.find((one) => one.id === id)?.permissions ?? [] });
  const rules = edit.value.permissions;
  const allChannels = String(BigInt(guild) - 1n);
  const labels = useValue(
    () => rules.map((rule) => (rule.id === allChannels ? words.allChannels : labelOf(rule.id, guild))),
    [rules, guild, words],
  );
  if (!data) return <Waiting error={error} />;

  const change = (permissions: typeof rules) => edit.change({ permissions });
  const add = (subject: Id) => {
    const isChannel = subject === allChannels || client.store.channels.peek(subject);
    const type = client.store.roles(guild).peek(subject) ? RuleType.role : isChannel ? RuleType.channel : RuleType.user;
    if (!rules.some((rule) => rule.id === subject)) change([...rules, { id: subject, type, permission: true }]);
  };
  const save = () =>
    attempt(words.notSaved, async () => {
      const saved = await client.api.put<RuleSet>(`${path}/${id}/permissions`, edit.value);
      client.queries.set(path, [...data.filter((one) => one.id !== id), saved]);
    });
  // Threads follow their parents, and categories have no commands.
  const channel_types = [ChannelType.text, ChannelType.voice, ChannelType.news];
  return (
    <>
      {rules.length === 0 ? (
        <p>{words.noRules}</p>
      ) : (
        <ul className="options command-rules">
          {rules.map((rule, index) => (
            <li key={rule.id}>
              <Switch
                label={labels[index] ?? ""}
                hint={rule.permission ? words.allowed : words.denied}
                checked={rule.permission}
                onChange={(permission) => change(rules.map((one) => (one === rule ? { ...one, permission } : one)))}
              />
              <Tool
                icon="delete"
                label={words.remove(labels[index] ?? "")}
                onClick={() => change(rules.filter((one) => one !== rule))}
              />
            </li>
          ))}
        </ul>
      )}
      <MenuField
        input={{
          key: "subject",
          kind: "menu",
          label: words.add,
          choices: [{ value: allChannels, label: words.allChannels }],
          sources: ["roles", "channels", "users"],
          channel_types,
        }}
        place={{ guild }}
        value={[]}
        onChange={([subject]) => add(String(subject))}
      />
      <Unsaved edit={edit} onSave={save} />
    </>
  );
}
