import { useState } from "react";
import { guildSettingsWords } from "words/guildSettings";
import type { Guild, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { AskButton } from "../../ui/confirm-button";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field, Select } from "../../ui/field";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { saveGuild } from "./saving";

/** The page of owner-only actions: give the community to somebody else, or end it. */
export function EndPage({ guild }: { guild: Guild }) {
  const words = useWords(guildSettingsWords);
  const [chosen, setChosen] = useState<Id>();
  const heirs = useValue(
    () =>
      [...client.store.members(guild.id).values()]
        .filter(({ user }) => !user.bot && user.id !== guild.owner_id)
        .map(({ user }) => ({ value: user.id, label: `${client.store.nameOf(user.id, guild.id)} (@${user.username})` }))
        .sort((a, b) => (a.label.toLowerCase() < b.label.toLowerCase() ? -1 : 1)),
    [guild],
  );
  const heir = heirs.find(({ value }) => value === chosen) ?? heirs[0];
  const handOver = async () => {
    if (!heir) return false;
    const isDone = await saveGuild(words.notHandedOver, guild, { owner_id: heir.value });
    if (isDone) go("/");
    return isDone;
  };
  return (
    <div className="sheet">
      <section>
        <h2>{words.handOver}</h2>
        <p>{words.handOverText}</p>
        {heir ? (
          <>
            <div className="short">
              <Select label={words.newOwner} value={heir.value} onChange={setChosen} options={heirs} />
            </div>
            <div className="start-line">
              <AskButton
                icon="crown"
                label={words.handOver}
                title={words.handOverTitle(heir.label)}
                hard
                onAnswer={handOver}
              >
                <p>{words.handOverSure}</p>
              </AskButton>
            </div>
          </>
        ) : (
          <p>{words.onlyYou}</p>
        )}
      </section>
      <section>
        <h2>{words.delete}</h2>
        <p>{words.deleteText}</p>
        <div className="start-line">
          <Button
            kind="plain"
            icon="delete"
            onClick={() => open((close) => <DeleteGuild guild={guild} onClose={close} />)}
          >
            {words.delete}
          </Button>
        </div>
      </section>
    </div>
  );
}

function DeleteGuild({ guild, onClose }: { guild: Guild; onClose(): void }) {
  const words = useWords(guildSettingsWords);
  const [typed, setTyped] = useState("");
  const isSure = typed.trim().toLowerCase() === guild.name.trim().toLowerCase();
  const remove = async () => {
    if (!isSure) return;
    const isDone = await attempt(words.notDeleted, async () => {
      await client.api.delete(`/guilds/${guild.id}`);
      client.foresee("GUILD_DELETE", { id: guild.id });
    });
    if (!isDone) return;
    onClose();
    go("/");
  };
  return (
    <Dialog title={words.deleteTitle(guild.name)} onClose={onClose} onSubmit={remove}>
      <p>{words.deleteText}</p>
      <Field
        label={words.typeName(guild.name)}
        value={typed}
        onChange={setTyped}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      <div className="answers">
        <Button kind="hard" submit disabled={!isSure}>
          {words.deleteIt}
        </Button>
      </div>
    </Dialog>
  );
}
