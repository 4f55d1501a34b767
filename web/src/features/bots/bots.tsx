import { useState } from "react";
import { botWords } from "words/bot";
import { reason } from "../../core/i18n/error-messages";
import type { Id } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { AskButton } from "../../ui/confirm-button";
import { copy } from "../../ui/copy";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Choices, Field } from "../../ui/field";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { attempt, toast } from "../../ui/toast";
import { type Application, newToken, putInto, refreshApplications, useApplications } from "./applications";
import { codeFor, type Library, libraries } from "./code";
import { Endpoint } from "./endpoint";
import { ChooseGuild, useRunGuilds } from "./guild-select";
import { bitsOf, type Level, levels } from "./levels";

const place = (item?: Id) => addressOf({ at: "settings", page: "bots", ...(item ? { item } : {}) });

/** The person's bots: make one, put it into a community, start it. */
export function Bots({ item }: { item: Id | undefined }) {
  const words = useWords(botWords);
  const { data, error, loading } = useApplications();
  if (!data)
    return <div aria-busy={loading}>{error && <p role="alert">{`${words.loadFailed}: ${reason(error)}`}</p>}</div>;
  const application = data.find(({ id }) => id === item);
  if (application) return <Bot application={application} />;
  return (
    <div className="sheet">
      <p>{words.text}</p>
      {item && !loading && <p role="alert">{words.gone}</p>}
      {data.length === 0 ? (
        <p>{words.none}</p>
      ) : (
        <ul className="options" aria-label={words.yours}>
          {data.map((bot) => (
            <li key={bot.id}>
              <Link className="option" to={place(bot.id)}>
                <Face user={bot.bot ?? { id: bot.id, username: bot.name }} />
                <span dir="auto">
                  <b>{bot.name}</b>
                </span>
                <Icon name="forward" />
              </Link>
            </li>
          ))}
        </ul>
      )}
      <div className="start-line">
        <Button icon="add" onClick={() => open((close) => <NewBot onClose={close} />)}>
          {words.make}
        </Button>
      </div>
    </div>
  );
}

function NewBot({ onClose }: { onClose(): void }) {
  const words = useWords(botWords);
  const [name, setName] = useState("");
  const [error, setError] = useState<string>();
  const [busy, setBusy] = useState(false);
  const make = async () => {
    if ([...name.trim()].length < 2) {
      setError(words.nameMissing);
      return;
    }
    setBusy(true);
    try {
      const application = await client.api.post<Application>("/applications", { name: name.trim() });
      const token = await newToken(application.id);
      refreshApplications();
      onClose();
      go(place(application.id));
      open((close) => <Token token={token} onClose={close} />);
    } catch (problem) {
      setError(`${words.notMade}: ${reason(problem)}`);
      setBusy(false);
    }
  };
  return (
    <Dialog title={words.make} onClose={onClose} onSubmit={make}>
      <Field
        label={words.name}
        error={error}
        value={name}
        onChange={setName}
        maxLength={32}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      <div className="answers">
        <Button submit busy={busy}>
          {words.make}
        </Button>
      </div>
    </Dialog>
  );
}

/** A token, this once. A press beside the dialog does not close it. */
function Token({ token, onClose }: { token: string; onClose(): void }) {
  const words = useWords(botWords);
  return (
    <Dialog title={words.token} onClose={onClose} isFirm>
      <p>{words.tokenOnce}</p>
      <div className="invite-link">
        <input
          readOnly
          aria-label={words.token}
          value={token}
          onFocus={(event) => event.currentTarget.select()}
          data-autofocus
        />
        <Button onClick={() => copy(token, words.tokenCopied)}>{words.tokenCopy}</Button>
      </div>
      <div className="answers">
        <Button kind="plain" onClick={onClose}>
          {words.tokenDone}
        </Button>
      </div>
    </Dialog>
  );
}

function Bot({ application }: { application: Application }) {
  const words = useWords(botWords);
  const { id, name, bot } = application;
  const renew = async () => {
    let token = "";
    const isMade = await attempt(words.tokenNotMade, async () => {
      token = await newToken(id);
    });
    if (isMade && token) open((close) => <Token token={token} onClose={close} />);
    return isMade;
  };
  const remove = () =>
    attempt(words.notDeleted, async () => {
      await client.api.delete(`/applications/${id}`);
      refreshApplications();
      go(place());
    });
  return (
    <div className="sheet">
      <div className="start-line">
        <Face user={bot ?? { id, username: name }} size="big" />
        <div>
          <h2 dir="auto">{name}</h2>
          <Link to={place()}>{words.back}</Link>
        </div>
      </div>
      <PutInto application={application} />
      <Code />
      <Endpoint key={id} application={application} />
      <section>
        <h2>{words.token}</h2>
        <p>{words.tokenLost}</p>
        <div className="start-line">
          <AskButton icon="retry" label={words.tokenNew} title={words.tokenNewTitle(name)} onAnswer={renew}>
            <p>{words.tokenLost}</p>
          </AskButton>
          <AskButton icon="delete" label={words.delete} title={words.deleteTitle(name)} hard onAnswer={remove}>
            <p>{words.deleteText}</p>
          </AskButton>
        </div>
      </section>
    </div>
  );
}

function PutInto({ application: { id, name } }: { application: Application }) {
  const words = useWords(botWords);
  const guilds = useRunGuilds();
  const [chosen, setGuild] = useState<Id>();
  const [level, setLevel] = useState<Level>("talk");
  const guild = guilds.find((one) => one.id === chosen) ?? guilds[0];
  const link = location.origin + addressOf({ at: "add-bot", application: id, permissions: String(bitsOf[level]) });
  const put = () =>
    guild &&
    attempt(words.notAdded, async () => {
      await putInto(id, guild.id, String(bitsOf[level]));
      toast(words.added({ bot: name, guild: guild.name }), {
        label: words.open,
        run: () => go(addressOf({ at: "channel", guild: guild.id })),
      });
    });
  return (
    <section>
      <h2>{words.put}</h2>
      <p>{guild ? words.putText : words.nowhere}</p>
      <Choices<Level>
        label={words.may}
        value={level}
        onChange={setLevel}
        options={levels.map((value) => {
          const { name: label, hint } = words.levels[value];
          return { value, label, hint };
        })}
      />
      {guild && (
        <div className="short">
          <ChooseGuild value={guild.id} onChange={setGuild} />
        </div>
      )}
      {guild && (
        <div className="start-line">
          <Button onClick={put}>{words.add}</Button>
        </div>
      )}
      <p>
        {words.putLink}{" "}
        <button type="button" className="own-name" onClick={() => copy(link, words.putLinkCopied)}>
          {link}
        </button>
      </p>
    </section>
  );
}

/** The lines with which common libraries find this server. */
function Code() {
  const words = useWords(botWords);
  const [library, setLibrary] = useState<Library>("discord.py");
  const code = codeFor(library, location.origin);
  return (
    <section className="bot-code">
      <h2>{words.code}</h2>
      <p>{words.codeText}</p>
      <Tabs<Library>
        label={words.library}
        value={library}
        onChange={setLibrary}
        tabs={libraries.map((value) => ({ value, label: value }))}
      >
        <pre>
          <code>{code}</code>
        </pre>
        <Button kind="plain" icon="copy" onClick={() => copy(code, words.codeCopied)}>
          {words.copyCode}
        </Button>
      </Tabs>
    </section>
  );
}
